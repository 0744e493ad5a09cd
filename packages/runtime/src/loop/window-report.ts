// What the conductor needs to know of one window of a node, or of several in a row.

import type { Commit, Envelope, HistoryRecord, SimTime } from '@netreel/sim';
import { isAnswer } from '@netreel/world/operator';

/** Bounds of one grant. Its commits must fit into `RecentCommits`, and a new conductor waits for its end. */
const WINDOWS_MAX = 256;
const SIZE_BYTES_MAX = 4 * 1024 * 1024;

export class WindowReport {
  records = 0;
  frames = 0;
  answers: readonly HistoryRecord[] = [];
  /** By target: when the first envelope arrives there. */
  readonly arrivals = new Map<number, SimTime>();
  /** Whether these windows follow from their bounds and stored envelopes alone, and nothing of them leaves the node. */
  isInternal = true;
  private sizeBytes = 0;

  constructor(readonly from: SimTime, public until: SimTime, public windows = 1) {}

  static of({ from, until, records }: Commit, envelopes: readonly Envelope[], sizeBytes: number): WindowReport {
    const report = new WindowReport(from, until);
    report.records = records.length;
    report.answers = records.filter(isAnswer);
    report.sizeBytes = sizeBytes;
    report.isInternal = envelopes.length === 0 && report.answers.length === 0 && !records.some(isFromOutside);
    for (const { target, arrivesAt, body } of envelopes) {
      if (body.type === 'FrameCrossed') report.frames++;
      report.arrives(target, arrivesAt);
    }
    return report;
  }

  /** Whether a window that ends at `until` can follow before the operator or another node reacts to these. */
  mayExtendTo(until: SimTime): boolean {
    for (const at of this.arrivals.values()) if (at < until) return false;
    return this.answers.length === 0 && this.windows < WINDOWS_MAX && this.sizeBytes < SIZE_BYTES_MAX;
  }

  add(next: WindowReport): this {
    this.until = next.until;
    this.windows += next.windows;
    this.records += next.records;
    this.frames += next.frames;
    this.isInternal &&= next.isInternal;
    this.sizeBytes += next.sizeBytes;
    this.answers = this.answers.concat(next.answers);
    for (const [target, at] of next.arrivals) this.arrives(target, at);
    return this;
  }

  private arrives(target: number, at: SimTime): void {
    this.arrivals.set(target, Math.min(at, this.arrivals.get(target) ?? at));
  }
}

/** An input, or the end of a program at a limit that the real machine measured. */
const isFromOutside = ({ kind, body }: HistoryRecord): boolean =>
  kind === 'input' || (body.type === 'ProgramMarked' && Boolean((body as { limit?: string }).limit));
