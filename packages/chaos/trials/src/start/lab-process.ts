// The fork server of searches, drills, sweeps and `init`: a process that holds a paused lab, and answers requests about
// it. It forks further such processes. Each has its own connection to this one, so several can work at once.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type Socket, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { debuglog } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { reportBusyProgram } from '@netreel/lab';
import { forkCalls, useProcessCopies } from '@netreel/native';
import { filesForThreads } from '@netreel/share';
import type { WorkerProgress } from '../pool/executor.js';
import { CopyWatchdog, POLL_MS } from './copy-watchdog.js';
import { FrameReader, framed } from './frames.js';
import { type CopyOptions, type Methods, type Request, SPAWNED_SOCKET, forkServer } from './lab-server.js';

interface Child {
  readonly pid: number;
  /** Waits for the killed process, which adds its CPU time to its parent's. */
  reap(): unknown;
}

const debug = debuglog('netreel');
/** A copy has only the main thread. A small young generation limits the pages that each copy writes to. */
const NODE_FLAGS = ['--single-threaded', '--always-sparkplug', '--max-semi-space-size=8'];
const SOCKET_PATH_BYTES_MAX = 107;

export class LabProcess<T extends Methods<T>> {
  private readonly awaited: ((answer: unknown) => void)[] = [];
  private readonly copies = new Set<LabProcess<T>>();
  private readonly sentFiles = new Set<string>();
  private openCalls = 0;
  private ending: Promise<unknown> | undefined;

  /** `parent` is absent for a process that is no copy. */
  private constructor(
    private readonly socket: Socket,
    private readonly child: Child,
    private readonly parent?: number,
  ) {
    const reader = new FrameReader((bytes) => {
      const message = deserialize(bytes) as WorkerProgress | { answer: unknown };
      if ('busyProgram' in message) reportBusyProgram(message.busyProgram);
      else this.awaited.shift()!(message.answer);
    });
    socket
      .on('data', (piece: Buffer) => reader.take(piece))
      .on('error', () => undefined)
      .on('close', () => this.awaited.splice(0).forEach((resolve) => resolve(undefined)));
  }

  /** A new process, which serves the lab that `search-process.ts` has for this purpose. It ends with this one. */
  static spawn<T extends Methods<T>>(purpose: 'trials' | 'runs' | 'causes'): LabProcess<T> {
    const child = spawn(process.execPath, [...NODE_FLAGS, join(__dirname, 'search-process.js'), purpose], {
      stdio: ['ignore', 'inherit', 'inherit', 'pipe'],
      // A detached process does not receive Ctrl-C, so its trial can finish.
      detached: true,
      env: process.env,
    });
    const ended = once(child, 'exit').then(([code, signal]: unknown[]) => signal ?? code, String);
    return new LabProcess(child.stdio[SPAWNED_SOCKET] as Socket, { pid: child.pid!, reap: () => ended });
  }

  /** A copy of this process. Undefined if V8 or a guest works in another thread. */
  static async fork<T extends Methods<T>>(
    methods: T,
    notice: (text: string) => void,
  ): Promise<LabProcess<T> | undefined> {
    if (!process.execArgv.includes('--single-threaded') || process.platform !== 'linux') return undefined;
    if (!useProcessCopies('the project is started more often', notice)) return undefined;
    return LabProcess.connect(process.pid, (path) => {
      const pid = forkServer(path, methods, {});
      return pid === undefined ? undefined : { pid, reap: () => forkCalls.require().waitFor(pid) };
    });
  }

  /** Undefined if this process is gone, or cannot be copied. */
  async copy(options: CopyOptions): Promise<LabProcess<T> | undefined> {
    const copy: LabProcess<T> | undefined = await LabProcess.connect<T>(this.child.pid, async (forkTo) => {
      const pid = (await this.ask({ forkTo, options })) as number | undefined;
      return pid === undefined ? undefined : { pid, reap: () => this.ask({ reap: pid }) };
    });
    if (copy !== undefined) this.copies.add(copy);
    copy?.socket.on('close', () => void copy.end().then(() => this.copies.delete(copy)));
    if (this.ending !== undefined) await copy?.end();
    return copy;
  }

  /** Ends the copy after its use. */
  async inCopy<R>(options: CopyOptions, use: (copy: LabProcess<T>) => Promise<R>): Promise<R | undefined> {
    const copy = await this.copy(options);
    return copy && use(copy).finally(() => copy.end());
  }

  /** Hands over the files that have been shared since the last call. */
  sendFiles(): void {
    for (const file of filesForThreads(this.sentFiles)) {
      this.sentFiles.add(file[0]);
      void this.ask({ files: [file] });
    }
  }

  /** Undefined if the process has died. The caller then does the work in a lab of its own, which reports the cause. */
  async call<Name extends keyof T>(
    method: Name,
    ...values: Parameters<T[Name]>
  ): Promise<ReturnType<T[Name]> | undefined> {
    const watchdog = this.parent === undefined ? undefined : new CopyWatchdog(this.child.pid, this.parent);
    const timer = setInterval(() => watchdog?.poll(), POLL_MS);
    this.openCalls++;
    const answer = await this.ask({ method, values }).finally(() => clearInterval(timer));
    this.openCalls--;
    return answer as ReturnType<T[Name]> | undefined;
  }

  async endCopies(): Promise<void> {
    await Promise.all([...this.copies].map((copy) => copy.end()));
  }

  /** Ends its copies too. Returns its signal or status. */
  end(): Promise<unknown> {
    return (this.ending ??= (async () => {
      const copiesEnded = this.endCopies();
      // A busy process would reap them only after its call.
      if (this.openCalls === 0) await copiesEnded;
      const hasDied = this.socket.destroyed;
      if (!hasDied) kill(this.child);
      this.socket.destroy();
      const status = await this.child.reap();
      if (hasDied) debug('the process of a lab has ended by itself, with the wait status %j', status);
      await copiesEnded;
      return status;
    })());
  }

  private async ask(request: Request): Promise<unknown> {
    if (this.socket.destroyed) return undefined;
    this.socket.write(framed(serialize(request)));
    return new Promise((resolve) => this.awaited.push(resolve));
  }

  private static async connect<T extends Methods<T>>(
    parent: number,
    start: (path: string) => Child | undefined | Promise<Child | undefined>,
  ): Promise<LabProcess<T> | undefined> {
    const server = createServer();
    let folder: string | undefined;
    let child: Child | undefined;
    try {
      folder = mkdtempSync(join(tmpdir(), 'netreel-'));
      const path = join(folder, 'lab');
      if (Buffer.byteLength(path) > SOCKET_PATH_BYTES_MAX) return undefined;
      await once(server.listen(path), 'listening');
      const accepted = once(server, 'connection');
      accepted.catch(() => undefined);
      child = await start(path);
      if (child === undefined) void accepted.then(([socket]) => (socket as Socket).destroy(), String);
      return child && new LabProcess(((await accepted) as [Socket])[0], child, parent);
    } catch (error) {
      debug('no process for a lab: %s', error);
      if (child !== undefined) kill(child);
      await child?.reap();
      return undefined;
    } finally {
      server.close();
      if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
    }
  }
}

function kill({ pid }: Child): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended with its parent.
  }
}
