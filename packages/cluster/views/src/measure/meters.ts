// The meters of all kinds of source.

import { SECOND } from '@netreel/sim';
import type { Measure } from '@netreel/world';
import { calls } from './calls.js';
import { computed } from './computed.js';
import { type MeterKind, exposureOf } from './meter.js';
import { network, tcp } from './network.js';
import { output } from './output.js';
import { workload } from './requests.js';

/** The time between a measure's `from` and `until`. */
const duration: MeterKind<object> = {
  meterOf: () => () => ({
    read: ({ from, until }) => ({ value: (until - from) / SECOND }),
    // A job that only computes does all its work at the moment at which it ends.
    exposure: ({ from, until }) => exposureOf([{ from, until: until + 1 }]),
  }),
};

export const METERS = { workload, calls, output, network, tcp, computed, duration };

export type SourceKind = keyof typeof METERS;

/** The source of a measure, as the meter of this kind takes it. */
export type SourceOf<Kind extends SourceKind = SourceKind> = {
  [Each in Kind]: { readonly kind: Each } & Parameters<(typeof METERS)[Each]['meterOf']>[0];
}[Kind];

export const meterKindOf = ({ source }: Measure): MeterKind<Measure['source']> =>
  METERS[source.kind as SourceKind] as MeterKind<object>;

/** Whether the nodes must be watched from the start of the run. */
export const isMetered = (measure: Measure): boolean => meterKindOf(measure).watchesNodes === true;
