// Rules for what a swarm's rolling update loses.

import type { Observation, SwarmService } from '@netreel/explore';
import { MILLISECOND } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import { dataOf } from '../cluster/outcome.js';
import { GOSSIP_DELAY_NS, serviceIn, swarmServiceOf } from '../cluster/tasks.js';
import { fidelityOf, stopsAsItsProgram } from '../cluster/update.js';
import { hasClients } from '../drill/conversations.js';
import { requestsOf, totalOf } from '../drill/requests.js';
import { roughly } from '../drill/table.js';
import type { Match, Rule, RunFacts } from './finding.js';

/** Events that are closer than this belong to one request. */
const MARGIN_NS = 100 * MILLISECOND;

/** A rule for the updates to such a release in which requests failed. */
function onLoss(release: 'good' | 'broken', match: (facts: RunFacts, service: SwarmService, loss: string) => Match[]):
  Rule {
  return (facts) => {
    const { errors, hangs, outageNs } = totalOf(facts.cell.requests);
    if (facts.variant.release !== release || errors + hangs === 0) return [];
    return match(facts, swarmServiceOf(facts)!, `requests failed for ${roughly(outageNs)}`);
  };
}

/** Two tasks must not have one volume open, and cannot have one port of a host. A stand-in hides its files. */
function canStartFirst(facts: RunFacts, service: SwarmService): boolean {
  const { control, target } = facts;
  const isWriting = control.seen.writes.some(({ container, syncs }) =>
    syncs > 0 && target.containers.some(({ name }) => name === container));
  return fidelityOf(facts) !== 'stand-in' && !isWriting && dataOf(service, control.seen).length === 0
    && service.placement.perNodeMax === 0 && service.ports.every(({ mode }) => mode === 'ingress');
}

const stopsAllFirst = ({ target }: RunFacts, { update: { order, parallelism } }: SwarmService): boolean =>
  order === 'stop-first' && (parallelism === 0 || parallelism >= target.containers.length);

const updateConfig = (config: Readonly<Record<string, string | number>>): Pick<Match, 'key' | 'override'> =>
  ({ key: 'deploy', override: { service: { deploy: { update_config: config } } } });

export const stuckUpdate: Rule = (facts) => {
  const service = facts.variant.release && serviceIn(facts.seen, swarmServiceOf(facts)!.name);
  if (service?.update.order !== 'start-first' || service.pendingReason === '') return [];
  return [{ service: service.name, title: `an update of ${service.name} never ends: no node has room for one more task`,
    evidence: [`the new task stays pending: ${service.pendingReason}`],
    remedy: 'give its update_config `order: stop-first`, or keep a node free',
    ...updateConfig({ order: 'stop-first' }) }];
};

export const updateGap = onLoss('good', (facts, service, loss) => {
  const isSingle = facts.target.containers.length === 1;
  if (!stopsAllFirst(facts, service) || (isSingle && !canStartFirst(facts, service))) return [];
  return [{ service: service.name, title: `${service.name} is down during every update`,
    evidence: [`${isSingle ? 'its only task stops' : 'all its tasks stop'} before a new one starts`, loss],
    remedy: `give its update_config \`${isSingle ? 'order: start-first' : 'parallelism: 1'}\``,
    ...updateConfig(isSingle ? { order: 'start-first' } : { parallelism: 1 }) }];
});

export const trafficBeforeReady = onLoss('good', (facts, service, loss) => {
  const { seen, cell, target } = facts;
  const early = seen.refusals.filter((each) => each.service === service.name && each.startedAt > cell.faultAt);
  // While no other task runs, these requests would fail anyway.
  if (early.length === 0 || stopsAllFirst(facts, service) || fidelityOf(facts) === 'stand-in') return [];
  const { port, at, startedAt } = early.at(-1)!;
  return [{ service: service.name, key: 'healthcheck', title: `${service.name} gets traffic before it is ready`,
    evidence: [`a new task refused a connection to port ${port}, ${roughly(at - startedAt)} after its start`, loss],
    remedy: target.containers[0]!.health === undefined
      ? `give it a healthcheck that asks port ${port}: a swarm sends a task nothing until that has passed`
      : `let its healthcheck ask port ${port}; it passes before the task listens` }];
});

export const stoppedTasksAsked = onLoss('good', (facts, service, loss) => {
  const { seen, target, control } = facts;
  const server = service.name;
  const direct = control.seen.flows.filter((flow) => flow.server === server && !flow.isVirtual)
    .map(({ client }) => client).filter((client) => client !== server);
  return stopsAllFirst(facts, service) ? [] : seen.stops.flatMap(({ container, signalledAt }) => {
    const addresses = target.containers.find(({ name }) => name === container)?.addresses ?? [];
    const late = seen.flows.filter(({ client, address, attempts }) =>
      direct.includes(client) && addresses.includes(address) && attempts.some((at) => at > signalledAt));
    return late.map(({ client, address, attempts }) => ({
      service: client, peer: server,
      title: `${client} sends requests to tasks of ${server} that have stopped`,
      evidence: [`it connects to the task at ${formatIpv4(address)} itself, and still did `
        + `${roughly(attempts.at(-1)! - signalledAt)} after that one's stop signal`, loss],
      remedy: `let ${client} use the virtual address of ${server}, as with Traefik's label \`lbswarm\`, `
        + 'or renew its list of tasks every second',
    }));
  });
});

export const noRollback = onLoss('broken', (facts, service, loss) => {
  const { name, update: { failureAction } } = service;
  if (failureAction === 'rollback' || service.update.order === 'start-first') return [];
  if (failureAction === 'pause' && !stopsAllFirst(facts, service)) return [];
  return [{ service: name, title: `a broken release of ${name} keeps it down until somebody rolls back`,
    evidence: [`its old tasks were stopped, and its failure_action is ${failureAction}`, loss],
    remedy: 'give its update_config `failure_action: rollback`', ...updateConfig({ failure_action: 'rollback' }) }];
});

/** The failed requests that were in flight when a task of an update ended, and have no other cause. */
export function lostByTask(facts: RunFacts, stop: Observation['stops'][number]): number {
  const { seen, variant, target, control } = facts;
  const slowNs = variant.conditions?.slowNs ?? 0;
  const hasGap = stopsAllFirst(facts, swarmServiceOf(facts)!);
  // A proxy may pass a slow request on only when it is complete, and then finds no task.
  const isIndirect = hasGap && slowNs > 0 && hasClients(control.seen, target.name);
  if (isIndirect || !stopsAsItsProgram(facts) || stoppedTasksAsked(facts).length > 0) return 0;
  const until = hasGap ? stop.signalledAt - GOSSIP_DELAY_NS - MARGIN_NS : stop.endedAt;
  const wasRefused = (dueAt: number): boolean =>
    seen.refusals.some(({ at }) => [dueAt, dueAt + slowNs].some((each) => Math.abs(at - each) < MARGIN_NS));
  return seen.workloads
    .flatMap(({ load }) => (load ? requestsOf(load, stop.signalledAt - slowNs - load.timeoutNs) : []))
    .filter(({ dueAt, failure }) => failure !== undefined && dueAt < until && !wasRefused(dueAt)).length;
}
