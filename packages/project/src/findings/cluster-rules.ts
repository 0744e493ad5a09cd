// Rules for a swarm's nodes, managers and virtual addresses.

import { MINUTE, type Quirk, quirks } from '@netreel/sim';
import { dataOf, hostsOfTasks, movesOf } from '../cluster/outcome.js';
import { votersOf, serviceIn } from '../cluster/tasks.js';
import { pairsOf } from '../drill/conversations.js';
import { totalOf } from '../drill/requests.js';
import { counted } from '../drill/words.js';
import { errorLinesOf } from './evidence.js';
import type { Match, Rule, RunFacts } from './finding.js';

/** IPVS forgets an established connection after this time without a packet. */
const VIRTUAL_IDLE_NS = 15 * MINUTE;

const constraintLines = (constraints: readonly string[], words = 'its constraints'): string[] =>
  (constraints.length === 0 ? [] : [`${words}: ${constraints.join(', ')}`]);

export const movedFromVolume: Rule = (facts) => movesOf(facts, facts.seen).filter(({ isLocal }) => isLocal)
  .map(({ service, from, to, folder }) => ({
    service, key: 'deploy',
    title: `${service} moves to another node, and comes up without its data`,
    evidence: [`its volume at ${folder} is local to ${from}; the new task runs on ${to}, with an empty one`,
      ...constraintLines(serviceIn(facts.seen, service)!.placement.constraints, 'both nodes meet its constraints')],
    remedy: 'use storage that all nodes share, or pin it to the node with its data by a placement constraint',
    override: { service: { deploy: { placement: { constraints: [`node.hostname == ${from}`] } } } },
  }));

export const lostQuorum: Rule = ({ seen, control, variant: { goneHost } }) => {
  const managers = votersOf(control.seen);
  if (goneHost === undefined || seen.swarm?.leader !== undefined || managers.length > 2) return [];
  return [{
    service: 'swarm',
    title: managers.length === 1 ? 'the swarm depends on its only manager'
      : 'two managers survive the loss of neither: a quorum needs both',
    evidence: [`without ${goneHost} there is no leader, so no task is replaced and no service can be changed`],
    remedy: 'have three managers: `docker node promote`',
  }];
};

export const nowhereToGo: Rule = ({ cell, seen, control, variant: { goneHost } }) =>
  cell.troubled.flatMap(({ service: name }) => {
    const service = serviceIn(seen, name);
    if (goneHost === undefined || service === undefined) return [];
    const { pendingReason, placement: { constraints }, replicas, wantedTasks } = service;
    if (pendingReason === '' && (replicas !== undefined || wantedTasks > 0)) return [];
    return [{
      service: name, key: 'deploy',
      title: `${name} has nowhere to go without ${goneHost}`,
      evidence: [pendingReason === '' ? 'no other node may run it' : `its task stays pending: ${pendingReason}`,
        ...constraintLines(constraints)],
      remedy: dataOf(service, control.seen).length === 0 ? 'let a second node meet its constraints'
        : 'its data is on that node too: replicate the service, or keep backups and accept this with --baseline',
    }];
  });

export const taskNotReplaced: Rule = ({ cell, seen, control }) => cell.troubled.flatMap(({ service: name }) => {
  const service = serviceIn(seen, name);
  if (service === undefined || service.wantedTasks >= control.wanted.get(name)!) return [];
  const { condition, attemptsMax } = service.restart;
  if (condition === 'any' && attemptsMax === 0) return [];
  const limit = attemptsMax === 0 ? '' : ` and max_attempts ${attemptsMax}`;
  return [{
    service: name, key: 'deploy',
    title: `the swarm gives up on the tasks of ${name}`,
    evidence: [`it wants ${service.wantedTasks} of ${control.wanted.get(name)!} tasks to run`,
      `its restart_policy has the condition ${condition}${limit}`],
    remedy: 'give its restart_policy `condition: any`, without max_attempts',
    // A later stack file cannot set a number back to 0.
    ...(attemptsMax === 0 && { override: { service: { deploy: { restart_policy: { condition: 'any' } } } } }),
  }];
});

export const replicasOnOneNode: Rule = ({ target, fault, cell, control }) => {
  const { errors, hangs } = totalOf(cell.requests);
  const { services = [], nodes = [] } = control.seen.swarm ?? {};
  if (target.kind !== 'node' || fault !== 'power-loss' || errors + hangs === 0 || nodes.length === 1) return [];
  return services.flatMap(({ name, placement: { constraints } }) => {
    const hosts = hostsOfTasks(control.seen, name);
    return hosts.length < 2 || hosts.some((host) => host !== target.name) ? [] : [{
      service: name, key: 'deploy',
      title: `all replicas of ${name} run on one node`,
      evidence: [`its ${hosts.length} tasks ended with ${target.name}; ${counted(errors + hangs, 'request')} failed`,
        ...constraintLines(constraints)],
      remedy: `let several nodes meet its constraints, and spread it with \`docker service update --force\``,
    }];
  });
};

export function forgottenConnections(facts: RunFacts): Match[] {
  const { target, timing, cell, control, seen } = facts;
  const { errors, hangs } = totalOf(cell.requests);
  const isLong = target.kind === 'cluster' && timing.isIdle && cell.lastingNs > VIRTUAL_IDLE_NS;
  if (!isLong || errors + hangs === 0) return [];
  const [from, until] = [cell.faultAt + MINUTE / 2, cell.faultAt + VIRTUAL_IDLE_NS];
  const idle = pairsOf(control.seen.connections.filter(({ isVirtual }) => isVirtual)).filter(({ client, server }) =>
    seen.flows.some((flow) => flow.client === client && flow.server === server
      && flow.exchanges.some((at) => at > until)
      && ![...flow.exchanges, ...flow.acks].some((at) => at > from && at < until)));
  return idle.map(({ client, server }) => ({
    service: server, key: 'deploy',
    title: `the virtual address of ${server} forgets connections after 15 idle minutes`,
    evidence: [`${client} used its connection after the pause; ${counted(errors + hangs, 'request')} failed`,
      ...errorLinesOf(facts, client)],
    remedy: `give ${server} \`endpoint_mode: dnsrr\`, or let ${client} send TCP keep-alives more often than that`,
    ...(serviceIn(seen, server)!.ports.every(({ mode }) => mode === 'host')
      && { override: { service: { deploy: { endpoint_mode: 'dnsrr' } } } }),
  }));
}

export const dockerBug: Rule = ({ bug, cell }) => {
  if (bug === undefined) return [];
  const { source, faithful, fixedIn }: Quirk = quirks[bug];
  return [{
    service: 'swarm', peer: bug,
    title: `a known bug of Docker: ${bug} (${source})`,
    evidence: [...cell.problems.slice(0, 1), faithful, 'the same run passes on engines without this bug'],
    remedy: fixedIn === undefined ? 'no release is known to mend it' : `upgrade to Docker ${fixedIn}, which mends it`,
  }];
};
