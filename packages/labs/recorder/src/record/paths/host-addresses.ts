// The addresses by which one host of a cluster can reach another.

import { isIP } from 'node:net';
import { type Cluster, bridgesOf, isLinkLocal, withoutPrefix } from '@netreel/clone';

const known = new WeakMap<Cluster, ReadonlyMap<string, string>>();

/** The host of each, with those of hosts before those on overlays. An address that two hosts use is left out. */
export function hostsByAddress(cluster: Cluster): ReadonlyMap<string, string> {
  if (known.has(cluster)) return known.get(cluster)!;
  const users = new Map<string, Set<string>>();
  const shared = new Set<string>();
  const add = (host: string, isShared: boolean, addresses: readonly string[]): void => {
    for (const address of addresses.map(withoutPrefix).filter((each) => isIP(each) && !isLinkLocal(each))) {
      users.set(address, (users.get(address) ?? new Set<string>()).add(host));
      if (isShared) shared.add(address);
    }
  };
  for (const { name, address, machine } of cluster.hosts) {
    const own = ['lo', ...bridgesOf(cluster, name)];
    add(name, true, [address]);
    for (const link of machine?.links ?? []) add(name, !own.includes(link.name), link.addresses);
  }
  const overlays = new Set(cluster.networks.filter(({ driver }) => driver === 'overlay').map(({ name }) => name));
  for (const { host, endpoints } of cluster.containers)
    for (const { network, address, address6 } of endpoints) add(host, overlays.has(network), [address, address6]);
  for (const { host, addresses } of cluster.services.flatMap(({ tasks }) => tasks)) add(host, true, addresses);
  const unique = [...shared].filter((address) => users.get(address)!.size === 1);
  known.set(cluster, new Map(unique.map((address) => [address, [...users.get(address)!][0]!])));
  return known.get(cluster)!;
}
