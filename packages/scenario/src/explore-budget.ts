// The key `explore` of a scenario as the budget of a search.

import { RandomStream } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import { type Budget, DRIVERS, type WrittenStep, clusterOf, kindsFor } from '@netreel/world';
import { checked } from './checked.js';
import { withDraws } from './draw.js';
import { exploreShape } from './explore-shape.js';
import { FAULT_PATTERNS } from './fault-kinds.js';
import type { ScenarioSource } from './position.js';
import { StepReader } from './read-step.js';
import { checkHost, knownOf, scenarioOf } from './read.js';
import { scenarioShape } from './shape.js';

/** What a search may do to a scenario. `between`: when faults begin, where the scenario does not say. */
export function readBudget(source: ScenarioSource, between: Budget['between']): Budget {
  const shape = checked(source, [], scenarioShape, source.value);
  const hosts = Object.keys(shape.hosts);
  const explore = shape.explore ?? exploreShape.parse({});
  explore.hosts?.forEach((name, place) => checkHost(source, ['explore', 'hosts', place], name, hosts));
  const kinds = explore.kinds.map((name) => FAULT_PATTERNS.find((pattern) => pattern.name === name)!);
  if (kinds.length > 0 && kindsFor(kinds, hosts.length).length === 0) {
    throw source.error(['explore', 'kinds'], `${explore.kinds.join(', ')}: needs two hosts, and this scenario has one`);
  }
  const reader = new StepReader(source, knownOf(hosts));
  const drawStep = (step: WrittenStep, stream: RandomStream): WrittenStep =>
    withDraws(step, stream, hosts) as WrittenStep;
  const steps = explore.steps as readonly WrittenStep[];
  steps.forEach((step, place) => reader.read(['explore', 'steps', place], drawStep(step, new RandomStream(1, ''))));
  const cluster = clusterOf(hosts, shape.steps as readonly WrittenStep[]);
  const drivers = explore.drivers
    ?? DRIVERS.filter((each) => each === 'bridge' || cluster.networks.some(({ driver }) => driver === each));
  const addresses = Object.fromEntries(scenarioOf(source).lab.nodes
    .map((node) => [node.name, formatIpv4(node.address)]));
  return { count: explore.faults, between: explore.between ?? between, lastingNs: explore.lasting,
    hosts: explore.hosts ?? hosts, kinds, operations: explore.operations,
    cluster, drivers, addresses, steps, drawStep };
}
