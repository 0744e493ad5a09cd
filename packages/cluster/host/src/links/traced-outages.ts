// The outages in the trace of a link, and whether traffic has met one.

import type { LinkSpec, SimTime } from '@netreel/sim';
import { type TimeSpan, outagesOf, stepsOf } from '../history/history.js';

/** The outages within the first period of a series, which repeats. There is at least one. */
export interface TracedOutages {
  readonly outages: readonly TimeSpan[];
  readonly periodNs: number;
}

export function tracedOutages({ lossPpm, bitsPerSecond }: LinkSpec): TracedOutages | undefined {
  const losses = typeof lossPpm === 'object' ? lossPpm : undefined;
  const rates = typeof bitsPerSecond === 'object' ? stepsOf(bitsPerSecond) : undefined;
  const outages = outagesOf({ ...(losses && { lossPpm: losses }), ...(rates && { bitsPerSecond: rates }) });
  return outages.length === 0 ? undefined : { outages, periodNs: (losses ?? rates)!.periodNs };
}

/** The times count from the trace's start. */
export function meetsOutage({ outages, periodNs }: TracedOutages, from: SimTime, until: SimTime): boolean {
  const fromNs = from % periodNs;
  const untilNs = fromNs + until - from;
  const next = outages.find((outage) => outage.untilNs > fromNs);
  return untilNs > (next?.fromNs ?? periodNs + outages[0]!.fromNs);
}
