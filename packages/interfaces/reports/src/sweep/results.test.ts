import type { Measurement } from '@netreel/views';
import { type SweepRow, measuresOf, pointsOf } from '@netreel/requests';
import { runsCsv } from './csv.js';
import { pointsCsv } from './intervals.js';
import { sweepPage } from './page.js';
import { sweepLines } from './terminal.js';

type Figure = Pick<Measurement, 'value' | 'interval'>;

const rowsOf = (figures: readonly Figure[]): SweepRow[] =>
  figures.map((figure, seed) => ({
    variables: {},
    seed,
    verdict: 'held',
    measures: [{ name: 'put', unit: 's', ...figure }],
    caveats: [],
  }));

const around = (value: number): Figure => ({ value, interval: [value - 2, value + 4] });

it.each<[string, Figure[], unknown]>([
  ['equal runs are as sure as one', [10, 10, 10, 10].map(around), [8, 14]],
  ['four runs that agree by luck halve their margins', [9.99, 10, 10.01, 10.02].map(around), [9.005, 12.005]],
  ['equal runs leave an open end open', [1, 2].map(() => ({ value: 10, interval: [8, null] })), [8, null]],
  ['equal runs without an interval give none', [{ value: 10 }, { value: 10 }], undefined],
])('%s', (_, figures, interval) => {
  expect(pointsOf(rowsOf(figures))[0]!.spreads.get('put')!.interval).toEqual(interval);
});

it.each([
  [[10, 10], true],
  [[10, 11], false],
  [[10], false],
])('for seeds with %j, the reports say that they made no difference: %s', async (values, isSame) => {
  const rows = rowsOf(values.map((value) => ({ value })));
  const results = { name: 'lab', variables: [], measures: measuresOf(rows), points: pointsOf(rows), unfinished: 0 };
  const plotted = { ...results, measure: results.measures[0]! };
  for (const text of [sweepLines(results).join('\n'), await sweepPage(results), pointsCsv(plotted)]) {
    expect(text.includes('the seeds made no difference')).toBe(isSame);
  }
  expect(/same_in_all_seeds\n.*,put\n/.test(runsCsv(rows))).toBe(isSame);
});
