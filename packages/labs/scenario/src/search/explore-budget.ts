// The key `explore` of a scenario as the budget of a search.

import { type Budget, DRIVERS, OPERATION_KINDS, type WrittenStep, clusterOf, kindsFor } from '@netreel/schedules';
import { RandomStream, SECOND, hasRealImages } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import { checked } from '../source/checked.js';
import { withDraws } from '../source/draw.js';
import { type ExploreShape, PATTERNS, exploreShape } from './explore-shape.js';
import { FAULT_PATTERNS, FAULT_TRAITS } from '../faults/kinds.js';
import type { KnownNodes } from '../faults/row.js';
import { SITE_PATTERNS, knownUnderlay } from '../faults/sites.js';
import type { ScenarioSource } from '../source/position.js';
import { StepReader } from '../steps/read-step.js';
import { checkHost, knownOf, scenarioOf } from '../read.js';
import { scheduleStepOf } from '../steps/schedule-step.js';
import { scenarioShape } from '../shape.js';

/** The key `explore` as the file states it. */
export function exploreOf(source: ScenarioSource): ExploreShape {
  return checked(source, [], scenarioShape, source.value).explore ?? exploreShape.parse({});
}

/** What a search may do to a cluster. `between`: when faults begin, where the scenario does not say. */
export function readBudget(source: ScenarioSource, between: Budget['between']): Budget {
  const shape = checked(source, [], scenarioShape, source.value);
  const hosts = Object.keys(shape.hosts);
  const explore = exploreOf(source);
  explore.hosts?.forEach((name, place) => checkHost(source, ['explore', 'hosts', place], name, hosts));
  const { lab, steps: own } = scenarioOf(source);
  const underlay = knownUnderlay(lab);
  const sites = underlay.sites.filter(
    (site) => site.hosts.length > 0 && site.hosts.every((host) => explore.hosts?.includes(host) ?? true),
  );
  const possible = SITE_PATTERNS.filter(({ needsSite }) => sites.some(({ hasNat }) => hasNat || needsSite === 'site'));
  const lacking = SITE_PATTERNS.find((kind) => explore.kinds?.includes(kind.name) && !possible.includes(kind));
  if (lacking !== undefined) {
    throw source.error(['explore', 'kinds'], `${lacking.name}: needs a ${lacking.needsSite!} with hosts to disturb`);
  }
  const victims = (explore.hosts ?? hosts).length;
  const crowded = FAULT_PATTERNS.filter(({ needsVictims = 0 }) => needsVictims > victims);
  const refused = crowded.find(({ name }) => explore.kinds?.includes(name));
  if (refused !== undefined) {
    throw source.error(['explore', 'kinds'], `${refused.name}: needs ${refused.needsVictims!} hosts to disturb`);
  }
  const usual = [
    ...FAULT_PATTERNS.filter((kind) => !crowded.includes(kind)),
    ...(sites.some(({ isGuarded }) => isGuarded) ? possible : []),
  ];
  const kinds = explore.kinds?.map((name) => PATTERNS.find((pattern) => pattern.name === name)!) ?? usual;
  if (kinds.length > 0 && kinds.every((kind) => 'draw' in kind) && kindsFor(kinds, hosts.length).length === 0) {
    const names = kinds.map(({ name }) => name).join(', ');
    throw source.error(['explore', 'kinds'], `${names}: needs two hosts, and this scenario has one`);
  }
  const withValues = (step: WrittenStep, stream: RandomStream): WrittenStep =>
    withDraws(step, stream, hosts) as WrittenStep;
  const steps = explore.steps as readonly WrittenStep[];
  steps.forEach((step, place) =>
    checkOwnStep(source, place, withValues(step, new RandomStream(1, '')), {
      ...knownOf(hosts, shape.outside),
      underlay,
      groups: own.flatMap((step) => (step.kind === 'command' && step.workload?.group) || []),
    }),
  );
  const cluster = clusterOf(hosts, shape.steps as readonly WrittenStep[]);
  const drivers =
    explore.drivers
    ?? DRIVERS.filter((each) => each === 'bridge' || cluster.networks.some(({ driver }) => driver === each));
  const addresses = Object.fromEntries(lab.nodes.map((node) => [node.name, formatIpv4(node.address)]));
  return {
    count: explore.faults,
    between: explore.between ?? between,
    lastingNs: explore.lasting ?? [SECOND, 20 * SECOND],
    hosts: explore.hosts ?? hosts,
    kinds,
    operations: explore.operations ?? OPERATION_KINDS,
    cluster,
    drivers,
    addresses,
    sites,
    steps,
    drawStep: (step, at, stream) => scheduleStepOf(withValues(step, stream), hosts, at),
    faultKinds: FAULT_TRAITS,
    hasRealImages: hasRealImages(lab.images),
  };
}

function checkOwnStep(source: ScenarioSource, place: number, { undo, ...step }: WrittenStep, known: KnownNodes): void {
  const path = ['explore', 'steps', place];
  const reader = new StepReader(source, known);
  reader.readMeanwhile(path, { ...step, at: '1s' });
  if (undo === undefined) return;
  const host = known.hosts.find((each) => each in step);
  if (host === undefined || typeof undo !== 'string') {
    throw source.error([...path, 'undo'], 'undo is a command line, and belongs to a command on a host');
  }
  reader.read([...path, 'undo'], { [host]: undo });
}
