// The rows of a swarm: one for each kind of node, and one for the cluster.

import type { Control } from '../drill/control.js';
import { isRunning } from '../drill/services.js';
import { type Target, hostsOf, servicesOf } from '../drill/subject.js';
import type { TargetChoice } from '../drill/targets.js';

export interface ClusterNode {
  readonly host: string;
  readonly role: 'manager' | 'worker';
  readonly isLeader: boolean;
  /** The service of each of its tasks and containers. */
  readonly tasks: readonly string[];
  /** The node whose row stands for it: one with the same role and services. */
  readonly row: string;
}

export const runningOf = ({ seen, wanted }: Control): Target['containers'] =>
  seen.containers.filter((each) => isRunning(each) && wanted.has(each.service));

export function clusterNodesOf(control: Control, { hosts }: TargetChoice): ClusterNode[] {
  const { nodes = [], leader } = control.seen.swarm ?? {};
  const described = nodes.filter(({ isReady }) => isReady).map(({ host, role }) => {
    const containers = runningOf(control).filter((each) => each.host === host);
    const key = [role, hosts?.includes(host), ...servicesOf({ containers }).sort()].join();
    return { host, role, key, isLeader: host === leader, tasks: containers.map(({ service }) => service).sort() };
  });
  // The cluster's row has the loss of the leader.
  return described.map(({ key, ...node }) =>
    ({ ...node, row: described.find((each) => each.key === key && !each.isLeader)?.host ?? node.host }));
}

export function clusterTargetsOf(control: Control, services: readonly Target[], choice: TargetChoice): Target[] {
  const nodes = clusterNodesOf(control, choice);
  const allowed = nodes.filter(({ host }) => choice.hosts?.includes(host) !== false);
  const chosen = allowed
    .filter(({ host }) => choice.services === undefined || services.flatMap(hostsOf).includes(host));
  const containers = runningOf(control);
  const rows = [...new Set(chosen.map(({ row }) => row))].map((name): Target =>
    ({ name, kind: 'node', containers: containers.filter(({ host }) => host === name) }));
  if (nodes.length === 0 || allowed.length < nodes.length) return rows;
  const isTaken = [...services, ...rows].some(({ name }) => name === 'swarm');
  return [...rows, { name: isTaken ? 'the swarm' : 'swarm', kind: 'cluster', containers }];
}
