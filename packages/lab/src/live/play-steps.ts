// Runs a scenario's steps in a live lab as fast as possible, before its clock starts to follow the wall clock.

import { NEVER } from '@netreel/sim';
import { STEP_CALLS_FROM, type Scenario, ScenarioOperator } from '@netreel/world';
import type { PlayedSteps } from '../state-files.js';
import type { FaultRegistry } from './fault-registry.js';
import type { LiveLab } from './lab.js';

/** Background commands and later `meanwhile` steps go on afterwards. */
export async function playSteps(lab: LiveLab, scenario: Scenario, faults: FaultRegistry):
  Promise<PlayedSteps | undefined> {
  if (scenario.steps.length + (scenario.meanwhile?.length ?? 0) === 0) return undefined;
  const failures: string[] = [];
  const script = new ScenarioOperator(scenario, STEP_CALLS_FROM);
  script.onResult = (result) => {
    faults.noteStep(result);
    const { step, complaints } = result;
    if (complaints.length > 0) failures.push(`line ${step.line}: ${complaints[0]}`);
  };
  lab.addOperator(script);
  while (!script.done() && await lab.step(NEVER));
  return { count: scenario.steps.length, failures };
}
