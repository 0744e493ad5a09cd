// The times of a source's rows as those of a history.

import type { NetworkHistory, PathSeries } from '@netreel/host';
import { SECOND, type StepSeries } from '@netreel/sim';
import { TableError } from '../table.js';

export type Timing = Omit<StepSeries, 'values'>;

/** Of rising times in nanoseconds. The last value lasts as long as the one before it. */
export function timingOf(times: readonly number[]): Timing {
  const timesNs = times.map((time) => Math.round(time - times[0]!));
  const periodNs = timesNs.length === 1 ? SECOND : 2 * timesNs.at(-1)! - timesNs.at(-2)!;
  return { timesNs, periodNs: checkedLength(periodNs) };
}

/** Throws a TableError. */
export function checkedLength(ns: number): number {
  if (!Number.isSafeInteger(ns)) throw new TableError('the history is longer than a run can last: 104 days');
  return ns;
}

/** The history of a source that has one path, and does not name its ends. */
export const onePath = (format: string, lengthNs: number, series: PathSeries): NetworkHistory => ({
  format,
  lengthNs,
  paths: [{ from: '', to: '', ...series }],
  downtimes: [],
  notes: [],
  caveats: [],
});
