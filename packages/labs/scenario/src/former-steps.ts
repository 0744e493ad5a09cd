// Keeps the meaning of steps that earlier releases wrote and that Docker's behaviour would now fail.

import type { Step } from '@netreel/world';
import type { ScenarioShape } from './shape.js';

const PLAIN_SWARM_INIT = /^docker swarm init(?=\s|$)(?!.*--(advertise-addr|force-new-cluster))[^\n;&|]*$/;
/** The longest think time that `export --scenario` writes. */
const EXPORTED_THINK_TIME_NS = 1000;

/**
 * Before 0.6.0, `docker swarm init` advertised eth0 on a host with several interfaces, and `clone`, `record` and
 * `export` relied on that. Only a step that expects success changes, so a file that tests Docker's refusal gets it.
 */
export function withFormerMeaning(shape: ScenarioShape, step: Step): Step {
  if (step.kind !== 'command' || (step.expect?.exit ?? 0) !== 0 || !PLAIN_SWARM_INIT.test(step.command)) return step;
  if (Object.keys(shape.hosts[step.host]?.interfaces ?? {}).length === 0 || !mayBeFormer(shape, step)) return step;
  return { ...step, command: step.command.replace('init', 'init --advertise-addr eth0') };
}

/**
 * No release's clone has `defaults`, and those of 0.6.0 and later have the key `clone`. An export copies `defaults`
 * from its lab, and is known by its timed steps without pauses.
 */
function mayBeFormer({ defaults, clone, 'think-time': thinkTimeNs }: ScenarioShape, { at }: Step): boolean {
  const isExported = at !== undefined && thinkTimeNs <= EXPORTED_THINK_TIME_NS;
  return clone === undefined && (defaults === undefined || isExported);
}
