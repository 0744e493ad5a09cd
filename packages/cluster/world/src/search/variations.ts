// Variations are what a correct program must bear at any time: stalled threads, syncs that take time, more load and
// more maintenance. A schedule has a random subset of them beside its faults (swarm testing).

import { MICROSECOND, MILLISECOND, RandomStream, type SimTime, writeDuration } from '@netreel/sim';
import type { Variations, VariedWorkload } from './application.js';
import { between, inGrains, pick, someOf } from './choice.js';
import { type WrittenStep, pinned } from './happening.js';
import type { WrittenFault } from './kinds.js';
import type { Budget, Plan } from './plan.js';

type VariationName = keyof Variations;

const LONGEST_STALLS = ['10ms', '50ms', '200ms'];
const SYNC_TIMES = ['1ms', '4ms', '15ms'];
/**
 * A burst is meant to last for one of these shares of the time that is left. Clients conflict when they are dense,
 * while maintenance needs time to meet many stalls.
 */
const BURST_SHARES = { surges: [1 / 64, 1 / 64, 1 / 16, 1], maintenance: [1 / 8, 1, 1] };

/** The variation that a drawn step is, if it is one. */
export const variationOf = (step: WrittenStep): VariationName | undefined =>
  step['variation'] as VariationName | undefined;

/** Each variation is on with the chance `ofFour` in four. */
export function drawVariations({ application, between: [from, to] }: Budget, seed: number, ofFour: number): Plan {
  if (application?.variations === undefined) return [];
  const { variations, healedAt } = application;
  const stream = new RandomStream(seed, 'explore/variations');
  const some = <T>(all: readonly T[]): readonly T[] => (stream.chance(ofFour, 4) ? someOf(stream, all) : []);
  const [stalled, slowed] = [some(variations.stalls), some(variations['slow-syncs'])];
  // Bursts of load and of maintenance begin together, since their races need both.
  const burstAt = inGrains(stream, [from, from + (to - from) / 4]);
  const burstNs = (of: keyof typeof BURST_SHARES): number => (healedAt - burstAt) * pick(stream, BURST_SHARES[of]);
  const action = (variation: VariationName, at: SimTime, fault: WrittenFault): Plan[number] => ({
    at,
    seed,
    step: pinned({ fault: { ...fault, for: writeDuration(healedAt - at) }, variation }, at),
  });
  return [
    ...(stalled.length > 0 ? [action('stalls', from, { stall: stalled, by: pick(stream, LONGEST_STALLS) })] : []),
    ...(slowed.length > 0
      ? [action('slow-syncs', from, { disk: 'slow', container: slowed, by: pick(stream, SYNC_TIMES) })]
      : []),
    ...some(variations.surges).map((each) => action('surges', burstAt, drawSurge(stream, each, burstNs('surges')))),
    ...some(variations.maintenance).map(({ name, maintenance: operations }) =>
      action('maintenance', burstAt, {
        maintain: name,
        operations,
        every: pauseOf(burstNs('maintenance') / operations),
      }),
    ),
  ];
}

function drawSurge(stream: RandomStream, most: VariedWorkload, burstNs: number): WrittenFault {
  const clients = between(stream, [most.clients / 2, most.clients]);
  const operations = Math.ceil(most.operations / pick(stream, [1, 2]));
  return {
    surge: most.name,
    clients,
    operations,
    every: pauseOf((burstNs * clients) / operations),
    ...(most.keys && { keys: between(stream, most.keys) }),
  };
}

/** Rounded, so that a finding is easy to read. */
function pauseOf(ns: number): string {
  const grainNs = ns < MILLISECOND ? 100 * MICROSECOND : MILLISECOND;
  return writeDuration(Math.ceil(ns / grainNs) * grainNs);
}
