// A time that is drawn anew for each event: between two arrivals, of a service, of thinking, or of a sync.

import { exponential, naturalLog, squareRoot } from './elementary.js';
import type { RandomStream } from './random.js';
import { HOUR } from './time.js';

/** A number is a fixed time in nanoseconds. */
export type TimeDistribution =
  | number
  | { readonly kind: 'exponential'; readonly meanNs: number }
  | { readonly kind: 'uniform'; readonly minNs: number; readonly maxNs: number }
  /** `sigma` is the standard deviation of the logarithm. */
  | { readonly kind: 'log-normal'; readonly medianNs: number; readonly sigma: number }
  | { readonly kind: 'samples'; readonly samplesNs: readonly number[] };

/** A long tail ends here, so that sums of times stay exact. */
const DRAWN_NS_MAX = 1000 * HOUR;

/** The number of words that a draw takes is the same for all parameters, so a sweep of them only scales the times. */
export function drawNs(distribution: TimeDistribution, draws: RandomStream): number {
  if (typeof distribution === 'number') return distribution;
  return Math.min(Math.max(1, Math.round(drawUnrounded(distribution, draws))), DRAWN_NS_MAX);
}

function drawUnrounded(distribution: Exclude<TimeDistribution, number>, draws: RandomStream): number {
  switch (distribution.kind) {
    case 'exponential':
      return -distribution.meanNs * naturalLog(1 - drawFraction(draws));
    case 'uniform':
      return distribution.minNs + (distribution.maxNs - distribution.minNs) * drawFraction(draws);
    case 'log-normal':
      return distribution.medianNs * exponential(distribution.sigma * drawNormal(draws));
    case 'samples':
      return distribution.samplesNs[Math.floor(distribution.samplesNs.length * drawFraction(draws))]!;
  }
}

/** Between 0 and 1, and never 0, 0.5 or 1. */
const drawFraction = (draws: RandomStream): number => (draws.word() + 0.5) / 0x1_0000_0000;

/** Marsaglia's polar method. */
function drawNormal(draws: RandomStream): number {
  for (;;) {
    const [x, y] = [2 * drawFraction(draws) - 1, 2 * drawFraction(draws) - 1];
    const square = x * x + y * y;
    if (square < 1) return x * squareRoot((-2 * naturalLog(square)) / square);
  }
}

export function meanNsOf(distribution: TimeDistribution): number {
  if (typeof distribution === 'number') return distribution;
  switch (distribution.kind) {
    case 'exponential':
      return distribution.meanNs;
    case 'uniform':
      return Math.round((distribution.minNs + distribution.maxNs) / 2);
    case 'log-normal':
      return Math.round(distribution.medianNs * exponential((distribution.sigma * distribution.sigma) / 2));
    case 'samples':
      return Math.round(distribution.samplesNs.reduce((sum, ns) => sum + ns) / distribution.samplesNs.length);
  }
}
