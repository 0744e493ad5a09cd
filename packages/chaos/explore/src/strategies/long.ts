// Tries each kind of fault once on each target, alone and as long as a fault may last.

import { sweepPlan } from '@netreel/schedules';
import type { Strategy } from './strategy.js';

export const long = (): Strategy => ({
  planner:
    ({ budget }) =>
    ({ seed, number }) =>
      number === undefined ? undefined : sweepPlan(budget, number, seed),
});
