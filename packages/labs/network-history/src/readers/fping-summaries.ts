// The summaries that `fping -Q` prints for each interval, or `fping -c -q` for each run, as probes.

import { TableError } from '../table.js';
import { EMPTY, USED, type Verdict, unread } from './account.js';
import { LOST } from './losses.js';
import type { ProbeLog } from './probe-log.js';
import { SAMPLES_MAX, tooManySamples } from './samples.js';

export interface Counts {
  readonly sent: number;
  readonly received: number;
  readonly meanNs: number;
}

/** -Q prints the time at which an interval has ended. A script prints that at which it starts fping. */
export interface SummaryTime {
  readonly ms: number;
  readonly endsInterval?: boolean | undefined;
  /** The time before it, also if that one's summary is missing. */
  readonly beforeMs?: number | undefined;
}

const ADVICE = 'record with fping -D -l HOST > ping.txt';

export class IntervalSummaries {
  private previous: (Counts & { readonly time: SummaryTime }) | undefined;
  private rises = 0;
  private allSent = 0;

  constructor(private readonly log: ProbeLog) {}

  /** Throws a TableError. */
  add(counts: Counts, time: SummaryTime | undefined, line: number): Verdict {
    const { log, previous } = this;
    const { sent, received, meanNs } = counts;
    if (sent === 0) return EMPTY;
    if (time === undefined || time === previous?.time) {
      // The summary of the whole run follows the last interval, and has no time of its own.
      if (previous === undefined || sent < this.allSent) return unread('this summary has no time');
      this.allSent = 0;
      return EMPTY;
    }
    if (sent > SAMPLES_MAX) throw tooManySamples(line);
    this.rises = previous !== undefined && sent > previous.sent ? this.rises + 1 : 0;
    if (this.rises > 2) throw new TableError(`these summaries are cumulative; ${ADVICE}`, line);
    // Losses next to a silent interval belong to its outage. Others are spread evenly.
    if (received === 0 && previous !== undefined) {
      const start = log.outcomes.length - previous.sent;
      log.outcomes.fill(previous.meanNs, start).fill(LOST, start + previous.received);
    }
    const lost = Math.max(0, sent - received);
    const isLost = (probe: number): boolean =>
      previous?.received === 0
        ? probe < lost
        : Math.round(((probe + 1) * lost) / sent) > Math.round((probe * lost) / sent);
    const outcomes = Array.from({ length: sent }, (_, probe) => (isLost(probe) ? LOST : meanNs));
    log.append(outcomes, time.endsInterval ? (time.beforeMs ?? previous?.time.ms) : time.ms);
    log.hasMeans = true;
    this.previous = { ...counts, time };
    this.allSent += sent;
    return USED;
  }
}
