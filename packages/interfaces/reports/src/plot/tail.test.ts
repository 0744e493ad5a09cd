import { workloadSeries } from '@netreel/views';
import { pooled } from '../sweep/over-seeds.js';
import { type Plot, type Point, SHARE_AXIS, latencyAxis } from './plot.js';
import { tailPlot } from './tail.js';

/** Of the latencies 1 ms, 2 ms and so on. */
function sharesOf(count: number) {
  const requests = Array.from({ length: count }, (_, place) => 1000 * (place + 1));
  const record = { beganAt: 0, intervalNs: 1e6, reasons: [], requests };
  return workloadSeries('web', `${JSON.stringify(record)}\n`)!.distribution;
}

function tailOf(shares: readonly Point[], samples: number): Plot {
  const lines = [{ name: '', samples, points: [[0.001, 0] as const, ...shares] }];
  return tailPlot({ title: '', x: latencyAxis(1, 1), y: SHARE_AXIS, lines }, 'tail');
}

/** The height of the line just before a labelled percentile. */
function valueAt({ x, lines }: Plot, label: string): number {
  const tick = x.ticks![x.tickLabels!.indexOf(label)]!;
  return lines[0]!.points.filter(([at]) => at < 0.9999 * tick).at(-1)![1]!;
}

it('shows the exact p99 and p99.9 of a run, and ends at its slowest answer', () => {
  const plot = tailOf(sharesOf(20_000), 20_000);
  expect(['p99', 'p99.9', 'p99.99'].map((label) => valueAt(plot, label))).toEqual([19.8, 19.98, 19.998]);
  expect(plot.lines[0]!.points.at(-1)).toEqual([20_000, 20]);
});

it('keeps the tail of several seeds together', () => {
  const run = { answered: 10_000, shares: sharesOf(10_000) };
  expect(valueAt(tailOf(pooled([run, run, run]), 30_000), 'p99.9')).toBe(9.99);
});

it('has no line for too few values', () => {
  expect(tailOf(sharesOf(99), 99).lines).toEqual([]);
});
