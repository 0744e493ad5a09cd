// Chooses between running a trial from its start and continuing a copy of its set-up. A copy saves the set-up, but
// runs colder code, since what V8 compiles in it is lost. The choice never changes a verdict.

import { readFileSync } from 'node:fs';

/** The number of trials that are timed each way. */
const TIMED = 2;
/** After a trial with this much CPU time for each schedule, copies are tried at once. */
const SLOW_MS = 2000;
/** Warm code makes a trial at most about this many times as fast. */
const WARM_GAIN = 2;
/** In a copy with less CPU time, V8's optimiser costs more than it saves. */
const OPTIMISED_MS_MIN = 6000;
/** The unit of the times in /proc/PID/stat, and the places of the children's, counted from the state. */
const STAT = { tickMs: 10, childrenUser: 13, childrenSystem: 14 } as const;

/** CPU times for each schedule of a trial. */
export class RunTimings {
  readonly aloneMs: number[] = [];
  readonly copiedMs: number[] = [];

  /** For hosted programs, whose first trial has to show whether they start threads. */
  prefersCopy(): boolean {
    const { aloneMs, copiedMs } = this;
    // One more trial is timed here, because the first one also compiles the code.
    if (aloneMs.length <= TIMED && !aloneMs.some((ms) => ms > SLOW_MS)) return false;
    return copiedMs.length < TIMED || least(copiedMs) <= least(aloneMs);
  }

  /** Real programs may take a minute to start, so a trial runs alone only if that can win. */
  prefersCopyOfRealPrograms(setupMs: number): boolean {
    const { aloneMs, copiedMs } = this;
    if (copiedMs.length === 0) return true;
    const bestAloneMs = aloneMs.length === 0 ? setupMs : least(aloneMs);
    return bestAloneMs > mean(copiedMs) * (aloneMs.length > TIMED ? 1 : WARM_GAIN);
  }

  get hasShortCopies(): boolean {
    return this.copiedMs.length === 0 || mean(this.copiedMs) < OPTIMISED_MS_MIN;
  }
}

const least = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);
const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;

/** The CPU time of this process, and of the guests and copies that it has ended. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  const fields = readFileSync('/proc/self/stat', 'latin1').replace(/^.*\) /, '').split(' ').map(Number);
  return (user + system) / 1000 + (fields[STAT.childrenUser]! + fields[STAT.childrenSystem]!) * STAT.tickMs;
}
