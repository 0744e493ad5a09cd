// Whether the same containers and services run in a clone as on the servers, and at the same addresses.

import { type ContainerRow, isRunning, reservationOwner } from '@netreel/engine';
import type { PastHost } from '@netreel/views';
import { formatAddress } from '@netreel/wire';
import { type Cluster, type Container, type Runnable, hasOption, valuesOf } from './cluster.js';
import { SERVICE_LABEL } from './read/engine-reader.js';
import type { TableFact } from './read-back.js';
import { tenantsOf } from './tenants.js';

export const ADDRESSES = 'addresses';

/** By owner. */
export const runningIn = ({ name, tables }: Pick<PastHost, 'name' | 'tables'>): Map<string, ContainerRow> =>
  new Map([...tables.engine.containers.values()].filter(isRunning).map((row) => [reservationOwner(row, name), row]));

/** Only the facts that differ. `twins` are the hosts whose real state is known. */
export function compareTenants(cluster: Cluster, twins: readonly PastHost[]): TableFact[] {
  const rows = new Map(twins.map((twin) => [twin.name, runningIn(twin)]));
  const tenants = tenantsOf(cluster).filter(({ host }) => rows.has(host));
  const misplaced = tenants.flatMap(({ host, owner, addresses }): TableFact[] => {
    const own = rows
      .get(host)!
      .get(owner)
      ?.endpoints.flatMap(({ address, address6 }) => [formatAddress(address), address6]);
    if (own === undefined || addresses.every((each) => own.includes(each))) return [];
    return [
      {
        host,
        owner,
        aspect: ADDRESSES,
        real: addresses.join(' '),
        clone: own.filter((each) => each !== '::').join(' '),
        scope: {},
      },
    ];
  });
  const real = new Set(tenants.map(({ item }) => item));
  const services = new Set(
    [...rows.values()].flatMap((each) => [...each.values()].map(({ spec }) => spec.labels[SERVICE_LABEL])),
  );
  const runs = ({ host, name }: Runnable): boolean | undefined =>
    host === '' ? services.has(name) : rows.get(host)?.has(name);
  // No packet reaches a container that does not run, so the marks go to all that could ask for it.
  const astray = [...cluster.containers, ...cluster.services]
    .filter((item) => runs(item) === !real.has(item))
    .flatMap((item) => {
      const networks = new Set(item.endpoints.map(({ network }) => network));
      const clients = tenants.filter((each) => each.item.endpoints.some(({ network }) => networks.has(network)));
      const ports = valuesOf(item, 'publish');
      const addresses = tenants.flatMap((each) => (each.item === item ? each.addresses : []));
      // Without a published port, only its own addresses lead through its host to it.
      const isHidden =
        ports.length === 0 && (item as Partial<Container>).mode !== 'host' && !hasOption(item, 'publish-all');
      const hosts = [...rows.keys()]
        .filter((host) => item.host === '' || item.host === host)
        .map((host) => ({ host, owner: '', scope: isHidden ? addresses[0] && { subnet: addresses[0] } : {} }));
      const [state, other] = real.has(item) ? ['running', 'not running'] : ['not running', 'running'];
      return [...hosts, ...clients.map(({ host, owner }) => ({ host, owner, scope: {} }))].flatMap(
        ({ scope, ...place }) =>
          scope ? { ...place, aspect: `state of ${item.name}`, real: state, clone: other, scope } : [],
      );
    });
  return [...misplaced, ...astray];
}
