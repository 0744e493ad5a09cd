// The confidence intervals and counts of a plot's points: as bars, in words, and as CSV.

import { counted } from '@netreel/text';
import type { Spread } from '@netreel/requests';
import type { Bar } from '../plot/plot.js';
import { columnName, csvText } from './csv.js';
import { noteTexts } from './notes.js';
import type { Plotted } from './shared-plots.js';

/** A logarithmic axis has no place for 0, so a bar that reaches it is open. */
export function barsOf(x: number, spread: Spread | undefined, isLogarithmic: boolean): Bar[] {
  if (spread?.interval === undefined) return [];
  const [low, high] = spread.interval;
  if (low !== null && low === high) return [];
  return [[x, isLogarithmic && low !== null && low <= 0 ? null : low, high]];
}

/** The clauses of a subtitle. */
export function barLegend(bars: readonly Bar[], spreads: readonly Spread[]): string[] {
  const counts = spreads.flatMap(({ samples }) => samples ?? []);
  return [
    ...(bars.length > 0 ? ['bar: 95 % confidence interval'] : []),
    ...(bars.some((bar) => bar.includes(null)) ? ['arrow: open end'] : []),
    ...(counts.length > 0 ? [countText(counts, 'sample', 'point')] : []),
  ];
}

/** Such as `200 to 800 answers for each line`. */
export function countText(counts: readonly number[], noun: string, part: string): string {
  const least = counts.reduce((a, b) => Math.min(a, b));
  const most = counts.reduce((a, b) => Math.max(a, b));
  return `${least < most ? `${least} to ` : ''}${counted(most, noun)}${counts.length > 1 ? ` for each ${part}` : ''}`;
}

export function pointsCsv({ variables, points, measure: { name, unit } }: Plotted): string {
  return csvText(
    [...variables, ...['median', 'low', 'high'].map((head) => columnName(head, unit)), 'seeds', 'samples', 'notes'],
    points.map((point) => {
      const { median, interval = [null, null], count = 0, samples } = point.spreads.get(name) ?? {};
      return [
        ...variables.map((variable) => point.variables[variable]),
        median,
        ...interval.map((end) => end ?? undefined),
        count,
        samples,
        noteTexts(point.rows, name).join('; '),
      ];
    }),
  );
}
