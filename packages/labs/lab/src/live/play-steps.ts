// Runs a scenario's steps in a live lab as fast as possible, before its clock starts to follow the wall clock.

import { EXIT, UserError } from '@netreel/errors';
import { swarmSteps } from '@netreel/scenario';
import { NEVER, isClusterHost } from '@netreel/sim';
import { STEP_CALLS_FROM, type Scenario, ScenarioOperator } from '@netreel/world';
import type { PlayedSteps } from '../state-files.js';
import type { FaultRegistry } from './fault-registry.js';
import type { LiveLab } from './lab.js';

/**
 * Background commands and later `meanwhile` steps go on afterwards. `formsSwarm`: the hosts join one first. `tell` gets
 * what the lab is doing.
 */
export async function playSteps(
  lab: LiveLab,
  scenario: Scenario,
  faults: FaultRegistry,
  formsSwarm: boolean,
  tell: (activity: string) => void,
): Promise<PlayedSteps | undefined> {
  const hasSteps = scenario.steps.length + (scenario.meanwhile?.length ?? 0) > 0;
  if (!hasSteps && !formsSwarm) return lab.resume?.(faults).then(() => undefined);
  const script = scriptOf(scenario, formsSwarm);
  const joiningCount = script.scenario.steps.length - scenario.steps.length;
  const failures: string[] = [];
  let refusal: string | undefined;
  let ended = 0;
  script.onResult = (result) => {
    faults.noteStep(result);
    if (result.index < script.scenario.steps.length) ended++;
    const { step, complaints } = result;
    if (complaints.length === 0) return;
    if (result.index >= joiningCount || step.kind !== 'command') failures.push(`line ${step.line}: ${complaints[0]}`);
    else refusal ??= `${step.host} could not join the swarm: ${result.stderr.trim()}`;
  };
  lab.addOperator(script);
  await lab.resume?.(faults);
  while (!script.done() && refusal === undefined) {
    const done = ended - joiningCount;
    tell(done < 0 ? 'forms its swarm' : `runs its steps, ${done} of ${scenario.steps.length} done`);
    if (!(await lab.step(NEVER))) break;
  }
  if (refusal !== undefined) throw new UserError(EXIT.unreachable, refusal);
  return hasSteps ? { count: scenario.steps.length, failures } : undefined;
}

export function scriptOf(scenario: Scenario, formsSwarm: boolean): ScenarioOperator {
  const manager = scenario.lab.nodes.find(isClusterHost)!.name;
  const joining = formsSwarm && !scenario.formsSwarm ? swarmSteps(scenario.lab, [manager]) : [];
  return new ScenarioOperator({ ...scenario, steps: [...joining, ...scenario.steps] }, STEP_CALLS_FROM);
}
