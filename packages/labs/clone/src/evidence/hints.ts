// What may keep requests from a container, though no connection of its own shows it.

import type { Hint } from '@netreel/sim';
import { labelOf } from '../cluster.js';
import type { Traffic } from '../host/read-traffic.js';
import type { Directory, Party } from './directory.js';

type NameOf = (real: string) => string;

export const hintsOf = (
  directory: Directory,
  party: Party,
  senders: readonly Party[],
  traffic: readonly Traffic[],
  nameOf: NameOf,
): Hint[] => [...leftOutSites(directory, party, senders, nameOf), ...hiddenClients(directory, party, traffic, nameOf)];

/** Labels name these sites, and Traefik's settings leave their containers out, or may do so in a file. */
function leftOutSites(directory: Directory, proxy: Party, senders: readonly Party[], nameOf: NameOf): Hint[] {
  const { kind, ignored } = directory.declared(proxy).proxy ?? {};
  if (kind !== 'traefik') return [];
  return senders.flatMap((backend): Hint[] => {
    const [from, name] = [nameOf(labelOf(proxy)), nameOf(backend.name)];
    const { routes: all, taskSites = [] } = directory.declared(backend);
    const routes = all.filter((route) => route.kind === kind);
    if (routes.length === 0 && taskSites.length > 0) {
      const text = `${name} has its labels on its containers; for a service, Traefik reads those under deploy`;
      return [{ kind: 'unrouted', text, from, serves: taskSites.map(nameOf) }];
    }
    const isImplicit = routes.some((route) => route.isImplicit);
    const serves = routes.flatMap((route) => route.serves).map(nameOf);
    if (serves.length === 0 || !(ignored?.includes(backend.name) ?? isImplicit)) return [];
    const lack = `${name} lacks the label traefik.enable=true, which Traefik needs with exposedByDefault=false`;
    if (ignored === undefined) return [{ kind: 'unrouted', text: lack, from, serves }];
    const causes = [...(isImplicit ? [lack] : []), "Traefik's constraints exclude it, or it reads the other provider"];
    return [
      { kind: 'unrouted', text: `the settings of ${nameOf(proxy.name)} leave ${name} out`, causes, from, serves },
    ];
  });
}

/** A handshake has come from an address for which the container then asks its own network in vain. */
function hiddenClients(directory: Directory, party: Party, traffic: readonly Traffic[], nameOf: NameOf): Hint[] {
  const client = traffic
    .flatMap(({ halfOpen = [], absent }) => halfOpen.filter((address) => absent.includes(address)))
    .find((address) => directory.serverOf(party, address) === undefined);
  if (client === undefined) return [];
  const text = `${nameOf(party.name)} cannot answer the client ${nameOf(client)}, whose address is in its own subnet`;
  const causes = ["the subnet of a Docker network hides the client's: recreate that network with another --subnet"];
  return [{ kind: 'stall', text, causes, from: nameOf(labelOf(party)) }];
}
