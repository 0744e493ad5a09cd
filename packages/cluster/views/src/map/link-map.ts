// The links from each host to the others, as maps show them.

import { LinkPaths } from '@netreel/host';
import { type LabSpec, isSwitch } from '@netreel/sim';
import { pathValuesIn } from '../path-values.js';
import { sitePlaceOf } from './site-map.js';

export interface LinkMap {
  /** Hosts, and sites in place of all their hosts. Empty for every host that no other link names. */
  readonly to: readonly string[];
  /** One way, from the host; of a trace, the mean. */
  readonly latencyNs: number;
  /** The lowest on the way, likewise; 0 for no limit. */
  readonly bitsPerSecond: number;
  /** The switches on the way while no link is cut; of equally fast paths, the first. */
  readonly through?: readonly string[];
}

/** By the host's name. Links with equal values are joined. */
export function linkMaps(lab: LabSpec): ReadonlyMap<string, readonly LinkMap[]> {
  const { latencyNs: usualNs, bitsPerSecond: usualRate } = lab.underlay;
  const siteOf = new Map(
    lab.nodes.flatMap(({ name, kind }, node) =>
      kind === 'host' ? [[name, sitePlaceOf(lab, node).site?.name] as const] : [],
    ),
  );
  const sites = keysByValue(siteOf);
  const valuesOf = pathValues(lab);
  const abridged = (peers: readonly string[]): string[] =>
    [...keysByValue(peers.map((peer) => [peer, siteOf.get(peer)]))].flatMap(([site, hosts]) =>
      site !== undefined && hosts.length === sites.get(site)!.length ? [site] : hosts,
    );
  return new Map(
    [...namedPeers(lab, [...siteOf.keys()])].map(([host, own]) => {
      const groups = keysByValue([...own].map((peer) => [peer, Object.values(valuesOf(host, peer)).join()]));
      const links = [...groups.values()].map((peers) => ({ to: abridged(peers), ...valuesOf(host, peers[0]!) }));
      if (own.size < siteOf.size - 1) links.push({ to: [], latencyNs: usualNs, bitsPerSecond: usualRate });
      return [host, links];
    }),
  );
}

/** By host: those to which some entry of the underlay leads. */
function namedPeers({ underlay }: LabSpec, hosts: readonly string[]): Map<string, Set<string>> {
  const { pairs, links = [], switches } = underlay;
  const peers = new Map(hosts.map((host) => [host, new Set(switches ? hosts : [])]));
  for (const {
    between: [a, b],
    isOneWay,
  } of pairs) {
    peers.get(a)?.add(b);
    if (!isOneWay) peers.get(b)?.add(a);
  }
  for (const { from, to } of links) {
    const others = hosts.filter((host) => !(from ?? to)!.hosts.includes(host));
    for (const a of from?.hosts ?? others) for (const b of to?.hosts ?? others) peers.get(a)?.add(b);
  }
  for (const [host, own] of peers) for (const name of [host, 'router']) own.delete(name);
  return peers;
}

function pathValues(lab: LabSpec): (from: string, to: string) => Omit<LinkMap, 'to'> {
  const paths = new LinkPaths(lab);
  const indexes = new Map(lab.nodes.map(({ name }, node) => [name, node]));
  const valuesOf = pathValuesIn(lab);
  return (from, to) => {
    const ends = [indexes.get(from)!, indexes.get(to)!] as const;
    const links = paths.between(...ends);
    const { latencyNs, bitsPerSecond } = valuesOf(...ends, links);
    const through = links.flatMap(({ to }) => (to && isSwitch(to) ? [to.name] : []));
    return { latencyNs, bitsPerSecond, ...(through.length > 0 && { through }) };
  };
}

function keysByValue<Value>(entries: Iterable<readonly [string, Value]>): Map<Value, string[]> {
  const groups = new Map<Value, string[]>();
  for (const [key, value] of entries) {
    if (!groups.has(value)) groups.set(value, []);
    groups.get(value)!.push(key);
  }
  return groups;
}
