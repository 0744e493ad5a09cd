// The steps before a scenario's own: they form its swarm, and deploy its project or stack.

import { DEFAULT_ENGINE, type LabImages, engineOfApi } from '@netreel/sim';
import { type Deployed, deploy } from '../compose/deploy.js';
import { labOf } from '../lab/lab.js';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import { deployStack } from '../swarm/deploy-stack.js';
import { votersOf, swarmSteps } from '../swarm/form.js';
import { swarmShape } from '../swarm/shape.js';

/** A new lab has an engine. A stack implies a swarm, and a swarm implies that there is no coordinator. */
export function withImpliedKeys(given: ScenarioShape): ScenarioShape {
  const shape = { ...given, engine: given.engine ?? (given.api ? engineOfApi(given.api) : DEFAULT_ENGINE) };
  if ((shape.swarm ?? shape.stack) === undefined) return shape;
  return { ...(shape.stack && { swarm: swarmShape.parse({}) }), ...shape, coordinator: shape.coordinator ?? false };
}

export function setUpOf(
  source: ScenarioSource,
  shape: ScenarioShape,
  images: LabImages | undefined,
): Partial<Deployed> {
  const { swarm, stack, hosts } = shape;
  if (swarm === undefined) return deploy(source, shape, images) ?? {};
  const managers = votersOf(source, swarm, Object.keys(hosts));
  const forming = swarmSteps(labOf(source, shape), managers, swarm.labels, source.lineOf(['swarm']));
  const deployed =
    stack === undefined ? deploy(source, shape, images) : deployStack(source, shape, managers[0]!, images);
  const steps = [...forming, ...(deployed?.steps ?? [])];
  return { ...deployed, steps, ...(deployed && { deployment: { ...deployed.deployment, stepCount: steps.length } }) };
}
