// The changes of one quantity of traffic over a run, in bounded memory.

import type { TrafficQuantity, TrafficSink } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import { type Span, type Timed, countBefore, within } from './meter.js';

interface Change extends Timed {
  readonly amount: number;
}

/** The sum of all changes up to the end of one grain of time, and its greatest value within that grain. */
interface Level extends Timed {
  total: number;
  peak: number;
  /** The sum of each change times its time. The area under the total up to a time t is t × total - moment. */
  moment: number;
}

const LEVELS_MAX = 50_000;
const FIRST_GRAIN_NS = 10_000;
const CHANGES_A_BATCH = 1000;

export class ChangeLog {
  /** The precision of its times. It grows when the log is full. */
  grainNs = 1;
  /** In order of time, and before all pending changes. */
  private levels: Level[] = [];
  private total = 0;
  private moment = 0;
  private pending: Change[] = [];
  private pendingMax = CHANGES_A_BATCH;

  /** No change comes for a moment before `settledAt()`. */
  constructor(private readonly settledAt: () => SimTime) {}

  add(at: SimTime, amount: number): void {
    if (this.pending.push({ at, amount }) > this.pendingMax) this.settle(this.settledAt());
  }

  /** Must be called before the log is read. */
  end(): void {
    this.settle(Infinity);
  }

  sumIn({ from, until }: Span): number {
    return this.totalBefore(until) - this.totalBefore(from);
  }

  peakIn(span: Span): number {
    return within(this.levels, span).reduce((most, { peak }) => Math.max(most, peak), this.totalBefore(span.from));
  }

  /** Of the total, weighted by time. */
  meanIn({ from, until }: Span): number {
    return Math.max(0, this.areaBefore(until) - this.areaBefore(from)) / (until - from);
  }

  private areaBefore(at: SimTime): number {
    const { total = 0, moment = 0 } = this.levels[countBefore(this.levels, at) - 1] ?? {};
    return at * total - moment;
  }

  private totalBefore(at: SimTime): number {
    return this.levels[countBefore(this.levels, at) - 1]?.total ?? 0;
  }

  private settle(until: SimTime): void {
    // Departures come first, so that a packet which passes a queue in no time does not count.
    const sorted = this.pending.sort((a, b) => a.at - b.at || a.amount - b.amount);
    this.pending = sorted.splice(countBefore(sorted, until));
    this.pendingMax = 2 * this.pending.length + CHANGES_A_BATCH;
    for (const { at, amount } of sorted) {
      this.total += amount;
      this.moment += at * amount;
      this.append(at, this.total, this.total, this.moment);
    }
    while (this.levels.length > LEVELS_MAX) {
      const finer = this.levels;
      this.levels = [];
      this.grainNs = Math.max(FIRST_GRAIN_NS, 2 * this.grainNs);
      for (const { at, total, peak, moment } of finer) this.append(at, total, peak, moment);
    }
  }

  private append(at: SimTime, total: number, peak: number, moment: number): void {
    const last = this.levels.at(-1);
    if (last === undefined || Math.floor(last.at / this.grainNs) !== Math.floor(at / this.grainNs)) {
      this.levels.push({ at, total, peak, moment });
    } else {
      last.total = total;
      last.moment = moment;
      last.peak = Math.max(last.peak, peak);
    }
  }
}

export class TrafficLog extends ChangeLog implements TrafficSink {
  isFound = false;
  doubt: string | undefined = undefined;

  constructor(
    readonly quantity: TrafficQuantity,
    settledAt: () => SimTime,
  ) {
    super(settledAt);
  }
}
