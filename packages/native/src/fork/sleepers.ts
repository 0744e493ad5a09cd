// A process of a run leaves copies of itself behind now and then: sleepers. They cost no time and little memory. When
// the process dies, whoever started it wakes the newest sleeper, which is as far as the process was a moment ago.

import { readSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import { type SystemCalls, systemCalls } from './system-calls.js';
import { duplicate } from './duplicate.js';

/** What a sleeper tells whoever may wake it, as a line of JSON; when it ends by itself, it tells its status. */
export type SleeperNews = { readonly sleeps: number } | { readonly awake: true } | { readonly ended: number };

/** The line of this process to its `Waker`, if it is a copy. */
let currentLifeline: Socket | undefined;

export class Sleepers {
  private workedMs = 0;

  private constructor(private readonly system: SystemCalls, private readonly path: string,
    private readonly workMs: number) {}

  /**
   * `path`: the socket at which whoever wakes them listens. `workMs`: so much work of a process may be lost with it;
   * that is what whoever comes after it has to live again. Undefined where processes cannot be copied.
   */
  static at(path: string, workMs: number): Sleepers | undefined {
    const system = path === '' ? undefined : systemCalls();
    return system === undefined ? undefined : new Sleepers(system, path, workMs);
  }

  /** Whether enough was done since the last copy. */
  isDue(): boolean {
    return workedMs() - this.workedMs >= this.workMs;
  }

  /**
   * Leaves a copy behind. True in the copy, once it was woken: time has passed, all its connections broke, and somebody
   * else may have gone on from here.
   */
  leaveOne(): boolean {
    const { system } = this;
    this.workedMs = workedMs();
    system.forgetChildren();
    if (!duplicate(system)) return false;
    let call = this.sleep();
    // One stays asleep here: whoever wakes up may die as quickly as the one before.
    while (duplicate(system)) call = this.sleep();
    Object.assign(process.env, call.settings);
    this.wakeUp(call.line);
    return true;
  }

  /** Blocks until a JSON line with settings wakes it; exits if the line is closed instead. */
  private sleep(): { readonly line: number; readonly settings: object } {
    const { system } = this;
    try {
      const line = system.connect(this.path);
      tell(line, { sleeps: system.processId() });
      const bytes = Buffer.alloc(64 * 1024);
      for (let size = 0, read; (read = readSync(line, bytes.subarray(size))) > 0;) {
        const text = bytes.toString('utf8', 0, size += read);
        if (text.endsWith('\n')) return { line, settings: JSON.parse(text) as object };
      }
    } catch {
      // Whoever listened is gone.
    }
    system.exit(0);
    throw new Error('a process goes on after its end');
  }

  private wakeUp(line: number): void {
    const { system } = this;
    this.workedMs = workedMs();
    Object.defineProperty(process, 'pid', { value: system.processId() });
    tell(line, { awake: true });
    // Node would wait for threads that are not here.
    (process as unknown as { reallyExit: (status: number) => void }).reallyExit = (status) => {
      try {
        tell(line, { ended: status });
      } finally {
        system.exit(status);
      }
    };
    // A copy of a copy has the listener already.
    if (!process.listeners('uncaughtException').includes(failed)) process.on('uncaughtException', failed);
    // From here on this line is what its standard input was: when it ends, so does the process. Those of the processes
    // that it was copied from ended long ago.
    const lifeline = new Socket({ fd: line });
    currentLifeline = lifeline;
    lifeline.on('error', () => undefined).on('close', () => { if (currentLifeline === lifeline) process.exit(0); })
      .resume();
  }
}

function failed(error: Error): void {
  process.stderr.write(`${error.stack ?? error.message}\n`);
  process.exit(1);
}

function tell(line: number, news: SleeperNews): void {
  writeSync(line, `${JSON.stringify(news)}\n`);
}

function workedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
