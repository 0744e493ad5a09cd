// Turns a written distribution into the parameters by which it is drawn.

import { type TimeDistribution, naturalLog, squareRoot } from '@netreel/sim';
import type { Path } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';
import { readSamples } from './samples.js';
import type { WrittenDistribution } from './shape.js';

const KINDS = ['exponential', 'uniform', 'log-normal', 'samples'] as const;
/** The 99th percentile of the standard normal distribution. */
const NORMAL_P99 = 2.326_347_874;

export function readDistribution(
  source: ScenarioSource,
  path: Path,
  given: number | WrittenDistribution,
): TimeDistribution {
  if (typeof given === 'number') return given;
  if (KINDS.filter((kind) => given[kind] !== undefined).length !== 1) {
    throw source.error(path, `expected one of ${KINDS.join(', ')}, as in { exponential: 50ms }`);
  }
  const { exponential, uniform, samples, column, unit } = given;
  if (column !== undefined && typeof samples !== 'string') {
    throw source.error([...path, 'column'], 'column belongs to a file of samples');
  }
  if (samples !== undefined) return { kind: 'samples', samplesNs: readSamples(source, path, samples, given) };
  if (unit !== undefined) throw source.error([...path, 'unit'], 'unit belongs to samples');
  if (exponential !== undefined) return { kind: 'exponential', meanNs: exponential };
  if (uniform !== undefined) return { kind: 'uniform', minNs: uniform[0]!, maxNs: uniform[1]! };
  const logNormal = logNormalOf(given['log-normal']!);
  if (typeof logNormal === 'string') throw source.error([...path, 'log-normal'], logNormal);
  return logNormal;
}

/** A string says what is wrong. */
function logNormalOf(given: NonNullable<WrittenDistribution['log-normal']>): TimeDistribution | string {
  const { median, p99, mean, deviation } = given;
  if (median !== undefined && p99 !== undefined && (mean ?? deviation) === undefined) {
    if (p99 < median) return 'p99 is below the median';
    return { kind: 'log-normal', medianNs: median, sigma: naturalLog(p99 / median) / NORMAL_P99 };
  }
  if (mean === undefined || deviation === undefined || (median ?? p99) !== undefined) {
    return 'expected either median and p99, or mean and deviation';
  }
  const spread = 1 + (deviation / mean) * (deviation / mean);
  return { kind: 'log-normal', medianNs: Math.round(mean / squareRoot(spread)), sigma: squareRoot(naturalLog(spread)) };
}
