import { SECOND } from '@netreel/sim';
import { workloadSeries } from './workload-series.js';

const gapNs = (perSecond: number): number => Math.floor(SECOND / perSecond);
const seriesOf = (perSecond: number, requests: readonly number[], beganAt = 5 * SECOND) =>
  workloadSeries(
    'web',
    `${JSON.stringify({ beganAt, intervalNs: gapNs(perSecond), reasons: ['refused'], requests })}\n`,
  );

it('has no latency for an interval in which all requests failed', () => {
  expect(seriesOf(2, [1000, 3000, -1, -1, 1000, 8000])).toMatchObject({
    from: 5 * SECOND,
    intervalNs: SECOND,
    p50: [0.001, null, 0.001],
    p99: [0.003, null, 0.008],
    rate: [2, 0, 2],
    failures: [0, 2, 0],
    distribution: [
      [0.001, 50],
      [0.003, 75],
      [0.008, 100],
    ],
  });
});

it.each([7, 25, 2.5, 1 / 3])('shows a steady rate of %d a second as steady', (perSecond) => {
  const { rate } = seriesOf(perSecond, Array(100).fill(10), 5.1 * SECOND)!;
  for (const each of rate) expect(each).toBeCloseTo(perSecond, 1);
});

it('counts the seconds of the run, wherever in one the workload begins', () => {
  expect(seriesOf(2, [1000, -1, -1, 2000, -1], 5.7 * SECOND)).toMatchObject({
    from: 5 * SECOND,
    p50: [0.001, null, 0.002],
    rate: [2, 0, 1],
    failures: [0, 2, 1],
  });
});

it.each([
  ['short', 100, SECOND / 10, [10, 10]],
  ['slow', 2 / 3, 2 * SECOND, [1, 0, 1, 1, 0]],
])('counts the failures of a %s workload by the second', (_, perSecond, intervalNs, failures) => {
  const series = seriesOf(perSecond, Array(20).fill(-1), 5.9 * SECOND)!;
  expect([series.intervalNs, series.failures.slice(0, 5)]).toEqual([intervalNs, failures]);
});

it('counts the answers of random arrivals in the intervals of their requests', () => {
  const sentAt = [5.7, 6.5, 6.6, 7.5, 7.9].map((seconds) => Math.round(seconds * SECOND));
  const requests = [1000, -1, -1, 1000, 1000];
  const record = { beganAt: 5 * SECOND, stoppedAt: 8 * SECOND, intervalNs: SECOND / 2, isDrawn: true, sentAt };
  const series = workloadSeries('web', `${JSON.stringify({ ...record, reasons: ['refused'], requests })}\n`);
  expect(series).toMatchObject({ from: 5 * SECOND, intervalNs: SECOND, rate: [1, 0, 2], failures: [0, 2, 0] });
});

it('keeps the slowest answer of a long workload among few values', () => {
  const { p50, distribution } = seriesOf(1, [9e6, ...Array.from({ length: 50_000 }, (_, us) => us)])!;
  expect([p50.length < 3600, distribution.length < 700]).toEqual([true, true]);
  expect(distribution.at(-1)).toEqual([9, 100]);
});

it('has nothing for a workload without requests', () => {
  expect([seriesOf(1, []), workloadSeries('web', '')]).toEqual([undefined, undefined]);
});
