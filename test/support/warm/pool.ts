// The warm processes of one jest worker. They outlive test files, and end with the worker.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { V8_FLAGS } from '../jest/v8-flags.cjs';

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface Call {
  readonly words: readonly string[];
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Commands that overlap get further processes, which are not kept. */
const IDLE_MAX = 1;

/** Jest loads this module anew for each test file, but keeps the global object. */
const idle = ((globalThis as { warmProcesses?: WarmProcess[] }).warmProcesses ??= []);

export async function callWarm(call: Call): Promise<Ended> {
  const warm = idle.pop() ?? new WarmProcess();
  const ended = await warm.call(call);
  if (warm.isAlive && idle.length < IDLE_MAX) idle.push(warm);
  else warm.end();
  return ended;
}

export class WarmProcess {
  private readonly outputs = [new Output(), new Output()] as const;
  private readonly child: ChildProcess;
  private readonly channel: Socket;

  /** `env` is for the variables that Node.js reads at its start. */
  constructor(env?: NodeJS.ProcessEnv) {
    const stdio = ['ignore', ...this.outputs.map(({ descriptor }) => descriptor), 'pipe'] as const;
    this.child = spawn(process.execPath, [...V8_FLAGS, join(__dirname, 'server.cjs')], { stdio: [...stdio], env });
    this.channel = (this.child.stdio[3] as Socket).on('error', () => undefined);
  }

  get isAlive(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null;
  }

  /** A command may also end the process, whose status is then the command's. */
  async call(call: Call): Promise<Ended> {
    const { child, channel, outputs } = this;
    child.ref();
    channel.ref().write(`${JSON.stringify(call)}\n`);
    const status = await new Promise<number | null>((resolve) => {
      channel.once('data', (line) => resolve(Number(line)));
      child.removeAllListeners('exit').once('exit', resolve);
    });
    child.unref();
    channel.unref();
    return { status, stdout: outputs[0].take(), stderr: outputs[1].take() };
  }

  /** Ends the process at once, and waits for it, so that its CPU time counts for the test file. */
  async kill(): Promise<void> {
    this.child.ref();
    if (this.child.kill('SIGKILL')) await once(this.child, 'exit');
    this.end();
  }

  end(): void {
    this.channel.destroy();
    for (const output of this.outputs) output.close();
  }
}

/** A file without a name. Unlike a pipe, it holds all output by the time that the status arrives. */
class Output {
  readonly descriptor: number;
  private takenBytes = 0;

  constructor() {
    const folder = mkdtempSync(join(tmpdir(), 'netreel-output-'));
    this.descriptor = openSync(join(folder, 'output'), 'a+');
    rmSync(folder, { recursive: true });
  }

  take(): string {
    const bytes = Buffer.alloc(fstatSync(this.descriptor).size - this.takenBytes);
    this.takenBytes += readSync(this.descriptor, bytes, 0, bytes.length, this.takenBytes);
    return bytes.toString();
  }

  close(): void {
    closeSync(this.descriptor);
  }
}
