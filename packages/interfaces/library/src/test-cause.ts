// The cause of a test's failed workload. What the test has done so far is repeated as a scenario, at the same moments.

import type { CheckOutcome } from '@netreel/lab';
import { NEVER } from '@netreel/sim';
import { CAUSE_BUDGET_MS, causeChoiceOf, proveCauses } from '@netreel/trials';
import { type ExplainedCheck, causeLines } from '@netreel/views';
import type { Scenario, Step, StepResult } from '@netreel/world';
import { nearestPlaces } from './recording.js';

/**
 * Without a scenario there is none. No error here replaces the failure of the test, which `again` runs.
 * @internal
 */
export function causeInTest(
  scenario: Scenario | undefined,
  results: readonly StepResult[],
  check: CheckOutcome,
  again: string,
): ExplainedCheck & { readonly lines: readonly string[] } {
  try {
    const choice = causeChoiceOf();
    if (scenario === undefined || choice === 'never') return { lines: [] };
    const budget = choice === 'auto' ? { cpuMs: CAUSE_BUDGET_MS, runWallMs: 0 } : undefined;
    const timed = { ...scenario, thinkTimeNs: 0, steps: timedSteps(scenario, results) };
    const { explained, isCutShort } = proveCauses({ scenario: timed, home: nearestPlaces().home }, [check], budget);
    const rest = isCutShort
      ? [`to find the cause: NETREEL_CAUSE=always NETREEL_SEED=${scenario.lab.seed} ${again}`]
      : [];
    return { ...explained[0], lines: [...causeLines(explained[0] ?? {}), ...rest] };
  } catch (error) {
    return { lines: [`the search for the cause broke off: ${(error as Error).message}`] };
  }
}

/** A test judges its commands itself, so each is expected to end as it did. */
function timedSteps({ steps }: Scenario, results: readonly StepResult[]): Step[] {
  const taken = results.filter(({ step }) => step.kind !== 'wait').sort((a, b) => a.startedAt - b.startedAt);
  return taken.map(({ index, startedAt: at, endedAt, exit }): Step => {
    const step = steps[index]!;
    if (step.kind !== 'command' || step.workload !== undefined) return { ...step, at };
    return { ...step, at, background: true, ...(endedAt < NEVER && exit >= 0 && { expect: { exit } }) };
  });
}
