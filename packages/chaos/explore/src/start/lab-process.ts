// A process that holds a paused lab and answers requests about it. It forks further such processes on request. Unlike
// a `ProcessCopy`, each has its own connection to the command's process, so several can work at once.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, rmSync } from 'node:fs';
import { type Socket, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { debuglog } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { canFork, prepareFork } from '@netreel/guests';
import { reportBusyProgram, setBusyProgramListener } from '@netreel/lab';
import { forkCalls, forkProcess, useProcessCopies } from '@netreel/native';
import type { WorkerProgress } from '../pool/executor.js';
import { FrameReader, framed, readFrame, writeFrame } from '../pool/frames.js';
import { CopyWatchdog, POLL_MS } from '../pool/process-copy.js';
import { WORKER_ARGUMENTS } from '../pool/process-pool.js';

/** The methods that run in the process. Their arguments and results must survive a structured clone. */
type Methods<T> = { [Name in keyof T]: (...values: never[]) => unknown };

type Request =
  | { readonly method: PropertyKey; readonly values: never[] }
  | { readonly forkTo: string; readonly cpuSeconds: number | undefined }
  | { readonly reap: number };

interface Child {
  readonly pid: number;
  /** Waits for the killed process, which adds its CPU time to its parent's. */
  reap(): unknown;
}

const debug = debuglog('netreel');
const CONNECT_MS_MAX = 60_000;
const SOCKET_PATH_BYTES_MAX = 107;

export class LabProcess<T extends Methods<T>> {
  private readonly awaited: ((answer: unknown) => void)[] = [];
  private readonly copies = new Set<LabProcess<T>>();
  private ending: Promise<void> | undefined;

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

  /** A new worker, which serves the methods of `search-process.ts`. */
  static spawn<T extends Methods<T>>(): Promise<LabProcess<T> | undefined> {
    return LabProcess.connect(undefined, (path) => {
      const child = spawn(process.execPath, [...WORKER_ARGUMENTS, path], {
        stdio: ['ignore', 'inherit', 'inherit'],
        detached: true,
        env: process.env,
      });
      const ended = once(child, 'exit').catch(() => undefined);
      return child.pid === undefined ? undefined : { pid: child.pid, reap: () => ended };
    });
  }

  /** A copy of this process. Undefined if V8 or a guest works in another thread. */
  static async fork<T extends Methods<T>>(
    methods: T,
    notice: (text: string) => void,
  ): Promise<LabProcess<T> | undefined> {
    if (!process.execArgv.includes('--single-threaded') || process.platform !== 'linux') return undefined;
    if (!useProcessCopies('the project is started more often', notice)) return undefined;
    return LabProcess.connect(process.pid, (path) => {
      const pid = forkServer(() => serveLab(path, methods));
      return pid === undefined ? undefined : { pid, reap: () => forkCalls.require().waitFor(pid) };
    });
  }

  /** The kernel ends the copy after so much CPU time. Undefined if this process is gone, or cannot be copied. */
  async copy(cpuSeconds?: number): Promise<LabProcess<T> | undefined> {
    const copy: LabProcess<T> | undefined = await LabProcess.connect<T>(this.child.pid, async (forkTo) => {
      const pid = (await this.ask({ forkTo, cpuSeconds })) as number | undefined;
      return pid === undefined ? undefined : { pid, reap: () => this.ask({ reap: pid }) };
    });
    if (copy !== undefined) this.copies.add(copy);
    copy?.socket.on('close', () => void copy.end().then(() => this.copies.delete(copy)));
    return copy;
  }

  /** Undefined if the process has died. The caller then does the work in a lab of its own, which reports the cause. */
  async call<Name extends keyof T>(
    method: Name,
    ...values: Parameters<T[Name]>
  ): Promise<ReturnType<T[Name]> | undefined> {
    const watchdog = this.parent === undefined ? undefined : new CopyWatchdog(this.child.pid, this.parent);
    const timer = setInterval(() => watchdog?.poll(), POLL_MS);
    const answer = await this.ask({ method, values }).finally(() => clearInterval(timer));
    return answer as ReturnType<T[Name]> | undefined;
  }

  /** Ends its copies too. */
  end(): Promise<void> {
    return (this.ending ??= (async () => {
      await Promise.all([...this.copies].map((copy) => copy.end()));
      const hasDied = this.socket.destroyed;
      if (!hasDied) kill(this.child);
      this.socket.destroy();
      const status = await this.child.reap();
      if (hasDied) debug('the process of a lab has ended by itself, with the wait status %j', status);
    })());
  }

  private async ask(request: Request): Promise<unknown> {
    if (this.socket.destroyed) return undefined;
    this.socket.write(framed(serialize(request)));
    return new Promise((resolve) => this.awaited.push(resolve));
  }

  private static async connect<T extends Methods<T>>(
    parent: number | undefined,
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
      const accepted = once(server, 'connection', { signal: AbortSignal.timeout(CONNECT_MS_MAX) });
      accepted.catch(() => undefined);
      child = await start(path);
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

/** The other side. It never returns: Node's shutdown would wait for threads that a copy lacks. */
export function serveLab<T extends Methods<T>>(path: string, methods: T): void {
  const system = forkCalls.require();
  try {
    system.endWithParent();
    const socket = system.connect(path);
    setBusyProgramListener((busyProgram) => writeFrame(socket, serialize({ busyProgram })));
    const answerTo = (request: Request): unknown => {
      if ('method' in request) return methods[request.method as keyof T](...request.values);
      if ('reap' in request) return system.waitFor(request.reap);
      return forkServer(() => {
        closeSync(socket);
        if (request.cpuSeconds !== undefined) system.limitCpu(request.cpuSeconds);
        serveLab(request.forkTo, methods);
      });
    };
    for (let frame = readFrame(socket); frame !== undefined; frame = readFrame(socket)) {
      writeFrame(socket, serialize({ answer: answerTo(deserialize(frame) as Request) }));
    }
  } catch (error) {
    debug('the process of a lab has failed: %s', error);
  } finally {
    system.exit(0);
  }
}

function forkServer(serve: () => void): number | undefined {
  const system = forkCalls.require();
  prepareFork();
  const pid = canFork() ? forkProcess(system) : -1;
  if (pid === 0) serve();
  return pid > 0 ? pid : undefined;
}
