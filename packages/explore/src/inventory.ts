// The containers and services of a running lab. Command lines do not name those that come from compose and stack files.

import type { LabFold } from '@netreel/views';
import type { Cluster } from '@netreel/world';

export type Inventory = Pick<Cluster, 'containers' | 'services'>;

export function inventoryOf(fold: LabFold): Inventory {
  const hosts = fold.hosts();
  const containers = hosts.flatMap(({ name: host, tables }) => [...tables.engine.containers.values()]
    .filter(({ status, binding }) => status === 'running' && binding === 'open')
    .map(({ name, attachments }) => ({ host, name, line: '', networks: [...attachments.keys()] })));
  const client = hosts.find(({ tables }) => tables.swarm.store.services.size > 0) ?? hosts[0]!;
  const store = fold.stores(client.node).find(({ services }) => services.size > 0);
  return { containers, services: [...store?.services.values() ?? []].map(({ spec }) =>
    ({ host: client.name, name: String(spec['Name']), line: '', networks: [] })) };
}

/** The cluster with all of the inventory that it lacks. */
export function withInventory(cluster: Cluster, { containers, services }: Inventory): Cluster {
  const known = new Set(cluster.containers.map(({ host, name }) => `${host}/${name}`));
  return { ...cluster,
    containers: [...containers.filter(({ host, name }) => !known.has(`${host}/${name}`)), ...cluster.containers],
    services: [...services.filter(({ name }) => cluster.services.every((each) => each.name !== name)),
      ...cluster.services] };
}
