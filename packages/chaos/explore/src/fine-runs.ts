// The part of a search that has `interleaving: fine`, and so sees the orders of threads that the default hides.

import { type Budget, laterBudget } from '@netreel/schedules';
import type { FaultSpan, TrialResult } from '@netreel/trials';
import type { SearchedScenario } from './searched-scenario.js';
import { Series } from './series.js';

/** Every third generation is fine, from the second on, and a quarter of the usual size: one run in nine. */
export const isFineGeneration = (generation: number): boolean => generation % 3 === 1;
export const FINE_GENERATION_PART = 4;

/**
 * The set-up of such runs takes another time, so their faults move with its end. `fine` is their verdict without
 * faults. Undefined if it fails before the wait in which the faults belong.
 */
export function fineSeries(
  written: SearchedScenario,
  fine: TrialResult,
  coarse: FaultSpan,
  budget: Budget,
): Series | undefined {
  const span = fine.span!;
  const isCutShort = span.to <= span.from || waitNsOf(span) < waitNsOf(coarse);
  if (fine.failures.length > 0 && isCutShort) return undefined;
  return new Series(written, laterBudget(budget, Math.max(span.from - coarse.from, -budget.between[0])), fine, 'fine');
}

const waitNsOf = ({ wait: [from, to] = [0, 0] }: FaultSpan): number => to - from;
