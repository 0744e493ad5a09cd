// What else happened in the run of a cell.

import type { ContainerState, Observation } from '@netreel/explore';
import { contactsOf, isPair, pairsOf } from './conversations.js';
import { byService, isRunning } from './services.js';
import { type Subject, hostsOf } from './subject.js';
import { type Cell, hasFailed } from './table.js';

export function notesOf({ target, fault, control, plan }: Subject, seen: Observation, cell: Cell): string[] {
  const own = new Set(target.containers.map(({ service }) => service));
  const others = (containers: readonly ContainerState[]): string[] => [...byService(containers).keys()]
    .filter((service) => control.wanted.has(service) && !own.has(service));
  const hosts = fault === 'power-loss' ? hostsOf(target) : [];
  const alsoHit = others(control.seen.containers.filter((each) => isRunning(each) && hosts.includes(each.host)));
  const restarted = others(seen.containers.filter(({ startedAt }) => startedAt > seen.faultAt))
    .filter((service) => !alsoHit.includes(service));
  const moved = seen.containers.filter((each) => isRunning(each) && control.seen.containers.some((usual) =>
    usual.host === each.host && usual.name === each.name && usual.addresses.join() !== each.addresses.join()));
  return [
    ...(cell.isStillFailing ? moved : []).map(({ name }) => `${name} came back with another address`),
    ...(alsoHit.length === 0 ? []
      : [`the power loss of ${hosts.join(', ')} hit ${[...own, ...alsoHit].sort().join(', ')} together`]),
    ...restarted.map((service) => `${service} ended too, and was started again`),
    ...(plan.full === undefined || hasFailed(cell) ? [] : untestedReconnects(control.seen, seen)),
    ...(fault === 'redeploy' ? seen.stops : []).filter(({ wasKilled }) => wasKilled)
      .map(({ service }) => `${service} did not end on its stop signal, and was killed`),
    ...cell.requests.filter(({ timeline }) => /^s+$/.test(timeline.slice(-4)))
      .map(({ workload }) => `requests of ${workload} are still slow at the end`),
  ];
}

/** Without traffic, a dead consumer looks like a pool that connects when it is next used. */
function untestedReconnects(usual: Observation, seen: Observation): string[] {
  return pairsOf(usual.connections)
    .filter((pair) => contactsOf(usual, pair).length === 0 && !seen.connections.some((each) => isPair(each, pair)))
    .map(({ client, server }) =>
      `${client} has not connected to ${server} again; no request uses that connection, so it may be dead`);
}
