// Says when the outages of a link's trace were over before anything was measured. Without a workload, a trace
// begins with its lab.

import { describeLink, meetsOutage, tracedOutages } from '@netreel/host';
import { type LabSpec, formatTime } from '@netreel/sim';
import type { Distortion, TimedFigure } from './distortion.js';
import { unionOf } from './meter.js';

export function missedOutages(lab: LabSpec, figures: readonly TimedFigure[]): Distortion[] {
  const watched = unionOf(figures.flatMap(({ periods }) => periods));
  const timed = figures.filter(({ periods }) => periods.length > 0);
  const traced = (lab.underlay.links ?? []).flatMap((link) => {
    const trace = tracedOutages(link);
    return trace ? { link, ...trace } : [];
  });
  const isMet = traced.some((each) => watched.some(({ from, until }) => meetsOutage(each, from, until)));
  if (timed.length === 0 || isMet) return [];
  const missed = traced.find(({ outages }) => outages[0]!.untilNs <= watched[0]!.from);
  if (missed === undefined) return [];
  const reason =
    `an outage in the trace of ${describeLink(missed.link)} ended at ${formatTime(missed.outages[0]!.untilNs)}, `
    + 'before any measure began, and they met none';
  const remedy = 'play the history with fault: { replay: FILE } after the set-up';
  return timed.map(({ name }) => ({ kind: 'no-effect', reason, remedy, subject: name }));
}
