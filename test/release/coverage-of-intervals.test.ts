// How often confidence intervals include the known values of the queues M/M/1 and M/D/1, and how often they are open.

import { RandomStream, SECOND, drawNs } from '@netreel/sim';
import type { Interval, Measurement } from '@netreel/views';
import { certaintyOf } from '../../packages/cluster/views/src/measure/certainty.js';
import { shareCertainty } from '../../packages/cluster/views/src/measure/request-certainty.js';
import { statisticNamed } from '../../packages/cluster/views/src/measure/statistics.js';
import { pointsOf } from '../../packages/chaos/requests/src/run/sweep-results.js';
import { expectGenerated, table } from '../support/markdown.js';

const RUNS = 200;
const SEEDS = 5;
const TAKES = ['mean', 'p50', 'p99', 'within'] as const;
type Take = (typeof TAKES)[number];
type Queue = readonly [kind: 'M/M/1' | 'M/D/1', load: number, requests: number];

/** The time that each request spends in the queue, in mean service times, by Lindley's recursion. */
function latenciesOf([kind, load, requests]: Queue, seed: number): number[] {
  const draws = new RandomStream(seed, `queue ${load} ${requests}`);
  const draw = (mean: number): number => drawNs({ kind: 'exponential', meanNs: mean * SECOND }, draws) / SECOND;
  let latency = 0;
  const next = (): number => Math.max(0, latency - draw(1 / load)) + (kind === 'M/M/1' ? draw(1) : 1);
  return Array.from({ length: requests }, () => (latency = next()));
}

/** The latency of M/M/1 is exponential. The wait of M/D/1 has F(t) = 1 - load + load × ∫ F over the last unit. */
function quantileOf([kind, load]: Queue, share: number): number {
  if (kind === 'M/M/1') return -Math.log(1 - share) / (1 - load);
  const steps = 200;
  const shares = [1 - load];
  while (shares.at(-1)! < share) {
    const last = shares.slice(-steps);
    const sum = last.reduce((a, b) => a + b) - last[0]! / 2;
    shares.push((1 - load + (load * sum) / steps) / (1 - load / steps / 2));
  }
  return 1 + (shares.length - 1) / steps;
}

/** `within` is the percentage below the true p90. */
function truthsOf(queue: Queue): Record<Take, number> {
  const [kind, load] = queue;
  const mean = kind === 'M/M/1' ? 1 / (1 - load) : 1 + load / (1 - load) / 2;
  return { mean, p50: quantileOf(queue, 0.5), p99: quantileOf(queue, 0.99), within: 90 };
}

const measured = (take: Take, p90: number, latencies: number[]): Measurement =>
  take === 'within'
    ? { name: take, unit: '%', ...shareCertainty(latencies, p90) }
    : { name: take, unit: 's', value: statisticNamed(take)!(latencies), ...certaintyOf(take, latencies) };

const percentOf = <T>(all: readonly T[], holds: (each: T) => unknown): number =>
  Math.round((100 * all.filter(holds).length) / all.length);

const includes = ([low, high]: Interval, value: number): boolean => (low ?? 0) <= value && value <= (high ?? Infinity);

function coverageOf(queue: Queue) {
  const [truths, p90] = [truthsOf(queue), quantileOf(queue, 0.9)];
  const all = Array.from({ length: RUNS }, (_, seed) => latenciesOf(queue, seed));
  const takes = TAKES.map((take) => {
    const runs = all.map((latencies) => measured(take, p90, latencies));
    const covered = percentOf(runs, ({ interval }) => includes(interval!, truths[take]));
    return { runs, covered, warned: percentOf(runs, ({ doubt }) => doubt) };
  });
  const points = pointsOf(
    takes[0]!.runs.map((run, place) => ({
      variables: { point: String(Math.floor(place / SEEDS)) },
      seed: place % SEEDS,
      verdict: 'held',
      measures: [run],
      caveats: [],
    })),
  );
  const overSeeds = percentOf(points, ({ spreads }) => includes(spreads.get('mean')!.interval!, truths.mean));
  return { queue, takes, overSeeds };
}

const SETTLED: Queue[] = [
  ['M/M/1', 0.5, 5000],
  ['M/D/1', 0.5, 5000],
];
const OTHERS: Queue[] = (['M/M/1', 'M/D/1'] as const).flatMap((kind): Queue[] => [
  [kind, 0.5, 200],
  [kind, 0.8, 500],
  [kind, 0.8, 5000],
  [kind, 0.9, 270],
  [kind, 0.95, 1000],
  [kind, 0.95, 20_000],
]);

it('intervals include the true values in nine runs of ten or more, as the table beside this test says', () => {
  const settled = SETTLED.map(coverageOf);
  const all = [...settled, ...OTHERS.map(coverageOf)];
  const head = ['Queue', 'Load', 'Requests', 'Mean', 'p50', 'p99', 'Share within the p90', 'Mean of five seeds'];
  const rows = all.map(({ queue: [kind, load, requests], takes, overSeeds }) => [
    kind,
    `${100 * load} %`,
    String(requests),
    ...takes.map(({ covered, warned }) => `${covered} % (${warned} %)`),
    `${overSeeds} %`,
  ]);
  expectGenerated('test/release/coverage-of-intervals.md', table(head, rows));
  const figures = all.flatMap(({ takes, overSeeds }) => [...takes.map(({ covered }) => covered), overSeeds]);
  expect(Math.min(...figures)).toBeGreaterThanOrEqual(90);
  for (const { takes } of settled) expect([takes[0]!.covered < 100, takes[0]!.warned <= 1]).toEqual([true, true]);
}, 300_000);

it('a queue at 120 % load gets a warning', () => {
  const runs = Array.from({ length: RUNS }, (_, seed) => certaintyOf('mean', latenciesOf(['M/M/1', 1.2, 500], seed)));
  expect(percentOf(runs, ({ doubt }) => doubt === 'rises')).toBeGreaterThanOrEqual(85);
  expect(percentOf(runs, ({ doubt }) => doubt)).toBeGreaterThanOrEqual(97);
});
