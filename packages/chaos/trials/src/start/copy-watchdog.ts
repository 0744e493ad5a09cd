// Watches a forked copy from outside.

import { readFileSync } from 'node:fs';
import { debuglog } from 'node:util';
import { threadsOf } from '@netreel/native';

/** A copy that grows by this much is killed, and its run is repeated. */
const GROWTH_KIB_MAX = 1_048_576;
export const POLL_MS = 100;
/** A copy is deadlocked if, at so many polls, it waits for one lock and has no thread at work that could release it. */
const LOCKED_POLLS_MAX = 20;

/** Kills a copy that is deadlocked, or grows without end. It may wait for a process, a file or a core at any length. */
export class CopyWatchdog {
  private lockedPolls = 0;
  private sleeps = NaN;

  constructor(
    private readonly copy: number,
    private readonly parent: number,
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

function residentKibOf(pid: number): number {
  return Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);
}
