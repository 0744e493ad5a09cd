// How long the fault of a step was in force.

import { strikesOnce } from '@netreel/host';
import { NEVER, type SimTime } from '@netreel/sim';
import type { FaultStep, StepResult } from '@netreel/world';

/** When the fault of this step ended by itself or was lifted; NEVER if it did neither. */
export function endOfFault({ step, startedAt }: StepResult, results: readonly StepResult[]): SimTime {
  const { rules, forNs } = step as FaultStep;
  const lifted = results.find(
    (other) =>
      other.step.kind === 'lift'
      && other.startedAt >= startedAt
      && other.step.ids.some((id) => rules.some((rule) => rule.id === id || rule.id.startsWith(`${id}/`))),
  );
  return Math.min(forNs === undefined ? NEVER : startedAt + forNs, lifted?.startedAt ?? NEVER);
}

/** When the fault of this step stopped acting. Its rule may stay in force after it has struck once. */
export function endOfEffect(result: StepResult, results: readonly StepResult[]): SimTime {
  const { rules, forNs } = result.step as FaultStep;
  if (forNs === undefined && rules.every(strikesOnce)) return result.startedAt;
  const spentAt = (id: string): SimTime => results.find((each) => each.spentAt?.[id])?.spentAt![id] ?? NEVER;
  return Math.min(endOfFault(result, results), Math.max(...rules.map(({ id }) => spentAt(id))));
}
