// The times and results of like calls.

import { type Call, NO_ANSWER } from '@netreel/host';
import { SECOND, type SimTime } from '@netreel/sim';

export interface ListedCall {
  /** When it began. */
  readonly at: SimTime;
  readonly latencyNs: number;
  /** Undefined if it succeeded. */
  readonly failure: string | undefined;
}

/** A call that the run's end has cut off has failed only if it took longer than this, and than any answered one. */
const PATIENCE_NS = SECOND;

export class CallList {
  private readonly calls: ListedCall[] = [];
  private longestNs = PATIENCE_NS;

  /** Those that are cut off come last. */
  add({ startedAt: at, endedAt, isError, result }: Call, isCutOff: boolean): void {
    const latencyNs = endedAt - at;
    if (isCutOff && latencyNs <= this.longestNs) return;
    if (result !== NO_ANSWER.result) this.longestNs = Math.max(this.longestNs, latencyNs);
    this.calls.push({ at, latencyNs, failure: isError ? result : undefined });
  }

  /** In the order in which they began. */
  all(): readonly ListedCall[] {
    return this.calls.sort((a, b) => a.at - b.at);
  }
}
