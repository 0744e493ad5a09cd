// What the conductor needs to know of one window of a node, or of several in a row.

import { engineEvents } from '@netreel/engine/events';
import { underlayMessages } from '@netreel/host/records';
import { type Commit, type HistoryRecord, type SimTime, isRecord } from '@netreel/sim';
import { isAnswer } from '@netreel/world/operator';
import { UNSTORED_MAX } from './appender.js';

/** Bounds of one grant. Its commits must fit into `RecentCommits`, and a new conductor waits for its end. */
export const WINDOWS_MAX = 256;
const SIZE_BYTES_MAX = 4 * 1024 * 1024;

export class WindowReport {
  records = 0;
  frames = 0;
  readonly answers: HistoryRecord[] = [];
  /** By target: when the first envelope arrives there, 0 for none. It ends with the last target that gets one. */
  readonly arrivals: SimTime[] = [];
  /** Whether these windows follow from their bounds and stored envelopes alone, and nothing of them leaves the node. */
  isInternal = true;
  sizeBytes = 0;

  constructor(
    readonly from: SimTime,
    public until: SimTime,
    public windows = 1,
  ) {}

  static of({ from, until, records }: Commit, sizeBytes: number): WindowReport {
    const report = new WindowReport(from, until);
    report.records = records.length;
    report.sizeBytes = sizeBytes;
    for (let place = 0; place < records.length; place++) {
      const record = records[place]!;
      if (record.kind === 'envelope') {
        if (isRecord(underlayMessages, record.body, 'FrameCrossed')) report.frames++;
        report.arrives(record.target, record.arrivesAt);
      } else if (isAnswer(record)) {
        report.answers.push(record);
      } else if (!isFromOutside(record)) {
        continue;
      }
      report.isInternal = false;
    }
    return report;
  }

  /** Whether a window that ends at `until` can follow before the operator or another node reacts to these. */
  mayExtendTo(until: SimTime): boolean {
    for (const at of this.arrivals) if (at > 0 && at < until) return false;
    return !this.mustEnd && this.windows < WINDOWS_MAX;
  }

  /** Whether the grant ends here, whatever is due next. */
  get mustEnd(): boolean {
    return this.answers.length > 0 || this.sizeBytes >= SIZE_BYTES_MAX;
  }

  add(next: WindowReport): this {
    this.until = next.until;
    this.windows += next.windows;
    this.records += next.records;
    this.frames += next.frames;
    this.isInternal &&= next.isInternal;
    this.sizeBytes += next.sizeBytes;
    const { answers, arrivals } = next;
    for (let place = 0; place < answers.length; place++) this.answers.push(answers[place]!);
    for (let target = 0; target < arrivals.length; target++) {
      if (arrivals[target]! > 0) this.arrives(target, arrivals[target]!);
    }
    return this;
  }

  private arrives(target: number, at: SimTime): void {
    const { arrivals } = this;
    while (arrivals.length <= target) arrivals.push(0);
    if (arrivals[target] === 0 || at < arrivals[target]!) arrivals[target] = at;
  }
}

/** Whether the run may have gone on without this commit, the `nth` of its node that is not stored. */
export const mayStayUnstored = (commit: Commit, nth: number): boolean =>
  nth <= UNSTORED_MAX && WindowReport.of(commit, 0).isInternal;

/** An input, or what the real machine measured: CPU time, or the end of a program at a limit. */
const isFromOutside = ({ kind, body }: HistoryRecord): boolean =>
  kind === 'input'
  || isRecord(engineEvents, body, 'CpuCharged')
  || (isRecord(engineEvents, body, 'ProgramMarked') && Boolean(body.limit));
