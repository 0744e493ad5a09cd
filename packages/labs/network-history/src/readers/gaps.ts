// A time without samples is a gap: it is named, counts in no figure, and plays the loss of the samples beside it.

import type { TimeSpan } from '@netreel/host';
import type { StepSeries } from '@netreel/sim';
import { writeLength } from '../describe.js';

/** A time without samples, on the source's clock. */
export interface Gap {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** A sample stands for one interval. It is followed by a gap if the next is so many intervals away, or more. */
const GAP_INTERVALS = 2.5;

/** `timesMs` must not fall. */
export function gapsIn(timesMs: readonly number[], intervalMs: number): Gap[] {
  const gaps: Gap[] = [];
  for (let next = 1; next < timesMs.length; next++) {
    const [ms, untilMs] = [timesMs[next - 1]!, timesMs[next]!];
    if (untilMs - ms >= GAP_INTERVALS * intervalMs) gaps.push({ fromMs: ms + intervalMs, untilMs });
  }
  return gaps;
}

/**
 * The losses with a value for each gap: their mean on both sides, over as long as the gap lasts or up to the next gap.
 * So an outage goes on through a gap within it. `gaps` are in order and apart, and `sampledPpm` leaves them out.
 */
export function bridged(losses: StepSeries, gaps: readonly TimeSpan[]): { lossPpm: StepSeries; sampledPpm: number } {
  const { periodNs } = losses;
  const stepsIn = stepWalker(losses);
  const meanIn = (spans: readonly TimeSpan[]): number => {
    let [sum, allNs] = [0, 0];
    for (const span of spans)
      stepsIn(span, (ppm, fromNs, untilNs) => {
        sum += ppm * (untilNs - fromNs);
        allNs += untilNs - fromNs;
      });
    return Math.round(sum / (allNs || 1));
  };
  const sampled = [...gaps, { fromNs: periodNs }].map(({ fromNs: untilNs }, place) => ({
    fromNs: gaps[place - 1]?.untilNs ?? 0,
    untilNs,
  }));
  const [timesNs, values]: [number[], number[]] = [[], []];
  const add = (ppm: number, fromNs: number): void => {
    if (values.at(-1) === ppm) return;
    timesNs.push(fromNs);
    values.push(ppm);
  };
  sampled.forEach((before, place) => {
    stepsIn(before, add);
    const after = sampled[place + 1];
    if (after === undefined) return;
    const gapNs = after.fromNs - before.untilNs;
    const beside = [
      { ...before, fromNs: Math.max(before.fromNs, before.untilNs - gapNs) },
      { ...after, untilNs: Math.min(after.untilNs, after.fromNs + gapNs) },
    ];
    add(meanIn(beside), before.untilNs);
  });
  return { lossPpm: { timesNs, values, periodNs }, sampledPpm: meanIn(sampled) };
}

/** Visits the parts of the steps within a span. It is fast for spans that lie near each other. */
function stepWalker({ timesNs, values }: StepSeries) {
  let step = 0;
  return ({ fromNs, untilNs }: TimeSpan, visit: (value: number, fromNs: number, untilNs: number) => void): void => {
    while (timesNs[step]! > fromNs) step--;
    for (let ns = fromNs; ns < untilNs;) {
      while (timesNs[step + 1]! <= ns) step++;
      visit(values[step]!, ns, (ns = Math.min(timesNs[step + 1] ?? untilNs, untilNs)));
    }
  };
}

/** Names the gaps of all paths. Empty if there is none. */
export function gapCaveats(paths: readonly { readonly to: string; readonly gaps: readonly TimeSpan[] }[]): string[] {
  const all = paths.flatMap(({ to, gaps }) =>
    gaps.map(({ fromNs, untilNs }) => ({ to, fromNs, ns: untilNs - fromNs })),
  );
  if (all.length === 0) return [];
  const { to, fromNs, ns } = all.reduce((one, other) => (other.ns > one.ns ? other : one));
  const which = all.length === 1 ? 'a gap without samples' : `${all.length} gaps without samples, the longest`;
  const where = `of ${writeLength(ns)} at ${writeLength(fromNs)}${paths.length > 1 && to ? ` to ${to}` : ''}`;
  return [`has ${which} ${where}; there a replay plays the last round trip, and the mean loss on both sides`];
}
