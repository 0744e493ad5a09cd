// Decides whether a trial may go on to its next schedule: all checks hold again, and its containers still run.

import type { SimTime } from '@netreel/sim';
import type { Judge, LabFold } from '@netreel/views';

/** The part of a trial that belongs to one schedule. */
export interface Phase {
  readonly until: SimTime;
  /** The containers that must be running at `until`. */
  readonly running: readonly (readonly [host: string, container: string])[];
}

export class Phases {
  /** The number of phases that have begun. */
  begun = 1;
  /** Whether the lab had recovered at the end of the last finished phase. */
  hasRecovered = true;

  constructor(
    private readonly all: readonly Phase[],
    private readonly judge: Judge,
    private readonly fold: LabFold,
  ) {}

  /** Whether the trial ends before its next work, which is due at `next`. */
  isOver(next: SimTime): boolean {
    while (next >= this.all[this.begun - 1]!.until) {
      this.hasRecovered = this.hasRecoveredAfter(this.all[this.begun - 1]!);
      if (!this.hasRecovered || this.begun === this.all.length) return true;
      this.begun++;
    }
    if (this.judge.violations().length > 0) this.hasRecovered = false;
    return !this.hasRecovered;
  }

  private hasRecoveredAfter({ until, running }: Phase): boolean {
    return (
      this.judge.rest(until)
      && running.every(([host, name]) => this.fold.host(host)?.engine.containersByName.get(name)?.status === 'running')
    );
  }
}
