// A history as the trace of a link.

import { type NetworkHistory, oneWayOf } from '@netreel/host';
import type { DeliverySlots, StepSeries } from '@netreel/sim';
import { TableError } from './table.js';

/** The series have the names of the link's keys that they stand for. */
export interface Trace {
  readonly bandwidth?: StepSeries | DeliverySlots;
  readonly latency?: StepSeries;
  readonly loss?: StepSeries;
}

/** Throws a TableError. */
export function traceOf({ paths, downtimes }: NetworkHistory): Trace {
  if (paths.length !== 1 || downtimes.length > 0)
    throw new TableError('a link plays one path and no downtimes; play this history with fault: { replay: FILE }');
  const { bitsPerSecond: bandwidth, delayNs: latency, lossPpm: loss } = oneWayOf(paths[0]!);
  return { ...(bandwidth && { bandwidth }), ...(latency && { latency }), ...(loss && { loss }) };
}
