// The connections that a story follows in one recorded state.

import {
  type Directory,
  type Party,
  addressesOf,
  composeLabel,
  evidenceOf,
  isActive,
  labelOf,
  namesOf,
  sharedNetworks,
  valuesOf,
} from '@netreel/clone';
import { OUTSIDE_ADDRESS } from '@netreel/host';
import { type Asked, type Target, formatTarget, readTarget } from '@netreel/reach';
import { formatIpv4, parseIpv4 } from '@netreel/wire';
import type { State } from '../record/stretch.js';

/** The most telling comes first. */
export const WATCHED_KINDS = ['seen', 'declared', 'port', 'guessed', 'way-out'] as const;
export type WatchedKind = (typeof WATCHED_KINDS)[number];

export interface Watched extends Asked {
  readonly kind: WatchedKind;
  /** Stays the same when an address changes. */
  readonly key: string;
  /** `app → db:5432`. */
  readonly label: string;
  /** The names and addresses of both ends. */
  readonly ends: readonly string[];
  /** Somebody asks for it, so it is a fault even if it has never worked. */
  readonly isDeclared?: boolean;
  /** It is followed even after its server has gone. */
  readonly isKept?: boolean;
  /** `cache 6379/tcp`, for a connection from the internet. */
  readonly exposure?: string | undefined;
  /** The label of the container or service that has to run for it. */
  readonly server?: string | undefined;
  /** Its sender is a proxy, and labels route these sites over it. */
  readonly sites?: readonly string[] | undefined;
  /** The host at which it enters the cluster. */
  readonly door?: string;
  /** The service whose published port hides this one of a host's program. */
  readonly takenBy?: string | undefined;
  /** The id of the host or container from whose sockets alone the port is known. */
  readonly listener?: string;
}

export const INTERNET = formatIpv4(OUTSIDE_ADDRESS);
/** RFC 2606 reserves the name. */
export const OUTSIDE_NAME = 'example.com';

type SeenKey = 'peers' | 'callers' | 'names' | 'contested';

/**
 * With whom each container or service was seen to talk at any time, and what it was called, by its label.
 * `contested` has its aliases that a container of another project had too, on the same network.
 */
export type Seen = ReadonlyMap<string, Readonly<Record<SeenKey, ReadonlySet<string>>>>;

export function seenIn(states: readonly State[]): Seen {
  const seen = new Map<string, Record<SeenKey, Set<string>>>();
  const bearers = new Map<string, { alias: string; items: Party[] }>();
  for (const item of new Set(states.flatMap(({ cluster }) => [...cluster.containers, ...cluster.services]))) {
    const own = seen.get(labelOf(item)) ?? {
      peers: new Set(),
      callers: new Set(),
      names: new Set(),
      contested: new Set(),
    };
    for (const key of ['peers', 'callers'] as const) for (const each of item[key] ?? []) own[key].add(each);
    for (const name of namesOf(item)) own.names.add(name);
    seen.set(labelOf(item), own);
    for (const endpoint of item.endpoints) {
      for (const alias of valuesOf(endpoint, 'alias')) {
        const key = `${endpoint.network} ${alias}`;
        if (bearers.get(key)?.items.push(item) === undefined) bearers.set(key, { alias, items: [item] });
      }
    }
  }
  for (const { alias, items } of bearers.values()) {
    const projects = new Set(items.map((each) => composeLabel(each, 'project')));
    if (projects.size > 1) for (const each of items) seen.get(labelOf(each))!.contested.add(alias);
  }
  return seen;
}

export const endsOf = (directory: Directory, party: Party | undefined): string[] =>
  party ? [party, directory.ownerOf(party)].flatMap((each) => [each.name, ...addressesOf(each)]) : [];

