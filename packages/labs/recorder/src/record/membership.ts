// Who belongs to a swarm, and which of its tasks run. A manager's lists lag behind what the hosts themselves show, and
// stand still while it has no leader.

import { type Cluster, type Host, type Service, type SwarmNode, UNREAD_SWARM } from '@netreel/clone';
import type { State } from './stretch.js';

/** The engine answers, and is in no swarm, though the managers still list its node. */
export const hasLeft = ({ hosts, nodes }: Cluster, name: string): boolean =>
  hosts.some((host) => host.name === name && host.contact === 'read' && host.swarmState === 'inactive')
  && nodes.some((node) => node.name === name);

/** A manager answers, and none of those that answer can read the swarm. */
export function isLeaderless(cluster: Cluster): boolean {
  const managers = managersOf(cluster).flatMap(({ name }) => cluster.hosts.filter((host) => host.name === name));
  const asked = managers.filter(({ name, contact }) => contact === 'read' && !hasLeft(cluster, name));
  // Without any manager's answer, the reader lets a worker stand for one.
  const isKnown = cluster.nodes.every(({ omitted }) => !omitted.includes(UNREAD_SWARM));
  return isKnown && asked.length > 0 && asked.every(({ seesSwarm }) => !seesSwarm);
}

/** Half of the managers or more have left, or stopped answering. */
export function lacksMajority(cluster: Cluster): boolean {
  const managers = managersOf(cluster);
  const isLost = (name: string): boolean => cluster.hosts.some((host) => host.name === name && host.contact === 'lost');
  const away = managers.filter(({ name }) => hasLeft(cluster, name) || isLost(name));
  return away.length > 0 && 2 * away.length >= managers.length;
}

const managersOf = ({ nodes }: Cluster): SwarmNode[] => nodes.filter(({ role }) => role === 'manager');

/** Unchanged items stay the same objects. */
export function withTrueMembers(states: readonly State[]): State[] {
  const names = new Map<string, string>();
  const [seenTasks, abandoned] = [new Set<string>(), new Set<string>()];
  const advertisers = new Set<string>();
  const [hosts, nodes, services] = [new Variants<Host>(), new Variants<SwarmNode>(), new Variants<Service>()];
  // Older recordings show a departure only by the loss of the address that the node advertised.
  const withState = (host: Host): Host => {
    if (host.address !== '') advertisers.add(host.id);
    const isGone = host.swarmState === undefined && host.address === '' && advertisers.has(host.id);
    return isGone ? hosts.of(host, { swarmState: 'inactive' }) : host;
  };
  return states.map((state) => {
    if (state.cluster.nodes.length === 0) return state;
    const cluster = withoutPhantoms({ ...state.cluster, hosts: state.cluster.hosts.map(withState) }, names, nodes);
    for (const { id, name } of cluster.nodes) names.set(id, name);
    const running = new Set(cluster.namespaces.map(({ id }) => id));
    for (const { id, host } of cluster.services.flatMap(({ tasks }) => tasks))
      if (hasLeft(cluster, host)) abandoned.add(id);
    const hasEnded = ({ id, host }: Service['tasks'][number]): boolean =>
      abandoned.has(id) || (seenTasks.has(id) && !running.has(id) && cluster.hosts.some(isSeen(host)));
    const trimmed = cluster.services.map((service) => {
      const ended = service.tasks.filter(hasEnded).map(({ id }) => id);
      const tasks = service.tasks.filter(({ id }) => !ended.includes(id));
      return ended.length === 0
        ? service
        : services.of(service, { tasks, endedTasks: [...service.endedTasks, ...ended] });
    });
    if (state.hasInsides) for (const id of running) seenTasks.add(id);
    else seenTasks.clear();
    return { ...state, cluster: { ...cluster, services: trimmed } };
  });
}

const isSeen = (name: string) => (host: Host) => host.name === name && host.machine && !host.blindness;

/** The reader gives the dead node of a machine that has left a host of its own, such as host2-2. */
export function withoutPhantoms(
  cluster: Cluster,
  names = new Map<string, string>(),
  variants = new Variants<SwarmNode>(),
): Cluster {
  const realOf = ({ id, name, isDown }: SwarmNode): Host | undefined => {
    const own = cluster.hosts.find((host) => host.name === name && host.contact === 'unread');
    const isSame = (host: Host): boolean =>
      host.name === names.get(id)
      || (isDown && host.name === name.replace(/-\d+$/, '') && ['', own!.address].includes(host.address));
    return own && cluster.hosts.find((host) => host.contact !== 'unread' && isSame(host));
  };
  const phantoms = cluster.nodes.filter(realOf).map(({ name }) => name);
  const named = cluster.nodes.map((node) => (realOf(node) ? variants.of(node, { name: realOf(node)!.name }) : node));
  // Of a machine that has joined again, only the newest node counts.
  const order = [...names.keys()];
  const rank = ({ id, isDown }: SwarmNode): number => (isDown ? -1 : names.has(id) ? order.indexOf(id) : Infinity);
  const newest = new Map([...named].sort((a, b) => rank(a) - rank(b)).map((node) => [node.name, node]));
  const nodes = named.filter((node) => newest.get(node.name) === node);
  return { ...cluster, nodes, hosts: cluster.hosts.filter(({ name }) => !phantoms.includes(name)) };
}

class Variants<Item extends object> {
  private readonly known = new WeakMap<Item, { readonly key: string; readonly variant: Item }>();

  of(item: Item, changes: Partial<Item>): Item {
    const key = JSON.stringify(changes);
    if (this.known.get(item)?.key !== key) this.known.set(item, { key, variant: { ...item, ...changes } });
    return this.known.get(item)!.variant;
  }
}
