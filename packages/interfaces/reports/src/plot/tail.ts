// The tail of a distribution: its values from the median on, over a logarithmic axis of percentiles.

import { type Line, type Plot, type Point, latencyAxis } from './plot.js';

/** Fewer values have no p99. */
const SAMPLES_MIN = 100;
/** At x stands the value that one in x exceeds. */
const MEDIAN = 2;
const PERCENTILES = [
  [MEDIAN, 'p50'],
  [10, 'p90'],
  [100, 'p99'],
  [1_000, 'p99.9'],
  [10_000, 'p99.99'],
  [100_000, 'p99.999'],
  [1_000_000, 'p99.9999'],
] as const;

/** Of a cumulative plot. The result has no line if all are too short to have a tail. */
export function tailPlot(cumulative: Plot, title: string): Plot {
  const most = Math.max(...cumulative.lines.map(({ samples = 0 }) => samples));
  const end = 1.5 * most;
  const shown = PERCENTILES.filter(([x]) => x <= end);
  const lines = most < SAMPLES_MIN ? [] : cumulative.lines.map(tailLine);
  const values = lines.flatMap(({ points }) => points.map(([, value]) => value!));
  const { isLogarithmic = false } = latencyAxis(Math.min(...values), Math.max(...values));
  return {
    ...cumulative,
    title,
    subtitle: [cumulative.subtitle, 'a line ends at its greatest value'].filter(Boolean).join(' · '),
    x: {
      label: 'percentile',
      unit: '',
      isLogarithmic: true,
      ticks: shown.map(([x]) => x),
      tickLabels: shown.map(([, label]) => label),
      range: [MEDIAN, end],
    },
    y: { ...cumulative.x, isLogarithmic },
    lines,
  };
}

/** Each value holds from the share of the value before it up to its own. */
function tailLine(line: Line): Line {
  const { points, samples = 0 } = line;
  const placeOf = (percent: number): number => Math.max(MEDIAN, Math.min(samples, 100 / (100 - percent)));
  const steps = points.flatMap(([value, percent], place): Point[] =>
    percent! > 50 ? [[placeOf(points[place - 1]![1]!), value]] : [],
  );
  return { ...line, points: [...steps, ...steps.slice(-1).map(([, greatest]): Point => [placeOf(100), greatest])] };
}
