// The times of a budget as a whole.

import type { SimTime } from '@netreel/sim';
import type { VariedWorkload } from './application.js';
import { OPERATIONS } from './operations.js';
import type { Budget } from './plan.js';

/** When the faults and operations of an application are over, even if a container takes `graceNs` to stop. */
export function overAtOf({ kinds, operations, between, application }: Budget, graceNs: number): SimTime {
  const { healedAt } = application!;
  const starts = { start: between[1], end: healedAt };
  const all = [...kinds, ...operations.map((kind) => OPERATIONS[kind])];
  return Math.max(healedAt, ...all.flatMap(({ graceFrom }) => (graceFrom ? starts[graceFrom] + graceNs : [])));
}

/** The budget of a lab whose set-up takes `ns` longer. */
export function laterBudget(budget: Budget, ns: number): Budget {
  const later = (at: SimTime): SimTime => Math.max(at + ns, 0);
  const moved = (workloads: readonly VariedWorkload[]): VariedWorkload[] =>
    workloads.map((each) => ({ ...each, work: [later(each.work[0]), later(each.work[1])] }));
  const between = [later(budget.between[0]), later(budget.between[1])] as const;
  if (budget.application === undefined) return { ...budget, between };
  const { workAt, healedAt, workEndsAt, setUpEndsAt, variations } = budget.application;
  const application = {
    ...budget.application,
    workAt: later(workAt),
    healedAt: later(healedAt),
    ...(workEndsAt !== undefined && { workEndsAt: later(workEndsAt) }),
    ...(setUpEndsAt !== undefined && { setUpEndsAt: later(setUpEndsAt) }),
    ...(variations && {
      variations: {
        ...variations,
        surges: moved(variations.surges),
        maintenance: moved(variations.maintenance),
        subscribers: moved(variations.subscribers),
        shapes: moved(variations.shapes),
      },
    }),
  };
  return { ...budget, between, application };
}
