// Draws variations and no fault, since a stopped server has no races.

import { type Mix, drawVariations, pick } from '@netreel/schedules';
import { RandomStream } from '@netreel/sim';
import type { Strategy } from './strategy.js';

/** The first turns take these in order. */
export const OPENING_MIXES: readonly Mix[] = ['all', 'load', 'stalls'];
const LATER_MIXES: readonly Mix[] = ['load', 'load', 'stalls', 'stalls', 'stalls', 'half'];

export const calm = (): Strategy => ({
  planner:
    ({ budget }) =>
    ({ seed, number = Infinity }) => {
      const mix = OPENING_MIXES[number] ?? pick(new RandomStream(seed, 'explore/mix'), LATER_MIXES);
      const plan = drawVariations(budget, seed, mix);
      return plan.length > 0 ? plan : drawVariations(budget, seed, 'all');
    },
});
