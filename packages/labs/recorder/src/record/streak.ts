// Tells from the kernel's counters whether a namespace's connections keep failing.

import type { Runnable } from '@netreel/clone';

export type Counters = NonNullable<Runnable['failing']>;

const FAILURES_MIN = 3;
const STREAK_MS = 9_000;
const QUIET_MS = 120_000;

/** Failures without a success in between. */
export class Streak {
  failing: Counters | undefined;
  private base: Counters;
  private firstMs: number | undefined;
  private lastMs = 0;
  /** Doubles with each streak, so that a program whose luck alternates is soon left alone. */
  private neededMs = STREAK_MS;

  constructor(private last: Counters) {
    this.base = last;
  }

  note(now: Counters, atMs: number): void {
    const { base, last } = this;
    this.last = now;
    if (now.failures > last.failures) [this.firstMs, this.lastMs] = [this.firstMs ?? atMs, atMs];
    const [attempts, failures] = [now.attempts - base.attempts, now.failures - base.failures];
    if (attempts > failures || atMs - this.lastMs > QUIET_MS) {
      if (this.failing) this.neededMs *= 2;
      [this.base, this.firstMs, this.failing] = [now, undefined, undefined];
    } else if (attempts >= FAILURES_MIN && this.lastMs - this.firstMs! >= this.neededMs)
      this.failing ??= { ...now, sinceMs: this.firstMs! };
  }
}
