// The connections that a story follows in one recorded state.

import { OUTSIDE_ADDRESS } from '@netreel/host';
import { type Target, formatTarget, publishedConnections, readTarget } from '@netreel/reach';
import type { LabFold } from '@netreel/views';
import { formatIpv4 } from '@netreel/wire';
import { type Cluster, isUp, labelOf } from '../cluster.js';
import { Directory, type Party, addressesOf, isActive } from '../evidence/directory.js';
import { evidenceOf } from '../evidence/evidence.js';
import type { State } from '../record/stretch.js';

export interface Watched {
  /** Stays the same when an address changes. */
  readonly key: string;
  /** `app → db:5432`. */
  readonly label: string;
  readonly from: string;
  readonly target: Target;
  /** The names and addresses of both ends. */
  readonly ends: readonly string[];
  /** Somebody asks for it, so it is a fault even if it has never worked. */
  readonly isDeclared?: boolean;
  /** It is followed even after its server has gone. */
  readonly isKept?: boolean;
  /** `cache 6379/tcp`, for a connection from the internet. */
  readonly exposure?: string | undefined;
  /** The container behind a published port. */
  readonly publisher?: string;
  /** The id of the host or container from whose sockets alone the port is known. */
  readonly listener?: string;
}

const INTERNET = formatIpv4(OUTSIDE_ADDRESS);

/** What each container or service was seen to connect to at any time, by its label. */
export function peersIn(states: readonly State[]): Map<string, Set<string>> {
  const peers = new Map<string, Set<string>>();
  for (const item of new Set(states.flatMap(({ cluster }) => [...cluster.containers, ...cluster.services]))) {
    if (item.peers) peers.set(labelOf(item), new Set([...(peers.get(labelOf(item)) ?? []), ...item.peers]));
  }
  return peers;
}

export function watchedIn(
  { cluster, atMs }: State,
  fold: LabFold,
  peers: ReadonlyMap<string, ReadonlySet<string>>,
): Watched[] {
  const directory = new Directory(cluster, atMs);
  const active = new Map(directory.parties.filter(isActive).map((party) => [labelOf(party), party]));
  const served = new Set<Party | undefined>();
  const endsOf = (party: Party | undefined): string[] =>
    party ? [party, directory.ownerOf(party)].flatMap((each) => [each.name, ...addressesOf(each)]) : [];
  const between = (client: Party | undefined, text: string, more: Partial<Watched> = {}): Watched[] => {
    const target = readTarget(text);
    if (client === undefined || typeof target === 'string') return [];
    const server = directory.serverOf(client, target.host);
    served.add(server);
    const shown =
      server && addressesOf(server).includes(target.host) && more.isKept
        ? formatTarget({ ...target, host: server.name })
        : text;
    const [from, ends] = [labelOf(client), [target.host, ...endsOf(client), ...endsOf(server)]];
    return [{ key: `${from} ${shown}`, label: `${client.name} → ${shown}`, from, target, ends, ...more }];
  };
  const known = [
    ...[...active].flatMap(([label, client]) => [...(peers.get(label) ?? [])].flatMap((text) => between(client, text))),
    ...evidenceOf(directory).connections.flatMap(({ from, target, source }) =>
      between(active.get(from), target, { isDeclared: true, isKept: source === 'label' }),
    ),
  ];
  const routed = [...active.values()].filter(({ endpoints }) => endpoints.length > 0);
  const byNetwork = new Map(
    routed.map((party) => [`${party.host} ${party.endpoints.map(({ network }) => network)}`, party] as const).reverse(),
  );
  const waysOut = [...byNetwork.values()].flatMap((party) =>
    between(party, `${INTERNET}:80`, { label: `${party.name} → the internet` }),
  );
  // Nothing says who uses these servers, so a container beside each stands for its clients.
  const guessed = routed
    .filter((server) => !served.has(server) && !server.ports?.length)
    .flatMap((server) => {
      const client = routed.find((each) => each !== server && directory.sharesNetwork(each, server));
      const port = directory.mainPort(server);
      return port && directory.listens(server, port) ? between(client, `${server.name}:${port}`, { isKept: true }) : [];
    });
  const published = publishedConnections(fold).map(({ owner, outer, from: host, target: own }): Watched => {
    const [from, target] = outer === undefined ? [host, own] : ['outside', { ...own, host: outer }];
    // A task has its service's name and a suffix.
    const party = directory.parties.find(
      ({ name, tasks }) => name === owner || (tasks && owner.startsWith(`${name}.`)),
    );
    return {
      key: `${from} ${formatTarget(target)}`,
      label: `${from} → ${formatTarget({ ...target, host: owner })}${cluster.hosts.length > 1 ? ` at ${host}` : ''}`,
      from,
      target,
      ends: [owner, INTERNET, ...endsOf(party)],
      isKept: true,
      publisher: owner,
      exposure: outer && `${owner} ${target.port}/${target.protocol}`,
    };
  });
  return [...known, ...hostPorts(cluster, fold), ...published, ...waysOut, ...guessed];
}

/** The TCP ports of the programs outside Docker, and of the containers on a host's network. */
function hostPorts({ hosts, containers }: Cluster, { lab }: LabFold): Watched[] {
  return hosts.flatMap(({ id, name, machine }) => {
    const host = formatIpv4(lab.nodes.find((node) => node.name === name)!.address);
    const owners = [
      { id, name, listeners: machine?.listeners },
      ...containers.filter((each) => each.host === name && each.mode === 'host' && isUp(each)),
    ];
    return owners.flatMap(({ id: listener, name: owner, listeners = [] }) =>
      listeners.flatMap((word) => {
        const port = Number(/^(?!127\.|\[).*:(\d+)\/tcp$/.exec(word)?.[1]);
        const ends = { from: 'outside', target: { protocol: 'tcp', host, port } as const, ends: [owner, INTERNET] };
        return port
          ? {
              key: `outside ${host}:${port}`,
              label: `outside → ${owner}:${port}`,
              ...ends,
              isKept: true,
              listener,
              exposure: `${owner} ${port}/tcp`,
            }
          : [];
      }),
    );
  });
}
