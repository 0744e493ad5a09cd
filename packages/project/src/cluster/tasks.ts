// The swarm's view of a drill's services, and how long it takes over their tasks.

import type { Observation, SwarmService } from '@netreel/explore';
import { SECOND } from '@netreel/sim';
import { type Subject, isOfService } from '../drill/subject.js';

/** Three heartbeats, and their jitter. */
export const NODE_DOWN_NS = 17 * SECOND;
/** A task leaves the load balancers this long before its stop signal. */
export const GOSSIP_DELAY_NS = 2 * SECOND;

export const serviceIn = ({ swarm }: Observation, name: string | undefined): SwarmService | undefined =>
  swarm?.services.find((each) => each.name === name);

/** Undefined unless the row is a service of a swarm, or one of its replicas. */
export const swarmServiceOf = ({ target, control }: Subject): SwarmService | undefined =>
  (isOfService(target) ? serviceIn(control.seen, target.containers[0]!.service) : undefined);

/** A new task counts as running after its first health check that passes. In whole seconds. */
export function readinessNs({ control, plan }: Subject, { name }: SwarmService): number {
  const { health } = control.seen.containers.find((each) => each.service === name && each.health) ?? {};
  return Math.ceil(((plan.startTimesNs.get(name) ?? 0) + (health?.intervalNs ?? 0)) / SECOND) * SECOND;
}

export const replacementNs = (subject: Subject, service: SwarmService): number =>
  service.restart.delayNs + readinessNs(subject, service);

/** The user has configured this time, so it does not count against the limit of a recovery. */
export function longestReplacementNs(subject: Subject): number {
  const { control: { seen, wanted }, plan } = subject;
  const services = plan.full === undefined ? [] : seen.swarm?.services.filter(({ name }) => wanted.has(name)) ?? [];
  return Math.max(0, ...services.map((service) => replacementNs(subject, service)));
}

/** The hosts of the managers. */
export const votersOf = ({ swarm }: Observation): string[] =>
  (swarm?.nodes ?? []).filter(({ role }) => role === 'manager').map(({ host }) => host);
