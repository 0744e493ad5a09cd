import { type SweepPoint, type SweepResults, type SweepRow, spreadOf } from '@netreel/requests';
import { sweptAxis } from './axis.js';
import { seriesCsv } from './csv.js';
import { medianWithBand, pooled } from './over-seeds.js';
import { sweepPage } from './page.js';
import { sweepPlots } from './plots.js';
import { sweepLines } from './terminal.js';

const caveat = (detail: string) => ({ kind: 'stand-in', detail, subjects: ['host1'], count: 1 }) as const;

/** A run for each value, in rising order. One without a value has failed. */
function point(variables: SweepPoint['variables'], ...values: (number | undefined)[]): SweepPoint {
  const found = values.filter((value) => value !== undefined);
  const spread = spreadOf(found);
  return {
    variables,
    spreads: new Map(found.length === 0 ? [] : [['put', spread]]),
    rows: values.map((value, place) => ({
      variables,
      seed: place + 1,
      run: `run-${place + 1}`,
      caveats: [caveat('redis is an imitation')],
      ...(value === undefined
        ? { verdict: 'failed', reason: 'no leader', measures: [{ name: 'put', unit: 's', missing: 'no answer' }] }
        : { verdict: 'held', measures: [{ name: 'put', unit: 's', value }] }),
    })),
  };
}

const sweep = (points: SweepPoint[]): SweepResults => ({
  name: 'etcd',
  variables: Object.keys(points[0]!.variables),
  points,
  unfinished: 0,
  measures: [{ name: 'put', unit: 's', isSeries: false }],
});

const DELAYS = sweep([
  point({ delay: '30ms', hosts: '3' }, 0.06, 0.061, 0.07),
  point({ delay: '30ms', hosts: '5' }, 0.08, undefined),
  point({ delay: '5ms', hosts: '3' }, 0.01),
  point({ delay: '5ms', hosts: '5' }, undefined),
]);

it.each([
  ['5ms 50ms 1s', 's', [0.005, 0.05, 1], true],
  ['0 0.1% 10%', '%', [0, 0.1, 10], false],
  ['500kbit 10Mbit', 'bit/s', [5e5, 1e7], false],
  ['1 50 100', '', [1, 50, 100], false],
  ['256m 512m', 'm', [256, 512], false],
])('places %s on a numeric axis', (texts, unit, values, isLogarithmic) => {
  const { axis, places } = sweptAxis('x', texts.split(' '));
  expect(axis).toMatchObject({ unit, isLogarithmic });
  expect([...places.values()]).toEqual(values);
});

it.each(['on off', '3.9 3.10', '1s 1000ms', '5ms 10Mbit'])('takes %s as categories', (texts) => {
  expect(sweptAxis('x', texts.split(' ')).axis.categories).toEqual(texts.split(' '));
});

it('draws a line for each further value, with bars, failures and gaps', () => {
  expect(sweepPlots(DELAYS).plots[0]!.lines).toMatchObject([
    {
      name: 'hosts = 3',
      points: [
        [5, 0.01],
        [30, 0.061],
      ],
      bars: [[30, expect.closeTo(0.05, 3), expect.closeTo(0.0773, 3)]],
      failed: [],
    },
    {
      name: 'hosts = 5',
      points: [
        [5, null],
        [30, 0.08],
      ],
      failed: [[30, 0.08]],
    },
  ]);
});

const withRows = (old: SweepPoint, change: (row: SweepRow) => Partial<SweepRow>): SweepPoint => ({
  ...old,
  rows: old.rows.map((row) => ({ ...row, ...change(row) })),
});

it('marks the point that has a caveat, and counts the failed requests of all its runs', () => {
  const results = sweep([
    withRows(point({ cc: 'cubic' }, 1, 2), ({ seed }) => ({
      measures: [{ name: 'put', unit: 's', value: seed, leftOut: 19 + seed, outOf: 100 }],
    })),
    withRows(point({ cc: 'vegas' }, 2), ({ caveats }) => ({ caveats: [...caveats, caveat('CUBIC ran')] })),
  ]);
  const { notes, lines } = sweepPlots(results).plots[0]!;
  expect(lines[0]!.marks!.map(([[x], letters]) => `${x} ${letters}`)).toEqual(['0 a', '1 b']);
  expect(notes).toEqual([
    '[a] without the 41 of 200 requests that failed in 2 runs',
    '[b] CUBIC ran (host1)',
    'All points: redis is an imitation (host1)',
  ]);
  expect(sweepLines(results).join('\n')).toMatch(/, 41 of 200 failed\).*! At cc=vegas, [^\n]*\n +CUBIC ran/s);
});

it('does not add up the failed requests of different points', () => {
  const failing = (retries: string, leftOut: number): SweepPoint =>
    withRows(point({ retries }, 1), () => ({ measures: [{ name: 'put', unit: 's', value: 1, leftOut, outOf: 300 }] }));
  expect(sweepPlots(sweep([failing('0', 9), failing('3', 237)])).plots[0]!.notes).toContain(
    'All points: without the requests that failed: 237 of 300 at retries = 3; 9 of 300 at retries = 0',
  );
});

