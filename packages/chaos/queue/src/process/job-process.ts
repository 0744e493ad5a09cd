// A child process that executes tasks. A crash or an endless loop in a task leaves the parent responsive.

import { type ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import { endsWithParent, inheritedNodeFlags } from '@netreel/runtime';
import { UserError } from '@netreel/errors';
import type { Progress, Task } from '../task.js';
import type { LabReady, ProcessMessage, ProcessRequest, ProcessResults } from './request.js';

const STDERR_CHARACTERS = 20_000;
const END_MS = 2000;

export class JobProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<void>;
  private current: { receive(message: ProcessMessage): void; fail(error: Error): void } | undefined;

  constructor(environment: NodeJS.ProcessEnv) {
    // A task in an endless loop would not notice that its parent was killed.
    const [execPath, ...execArgv] = [...endsWithParent(), process.execPath, ...inheritedNodeFlags()];
    // In a group of its own, Ctrl-C reaches only the parent, which decides what happens to the task.
    this.child = fork(join(__dirname, 'job-main.js'), {
      execPath: execPath!,
      execArgv,
      env: environment,
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    let stderr = '';
    this.child.stderr?.on('data', (chunk: Buffer) => {
      stderr = `${stderr}${chunk}`.slice(-STDERR_CHARACTERS);
    });
    this.child.on('message', (message: ProcessMessage) => this.current?.receive(message));
    this.child.on('error', (error) => this.current?.fail(error));
    this.child.on('exit', () => this.killGroup());
    this.ended = new Promise((resolve) =>
      this.child.on('close', (status, signal) => {
        const [, cause] = /^(?:FATAL ERROR|\w*(?:Error|Fault))[^:\n]*(: .*)$/m.exec(stderr) ?? [];
        this.current?.fail(new Error(`the job's process ended with ${signal ?? `status ${status}`}${cause ?? ''}`));
        resolve();
      }),
    );
  }

  get isAlive(): boolean {
    return this.child.connected && !this.child.killed;
  }

  /**
   * Rejects with a `UserError` if the task is at fault, and with another error if the process died. `signal` kills the
   * process and rejects with its reason.
   */
  async execute<T extends Task>(
    request: ProcessRequest<T>,
    progress: (progress: Progress) => void,
    signal: AbortSignal,
    ready?: (lab: LabReady) => void,
  ): Promise<ProcessResults[T['kind']]> {
    signal.throwIfAborted();
    const kill = (): void => {
      void this.kill();
    };
    signal.addEventListener('abort', kill);
    try {
      return await new Promise((resolve, reject) => {
        this.current = {
          fail: (error) => reject(signal.aborted ? signal.reason : error),
          receive: (message) => {
            if (message.type === 'done') resolve(message.value as ProcessResults[T['kind']]);
            else if (message.type === 'error') reject(new UserError(message.exit, message.message));
            else if (message.type === 'ready') ready?.(message);
            else progress(message);
          },
        };
        this.child.send(request);
      });
    } finally {
      this.current = undefined;
      signal.removeEventListener('abort', kill);
    }
  }

  /** Asks a lab to end. */
  terminate(): void {
    this.child.kill('SIGTERM');
  }

  /** Lets an idle process wait for the start that it holds. Only then does that count in the command's CPU time. */
  async end(): Promise<void> {
    const timer = setTimeout(() => void this.kill(), END_MS);
    this.child.send('end', () => undefined);
    await this.ended;
    clearTimeout(timer);
  }

  kill(): Promise<void> {
    this.child.kill('SIGKILL');
    return this.ended;
  }

  private killGroup(): void {
    try {
      process.kill(-this.child.pid!, 'SIGKILL');
    } catch {
      // The process left nothing behind.
    }
  }
}
