// Joins what the seeds of a point have measured into one line.

import { type Sample, withGaps } from '@netreel/views';
import { type Distribution, spreadOf } from '@netreel/requests';
import { type Line, type Point, type Range, thinned, thinnedSteps } from '../plot/plot.js';

const BAND_STEPS_MAX = 400;
const RANKS = 400;
/** In the tail, a step is at most this share of the slower answers. */
const TAIL_STEP = 1 / 40;

/** At each moment, the median and the range of the series that have a value then. */
export function medianWithBand(all: readonly (readonly Sample[])[]): Pick<Line, 'points' | 'band'> {
  if (all.length < 2) return { points: thinned(all[0] ?? []) };
  const steps = all.map(withGaps);
  const edges = commonEdges(steps);
  const places = steps.map(() => -1);
  const spreads = edges.map((at, place) => {
    const middle = (at + (edges[place + 1] ?? Infinity)) / 2;
    const values = steps.flatMap((own, seed) => {
      while ((own[places[seed]! + 1]?.[0] ?? NaN) <= middle) places[seed]!++;
      return own[places[seed]!]?.[1] ?? [];
    });
    return values.length === 0 ? undefined : spreadOf(values);
  });
  const ranges = spreads.flatMap((spread, place): Range[] =>
    spread ? [{ from: edges[place]!, until: edges[place + 1]!, min: spread.min, max: spread.max }] : [],
  );
  const size = Math.ceil(ranges.length / BAND_STEPS_MAX);
  const band: Range[] = [];
  for (const [place, range] of ranges.entries()) {
    const last = place % size !== 0 && band.at(-1)!.until === range.from ? band.pop()! : range;
    band.push({ ...range, from: last.from, min: Math.min(last.min, range.min), max: Math.max(last.max, range.max) });
  }
  return { points: thinnedSteps(edges.map((at, place) => [at, spreads[place]?.median ?? null])), band };
}

/** The intervals of two seeds rarely begin at the same moment, so edges within half an interval count as one. */
function commonEdges(steps: readonly (readonly Point[])[]): number[] {
  const intervals = steps.map((own) => own.at(-1)![0] - own.at(-2)![0]);
  const least = intervals.reduce((a, b) => Math.min(a, b)) / 2;
  const edges: number[] = [];
  for (const at of Float64Array.from(steps.flat(), ([each]) => each).sort())
    if (at - (edges.at(-1) ?? -Infinity) > least) edges.push(at);
  return edges;
}

/** The distribution of the answers of all runs together. */
export function pooled(runs: readonly Pick<Distribution, 'answered' | 'shares'>[]): Sample[] {
  const total = runs.reduce((sum, { answered }) => sum + answered, 0);
  const weights = runs
    .flatMap(({ answered, shares }) =>
      shares.map(([latency, share], place): Sample => [latency, (share - (shares[place - 1]?.[1] ?? 0)) * answered]),
    )
    .sort((a, b) => a[0] - b[0]);
  const shares = new Map<number, number>();
  let [sum, kept] = [0, -Infinity];
  for (const [place, [latency, weight]] of weights.entries()) {
    sum += weight / total;
    const step = Math.min(100 / RANKS, TAIL_STEP * (100 - sum));
    if (sum - kept < step && !shares.has(latency) && place < weights.length - 1) continue;
    shares.set(latency, Number(sum.toFixed(6)));
    kept = sum;
  }
  return [...shares];
}
