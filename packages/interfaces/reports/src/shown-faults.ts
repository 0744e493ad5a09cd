// The faults of a run as its page and its plots show them.

import type { FaultSpan } from '@netreel/console';
import { describeFaults } from '@netreel/host';
import { endOfEffect } from '@netreel/lab';
import { NEVER, type SimTime } from '@netreel/sim';
import { type ExplainedCheck, faultIdOf, isNeededFault } from '@netreel/views';
import type { StepResult } from '@netreel/world';

export interface ShownFault {
  readonly text: string;
  readonly title: string;
  readonly from: SimTime;
  /** `NEVER` for one that outlasts the run. */
  readonly until: SimTime;
  /** A failed check is proved to need it. */
  readonly isNeeded?: true;
}

/** `recorded` are the history's rows. Only they know when a fault with a count has had its last strike. */
export function shownFaults(
  results: readonly StepResult[],
  recorded: readonly FaultSpan[] = [],
  checks: readonly ExplainedCheck[] = [],
): ShownFault[] {
  return results.flatMap((result) => {
    const { step, startedAt: from } = result;
    if (step.kind !== 'fault' || step.rules.length === 0) return [];
    const id = faultIdOf(step.rules[0]!.id);
    const isOwn = ({ name, until }: FaultSpan): boolean => name === id && (until ?? NEVER) >= from;
    const until = Math.min(endOfEffect(result, results), recorded.find(isOwn)?.until ?? NEVER);
    return {
      text: describeFaults(step.rules),
      title: String(step.title),
      from,
      until,
      ...(isNeededFault(checks, id, from) && { isNeeded: true }),
    };
  });
}
