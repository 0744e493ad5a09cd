// Whether a service was there for those who asked: what a load program tells, against what was wanted.

import { type LoadRecord, PERCENTILES, type Percentile, describeFailures, describeLoad, loadWithin, summarise,
  worstSecond, writeShare, LATE } from '@netreel/load';
import { type SimTime, formatTime, writeDuration } from '@netreel/sim';
import { type Complaint, complain } from './check-cause.js';
import { describeClientHistory, loadOf, readClientHistory } from './workload.js';

export { PERCENTILES, type Percentile };

/** What is asked of a load; latencies are those of answered requests. */
export interface AvailabilityDemand {
  /** Share of the requests that have to be answered, in parts of a million. */
  readonly atLeastPpm: number;
  readonly mostNs: Readonly<Partial<Record<Percentile, number>>>;
}

export interface AvailabilityComplaint extends Complaint {
  /** The second in which it was worst. */
  readonly at?: SimTime;
}

/** The requests that `load --json` or `load --clients` printed; undefined when it did not come to that. */
export function readLoad(output: string): LoadRecord | undefined {
  const history = readClientHistory(output);
  if (history !== undefined) return loadOf(history);
  return output.startsWith('{') && output.endsWith('}\n') ? JSON.parse(output) as LoadRecord : undefined;
}

/** The same for people; other output stays as it is. */
export function readableLoad(output: string): string {
  const history = readClientHistory(output);
  if (history !== undefined) return describeClientHistory(history);
  const record = readLoad(output);
  return record === undefined ? output : describeLoad(record);
}

/** The share of a workload's requests that were answered, such as `99.5%`; undefined if it did not run. */
export function answeredShare(output: string): string | undefined {
  const record = readLoad(output);
  return record === undefined ? undefined : writeShare(summarise(record).answeredPpm);
}

/** What was not as wanted from `from` on and before `until`; undefined when all was. */
export function complaintAboutLoad(whole: LoadRecord, { atLeastPpm, mostNs }: AvailabilityDemand, from: SimTime,
  until: SimTime): AvailabilityComplaint | undefined {
  const record = loadWithin(whole, from, until);
  const summary = summarise(record);
  const { sent, answeredPpm, latencyUs } = summary;
  if (sent === 0) return complain('no requests', 'none was sent in that time');
  const complaints: string[] = [];
  if (answeredPpm < atLeastPpm) complaints.push(`too few answers: ${writeShare(answeredPpm)} of ${sent} requests, ` +
    `${writeShare(atLeastPpm)} wanted (${describeFailures(summary)})`);
  for (const name of Object.keys(PERCENTILES) as Percentile[]) {
    const most = mostNs[name];
    const was = (latencyUs?.[name] ?? 0) * 1000;
    if (most !== undefined && was > most) {
      complaints.push(`too slow: ${name} was ${writeDuration(was)}, ${writeDuration(most)} wanted`);
    }
  }
  if (complaints.length === 0) return undefined;
  const worst = worstSecond(record)!;
  const then = summarise(worst.requests);
  const failures = describeFailures(then);
  const how = failures === '' ? `slowest answer ${writeDuration(then.latencyUs!.max * 1000)}`
    : `${then.sent - then.answered} of ${then.sent} failed: ${failures}`;
  return { cause: { id: answeredPpm < atLeastPpm ? 'too few answers' : 'too slow' }, at: worst.at,
    detail: `${complaints.join('; ')}; worst in the second from ${formatTime(worst.at)}: ${how}` };
}

/** The figures that the demand bounds, such as `100%, p99 12ms`; undefined without a request. */
export function figureOfLoad(whole: LoadRecord, { mostNs }: AvailabilityDemand,
  { from, until }: { readonly from: SimTime; readonly until: SimTime }): string | undefined {
  const { sent, answeredPpm, latencyUs } = summarise(loadWithin(whole, from, until));
  const latencies = (Object.keys(mostNs) as Percentile[])
    .flatMap((name) => (latencyUs ? `${name} ${writeDuration(latencyUs[name] * 1000)}` : []));
  return sent === 0 ? undefined : [writeShare(answeredPpm), ...latencies].join(', ');
}

/** The reason that a workload's record gives for a request without an answer. */
export const TIMED_OUT_REASON = LATE;
