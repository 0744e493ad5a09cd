import { exponential, naturalLog, squareRoot } from './elementary.js';
import { RandomStream } from './random.js';
import { type TimeDistribution, drawNs, meanNsOf } from './time-distribution.js';

it.each([1e-19, 0.001, 0.74, 1.49, 2, 77.7])('the elementary functions agree with Math at %d', (value) => {
  expect(naturalLog(value) / Math.log(value)).toBeCloseTo(1, 13);
  expect(exponential(-value) / Math.exp(-value)).toBeCloseTo(1, 13);
  expect(squareRoot(value) / Math.sqrt(value)).toBeCloseTo(1, 14);
});

const CASES: [TimeDistribution, p50: number, p99: number][] = [
  [{ kind: 'exponential', meanNs: 1e9 }, 0.693e9, 4.605e9],
  [{ kind: 'uniform', minNs: 1e9, maxNs: 3e9 }, 2e9, 2.98e9],
  [{ kind: 'log-normal', medianNs: 1e9, sigma: 0.5 }, 1e9, 3.2e9],
  [{ kind: 'samples', samplesNs: [100, 200, 900] }, 200, 900],
];

function drawn(distribution: TimeDistribution): Float64Array {
  const draws = new RandomStream(1, 'test');
  return Float64Array.from({ length: 20_000 }, () => drawNs(distribution, draws)).sort();
}

it.each(CASES)('%j has its mean, median and tail', (distribution, p50, p99) => {
  const times = drawn(distribution);
  expect(times.reduce((a, b) => a + b) / times.length / meanNsOf(distribution)).toBeCloseTo(1, 1.4);
  expect(times[10_000]! / p50).toBeCloseTo(1, 1.2);
  expect(times[19_800]! / p99).toBeCloseTo(1, 1);
});

it('every machine and version of Node.js draws the same nanoseconds', () => {
  expect(CASES.map(([distribution]) => drawn(distribution).reduce((a, b) => a + b)).join()).toBe(
    '19910080799187,39981287320972,22628176872560,7988800',
  );
});
