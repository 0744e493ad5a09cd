// The part of a search that has `interleaving: fine`, and so sees the orders of threads that the default hides.

import type { SimTime } from '@netreel/sim';
import type { Budget, Trial } from '@netreel/world';
import type { ScheduleRunner } from './schedule-runner.js';
import { Series } from './series.js';

/** Every third generation is fine, from the second on, and a quarter of the usual size: one run in nine. */
export const isFineGeneration = (generation: number): boolean => generation % 3 === 1;
export const FINE_GENERATION_PART = 4;

/**
 * The set-up of such runs takes another time, so their faults move with its end. `setupEnd` is that of `trial`.
 * Undefined if the search's time is over.
 */
export async function fineSeries(runner: ScheduleRunner, trial: Trial, setupEnd: SimTime, budget: Budget):
  Promise<Series | undefined> {
  const fine = await runner.verdictOf({ ...trial, interleaving: 'fine' }, { inventory: true });
  if (fine === undefined) return undefined;
  const { between: [from, to], application } = budget;
  const laterNs = Math.max((fine.span?.from ?? setupEnd) - setupEnd, -from);
  const moved: Budget = { ...budget, between: [from + laterNs, to + laterNs],
    ...(application && { application: { ...application, healedAt: application.healedAt + laterNs } }) };
  return new Series(runner.written, moved, fine, 'fine');
}