it('counts samples, draws an open end, and leaves out that another measure has too few samples', () => {
  const detail = 'a figure has too few independent samples for a confidence interval; measure for longer';
  const sampled = (rate: string, samples: number, subjects: string[]): SweepPoint => ({
    ...withRows(point({ rate }, 2), () => ({ caveats: [{ kind: 'uncertain', detail, subjects, count: 1 }] })),
    spreads: new Map([['put', { ...spreadOf([2]), samples, interval: [1, null] }]]),
  });
  const points = [sampled('1', 90, ['measure get', 'measure put']), sampled('2', 400, ['measure get'])];
  expect(sweepPlots(sweep(points)).plots[0]).toMatchObject({
    subtitle: 'bar: 95 % confidence interval · arrow: open end · 90 to 400 samples for each point',
    notes: [`[a] ${detail} (measure put)`],
    csv: expect.stringMatching(/^rate,median_s,low_s,high_s,seeds,samples,notes\n1,2,1,,1,90,"a figure/),
  });
});

it('explains the open end of an interval', async () => {
  const spreads: SweepPoint['spreads'] = new Map([['put', { ...spreadOf([2]), interval: [1, null] }]]);
  expect(await sweepPage(sweep([{ ...point({ rate: '1' }, 2), spreads }]))).toMatch(/A \? is an open end.*CI 1 to \?/s);
});

it('says what a search has found, and that only runs above its limit failed', async () => {
  const page = await sweepPage(DELAYS, { lines: ['= highest <delay>: 5ms'], hasPassed: true });
  expect(page).toMatch(/2 of 7 runs failed above the limit.*<p>= highest &lt;delay&gt;: 5ms/s);
});

const everySecond = (from: number, ...values: number[]) => values.map((value, at) => [from + at, value] as const);

it('joins series whose intervals begin at slightly different times', () => {
  const { points, band } = medianWithBand([everySecond(0, 1, 5), everySecond(0.1, 2, 9), everySecond(0.2, 7, 6, 4)]);
  expect(points.slice(0, 3).flat()).toEqual([0, 2, 1, 6, 2, 4]);
  expect(band!.map(({ min, max }) => `${min} ${max}`)).toEqual(['1 7', '5 9', '4 4']);
});

it('weighs the distribution of each seed by its answers', () => {
  const run = (answered: number, latency: number) =>
    ({ workload: 'web', answered, failures: 0, shares: [[latency, 100]] }) as const;
  expect(pooled([run(30, 0.2), run(10, 0.1)]).flat()).toEqual([0.1, 25, 0.2, 100]);
});

it('writes a row for each value of a series, and one for a run that lacks it', () => {
  const series = [{ name: 'put', unit: 's', series: everySecond(0, 1, 5) }];
  const { rows } = withRows(point({ note: '=1' }, 1, undefined), ({ seed, measures }) => ({
    caveats: [],
    measures: seed === 1 ? series : measures,
  }));
  expect(seriesCsv(rows)).toBe(`note,seed,measure,time_s,value,unit,notes
'=1,1,put,0,1,s,
'=1,1,put,1,5,s,
'=1,2,put,,,s,"a check failed: no leader; no value: no answer"
`);
});

it('plots against the seed if nothing else is swept', () => {
  const { x, lines } = sweepPlots(sweep([point({}, 4, undefined, 6)])).plots[0]!;
  expect([x.label, ...lines[0]!.points.map(([, y]) => y)]).toEqual(['seed', 4, null, 6]);
});

it('states units, failures, caveats and the names of runs', async () => {
  const page = await sweepPage({ ...DELAYS, unfinished: 5 });
  for (const text of [
    '>put (ms)<',
    '>delay (ms)<',
    '2 of 7 runs failed, 5 unfinished',
    'no value in 2 of 3 runs: no answer',
    'no leader',
    'missing<small>no answer',
    'redis is an imitation (host1) (7 runs)',
    'seeds: 60 ms to 70 ms',
    '95 % CI 49.99 to 77.35',
    'bar: 95 % confidence interval',
    'run-3',
  ]) {
    expect(page).toContain(text);
  }
});

it("keeps users' text as text", async () => {
  const text = '<i>{a|b}\u0001&';
  const page = await sweepPage({ ...sweep([point({ [text]: text, other: text }, 1)]), name: text });
  expect(page).toContain('>other = &lt;i&gt;{a|b}&amp;</text>');
  expect(page).not.toContain('<i>');
  expect(page).not.toContain('\u0001');
});

it('lists all of 10,000 runs, and says which plots it leaves out', async () => {
  const points = Array.from({ length: 10_000 }, (_, n) => point({ a: `${Math.floor(n / 100)}`, b: `${n % 100}` }, n));
  const page = await sweepPage(sweep(points));
  expect(page.match(/run-1/g)).toHaveLength(10_000);
  expect(page).toContain('only the first 6 of 13 plots of put');
  expect(page.length).toBeLessThan(4e6);
});
