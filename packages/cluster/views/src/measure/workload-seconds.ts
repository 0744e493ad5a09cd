// A workload as the check `availability` counts it: by the whole seconds of the run.

import { type LoadRecord, loadWithin, summarise } from '@netreel/load';
import { MICROSECOND, SECOND, type SimTime } from '@netreel/sim';

export interface WorkloadSeconds {
  readonly from: SimTime;
  /** A second, or several for a long workload. */
  readonly intervalNs: number;
  readonly failures: readonly number[];
  /** Latencies in seconds; null without an answer. */
  readonly p50: readonly (number | null)[];
  readonly p99: readonly (number | null)[];
}

const INTERVALS_MAX = 3600;

export function workloadSeconds(record: LoadRecord): WorkloadSeconds {
  const { beganAt, sentAt, requests } = record;
  const from = beganAt - (beganAt % SECOND);
  const spanNs = (sentAt?.at(-1) ?? beganAt + (requests.length - 1) * record.intervalNs) + 1 - from;
  const intervalNs = Math.ceil(spanNs / SECOND / INTERVALS_MAX) * SECOND;
  const summaries = Array.from({ length: Math.ceil(spanNs / intervalNs) }, (_, place) =>
    summarise(loadWithin(record, from + place * intervalNs, from + (place + 1) * intervalNs)),
  );
  const latencies = (rank: 'p50' | 'p99') =>
    summaries.map(({ latencyUs }) => (latencyUs ? (latencyUs[rank] * MICROSECOND) / SECOND : null));
  const failures = summaries.map(({ sent, answered }) => sent - answered);
  return { from, intervalNs, failures, p50: latencies('p50'), p99: latencies('p99') };
}
