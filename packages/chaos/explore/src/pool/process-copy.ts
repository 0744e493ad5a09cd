// A forked copy of this process that answers requests one at a time while its parent blocks. It starts with the
// parent's memory, and its changes are invisible to the parent.

import { closeSync, readFileSync } from 'node:fs';
import { debuglog } from 'node:util';
import { prepareFork } from '@netreel/guests';
import { type ForkCalls, forkProcess, threadsOf } from '@netreel/native';
import { readFrame, writeFrame } from './frames.js';

/**
 * The CPU limit of a copy. A trial that exceeds it is repeated in the parent, whose watchdog ends an endless program.
 */
const CPU_SECONDS_MAX = 120;
/** A copy that grows by this much is killed, and its run is repeated. */
const GROWTH_KIB_MAX = 1_048_576;
export const POLL_MS = 100;
/** A copy is deadlocked if, at so many polls, it waits for one lock and has no thread at work that could release it. */
const LOCKED_POLLS_MAX = 20;

export class ProcessCopy {
  private constructor(
    private readonly system: ForkCalls,
    private readonly process: number,
    private readonly socket: number,
  ) {}

  /** Forks. The copy calls `answer` for each request. */
  static of(system: ForkCalls, answer: (request: string) => string): ProcessCopy {
    prepareFork();
    const [here, there] = system.socketPair();
    // Starting the watchdog thread would add a quarter to a short trial. The limits above stand in for it.
    const copy = forkProcess(system, { restartsThreads: false });
    if (copy !== 0) {
      closeSync(there);
      return new ProcessCopy(system, copy, here);
    }
    // The copy must leave by `_exit`: Node's shutdown would wait for threads that the copy lacks.
    try {
      system.endWithParent();
      system.limitCpu(CPU_SECONDS_MAX);
      closeSync(here);
      for (let request = readFrame(there); request !== undefined; request = readFrame(there)) {
        writeFrame(there, answer(request.toString()));
      }
      system.exit(0);
    } catch {
      // The parent repeats the trial, meets the same error and reports it.
      system.exit(1);
    }
    throw new Error('_exit returned');
  }

  /** Returns the answer, or undefined if the copy died. */
  ask(request: string): string | undefined {
    try {
      writeFrame(this.socket, request);
      this.awaitAnswer();
      return readFrame(this.socket)?.toString();
    } catch {
      // The socket was closed.
      return undefined;
    }
  }

  end(): void {
    closeSync(this.socket);
    if (this.process > 0) this.system.waitFor(this.process);
  }

  private awaitAnswer(): void {
    const watchdog = new CopyWatchdog(this.process, 'self');
    while (!this.system.awaitReadable(this.socket, POLL_MS)) watchdog.poll();
  }
}

/** Kills a copy that is deadlocked, or grows without end. It may wait for a process, a file or a core at any length. */
export class CopyWatchdog {
  private lockedPolls = 0;
  private sleeps = NaN;

  constructor(
    private readonly copy: number,
    private readonly parent: number | 'self',
  ) {}

  poll(): void {
    try {
      const threads = threadsOf(this.copy);
      const { futex, sleeps } = threads.find(({ id }) => id === this.copy)!;
      const awaitsLock = futex === 'hidden' || futex?.hasTimeout === false;
      if (!awaitsLock || sleeps !== this.sleeps) this.lockedPolls = 0;
      else if (threads.every(({ isAsleep }) => isAsleep)) this.lockedPolls++;
      this.sleeps = sleeps;
      const grownKib = residentKibOf(this.copy) - residentKibOf(this.parent);
      if (this.lockedPolls <= LOCKED_POLLS_MAX && !(grownKib > GROWTH_KIB_MAX)) return;
      debuglog('netreel')('a copy is killed: locked for %d polls, grown by %d KiB', this.lockedPolls, grownKib);
      process.kill(this.copy, 'SIGKILL');
    } catch {
      // The copy has ended with its parent.
    }
  }
}

function residentKibOf(pid: number | 'self'): number {
  return Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);
}
