// The steps that can check a connection. An experiment decides which of them notices the outage.

import {
  type Cluster,
  type Runnable,
  STAND_IN,
  type Step,
  commandLine,
  labelOf,
  referenceTo,
  tenantsOf,
  valuesOf,
  withoutPrefix,
} from '@netreel/clone';
import { formatIpv4 } from '@netreel/wire';
import type { Watched } from '../story/watched.js';

/**
 * The best comes first. `nc` uses the client's own name for the server, but docker-proxy accepts it even for a
 * container that it cannot reach. `reachable` follows a published port to its container, but looks no name up.
 */
export function checksOf(watched: Watched, cluster: Cluster): Step[] {
  const [connecting, probing] = [connections(watched, cluster), probes(watched, cluster)];
  return watched.door === undefined ? [...connecting, ...probing] : [...probing, ...connecting];
}

function connections({ from, target: { protocol, host, port } }: Watched, cluster: Cluster): Step[] {
  if (protocol === 'udp') return [];
  const line = commandLine(
    protocol === 'ping' ? ['ping', '-c', '1', host] : ['nc', '-z', '-w', '3', host, String(port)],
  );
  const client = tenantsOf(cluster).find(({ item }) => labelOf(item) === from);
  if (client === undefined) return [{ [machineOf(from, cluster)]: line }];
  // Not every image has nc.
  return [
    `docker exec ${referenceTo(client)}`,
    `docker run --rm --network container:${referenceTo(client)} busybox`,
  ].map((prefix) => ({ [client.host]: `${prefix} ${line}` }));
}

/** The host with that name or address. The router stands for all other machines. */
const machineOf = (from: string, { hosts }: Cluster): string =>
  hosts.find(({ name, address, machine }) =>
    [name, address, ...(machine?.links ?? []).flatMap((link) => link.addresses.map(withoutPrefix))].includes(from),
  )?.name ?? 'router';

function probes({ from, door, server, target }: Watched, cluster: Cluster): Step[] {
  const parties: Runnable[] = [...cluster.containers, ...cluster.services];
  const nameOf = (label: string): string => {
    const name = parties.find((each) => labelOf(each) === label)?.name;
    return parties.filter((each) => each.name === name).length === 1 ? name! : label;
  };
  const owner = parties.find((each) => labelOf(each) === server);
  const to = server ?? door;
  if (to === undefined || target.protocol === 'ping') return [];
  const number = (door && owner && innerPort(owner, target.port)) || target.port;
  const port = target.protocol === 'udp' ? `${number}/udp` : number;
  const isKnown = door === undefined || from === 'outside';
  const sender = isKnown ? nameOf(from) : machineOf(from, cluster).replace(/^router$/, 'neighbour');
  return [{ reachable: { from: sender, to: nameOf(to), port } }];
}

/** The port to which a published one leads. */
function innerPort(owner: Runnable & { readonly ports?: readonly string[] }, published: number): number {
  const mapping = new RegExp(`(?:^|:)${published}:(\\d+)|published=${published},target=(\\d+)`);
  const [, plain, long] =
    (owner.ports ?? valuesOf(owner, 'publish')).map((each) => mapping.exec(each)).find(Boolean) ?? [];
  return Number(plain ?? long ?? published);
}

/** The router plays a server outside the cluster. */
export function strangerSteps({ stranger, target: { protocol, port } }: Watched): Step[] {
  if (stranger === undefined) return [];
  const address = formatIpv4(stranger);
  return [
    { router: `ip address replace ${address}/32 dev lo` },
    ...(protocol === 'ping' ? [] : [{ router: `${STAND_IN} --listen ${address}:${port}/${protocol}` }]),
  ];
}
