// Draws faults and operations at random, with a few variations beside them.

import { type Budget, type Plan, drawPlan, drawVariations } from '@netreel/schedules';
import type { Strategy } from './strategy.js';

export const randomPlan = (budget: Budget, seed: number): Plan => [
  ...drawVariations(budget, seed, 'few'),
  ...drawPlan(budget, seed),
];

export const random = (): Strategy => ({
  planner:
    ({ budget }) =>
    ({ seed }) =>
      randomPlan(budget, seed),
});