/** Those that containers make. Of two with one key, the later one says more. */
export function connectionsIn(directory: Directory, seen: Seen): Watched[] {
  const active = new Map(directory.parties.filter(isActive).map((party) => [labelOf(party), party]));
  const between = (
    kind: WatchedKind,
    client: Party | undefined,
    text: string,
    more: Partial<Watched> = {},
  ): Watched[] => {
    const target = readTarget(text);
    return client && typeof target !== 'string'
      ? [{ ...connection(directory, kind, client, target, more.isKept), ...more }]
      : [];
  };
  const known = [
    ...evidenceOf(directory, { isLab: true }).connections.flatMap(({ from, target, source, serves: sites }) =>
      between('declared', active.get(from), target, { isDeclared: true, isKept: source === 'label', sites }),
    ),
    ...[...active].flatMap(([label, client]) =>
      [...seen.get(label)!.peers]
        .filter((text) => !isReplaced(directory, seen, client, text))
        .flatMap((text) => between('seen', client, text)),
    ),
  ];
  const routed = [...active.values()].filter(({ endpoints }) => endpoints.length > 0);
  const byNetwork = new Map(
    routed.map((party) => [`${party.host} ${party.endpoints.map(({ network }) => network)}`, party] as const).reverse(),
  );
  const hasResolvers = directory.cluster.namespaces.length > 0;
  // Each container keeps the DNS servers of its own start, which matters for those that call outside.
  const askers = new Set([
    ...byNetwork.values(),
    ...known.flatMap(({ from, stranger }) => (stranger ? active.get(from)! : [])),
  ]);
  const waysOut = [
    ...[...byNetwork.values()].flatMap((party) =>
      between('way-out', party, `${INTERNET}:80`, { label: `${party.name} → the internet` }),
    ),
    ...[...(hasResolvers ? askers : [])].flatMap((party) =>
      between('way-out', party, OUTSIDE_NAME, { label: `${party.name} → its DNS server` }),
    ),
  ];
  // Nothing says who uses these servers, so a container beside each stands for its clients.
  const served = new Set(known.map(({ server }) => server));
  const guessed = routed
    .filter((server) => !served.has(labelOf(server)) && !server.ports?.length)
    .flatMap((server) => {
      const client = routed.find((each) => each !== server && directory.sharesNetwork(each, server));
      const port = directory.mainPort(server);
      return port && directory.listens(server, port)
        ? between('guessed', client, `${server.name}:${port}`, { isKept: true })
        : [];
    });
  // The recorder names a peer by its container, while the client may ask for an alias.
  const aliased = known.flatMap(({ kind, from, server = '', target }) =>
    [...(kind === 'seen' ? (seen.get(server)?.contested ?? []) : [])].map((host) =>
      connection(directory, kind, active.get(from)!, { ...target, host }),
    ),
  );
  return [...waysOut, ...guessed, ...aliased, ...known];
}

/** With `isNamed`, a server's address is shown as its name. */
function connection(directory: Directory, kind: WatchedKind, client: Party, target: Target, isNamed = false): Watched {
  // The recorder notes the address only of a peer that is no container, whatever has that address later.
  const isOutside = kind === 'seen' ? !directory.isHostAddress(target.host) : directory.isOutside(client, target.host);
  const stranger = isOutside ? parseIpv4(target.host) : undefined;
  const server = stranger ? undefined : directory.serverOf(client, target.host);
  const host = isNamed && server && addressesOf(server).includes(target.host) ? server.name : target.host;
  const [from, shown] = [labelOf(client), formatTarget({ ...target, host })];
  return {
    kind,
    key: `${from} ${shown}`,
    label: `${client.name} → ${shown}`,
    from,
    target: kind === 'seen' && server ? withoutName(directory, client, server, target) : target,
    ends: [target.host, ...endsOf(directory, client), ...endsOf(directory, server)],
    server: server && labelOf(server),
    stranger,
  };
}

/** The recorder names a peer by its container, although the default bridge has no names. */
function withoutName({ cluster }: Directory, client: Party, server: Party, target: Target): Target {
  const shared = sharedNetworks(cluster, client, server).map(({ name }) => name);
  const address = server.endpoints.find(({ network }) => network === 'bridge')?.address;
  return address && shared.join() === 'bridge' ? { ...target, host: address } : target;
}

/** The recorder names a peer by its container. The client may use an alias, which another container goes on serving. */
function isReplaced(directory: Directory, seen: Seen, client: Party, peer: string): boolean {
  const [name = '', port] = peer.split(':');
  const serves = (server: Party | undefined): boolean =>
    server !== undefined
    && isActive(server)
    && directory.sharesNetwork(client, server)
    && directory.listens(server, Number(port));
  const aliases = seen.get(labelOf({ host: client.host, name }))?.names ?? [];
  return (
    !serves(directory.serverOf(client, name)) && [...aliases].some((alias) => serves(directory.serverOf(client, alias)))
  );
}
