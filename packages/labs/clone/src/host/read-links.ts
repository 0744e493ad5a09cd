// The links of a namespace, from the output of `ip address` and `ip neighbour`.

import { isIP } from 'node:net';
import { z } from 'zod';
import { linkRows } from './ip-text.js';
import { type BlindSpot, type Link, isLinkLocal, withoutPrefix } from './machine.js';
import type { HostState } from './state.js';

export const isSubnet = (text: string): boolean => isIP(withoutPrefix(text)) > 0 && /^[^/%]+(\/\d{1,3})?$/.test(text);
export const address = z.string().refine(isSubnet);
export const linkName = z.string().regex(/^[^\s/]{1,15}$/);
export const word = z.coerce.string().regex(/^[\w.-]+$/);

const LINK = z.object({
  ifindex: z.int().optional(),
  ifname: linkName,
  flags: z.array(z.string()),
  mtu: z.int(),
  address: z.string().optional(),
  qdisc: z.string().optional(),
  master: linkName.optional(),
  link: linkName.nullish(),
  link_index: z.int().optional(),
  link_netnsid: z.int().optional(),
  xdp: z.unknown().optional(),
  linkinfo: z
    .object({
      info_kind: word.optional(),
      info_data: z.object({ mode: z.unknown().optional() }).optional(),
      info_slave_data: z.object({ state: z.unknown().optional(), isolated: z.unknown().optional() }).optional(),
    })
    .optional(),
  addr_info: z.array(
    z.object({ local: address.optional(), prefixlen: z.int().optional(), dadfailed: z.unknown().optional() }),
  ),
});
const LINKS = z.array(LINK);

export type LinkRow = z.infer<typeof LINK>;

/** What the other namespaces of a host say about the links of one. */
export interface Surroundings {
  /** The host's links by index; absent when the host's own namespace is read. */
  readonly ports?: ReadonlyMap<number | undefined, LinkRow>;
  /** Whether the address belongs to the host or a container, and none of them has that MAC with it. */
  isWrongMac(address: string, mac: string): boolean;
  /** Whether the address has a holder on the bridge of that link, and nobody on that bridge has the MAC. */
  isFormerMac(link: LinkRow, address: string, mac: string): boolean;
}

/** The rows of a part that `ip` has printed as JSON or as text. */
export function ipRows<T>(
  state: HostState,
  part: string,
  shape: z.ZodType<T>,
  fromText: (lines: readonly string[]) => unknown,
): T | undefined {
  const lines = state.lines(part);
  return lines === undefined || lines[0]?.startsWith('[')
    ? state.json(part, shape)
    : shape.safeParse(fromText(lines)).data;
}

export const readLinkRows = (state: HostState): LinkRow[] | undefined => ipRows(state, 'links', LINKS, linkRows);

/** Leaves out the links that carry no packet of the namespace itself. `routed` has those that a route names. */
export function readLinks(
  state: HostState,
  rows: readonly LinkRow[],
  routed: ReadonlySet<string | undefined>,
  around: Surroundings,
  blind: BlindSpot[],
): Link[] {
  const { ports } = around;
  const [neighbours, learnt] = ['neighbours', 'learnt-neighbours'].map((part) =>
    state.lines(part)?.map((line) => /^([\d.]+) dev (\S+) lladdr (\S+)/.exec(line) ?? []),
  );
  return rows.flatMap((row): Link | [] => {
    const { ifname: name, flags, link: parent, linkinfo } = row;
    const kind = linkinfo?.info_kind ?? '';
    const addresses = row.addr_info.flatMap((each) =>
      each.local && !each.dadfailed ? `${each.local}/${each.prefixlen}` : [],
    );
    if (row.xdp !== undefined) blind.push({ reason: 'an XDP program', link: row.master ?? name });
    if (kind === 'vrf') blind.push({ reason: 'the routes of a VRF' });
    const isSpare = ports ? name !== 'lo' && !/^(veth|(mac|ip)vlan)$/.test(kind) : row.master || kind === 'veth';
    if (isSpare && addresses.every(isLinkLocal) && (row.master || !routed.has(name))) return [];
    if (name === 'lo') blind.push(...loopbackSpots(addresses));
    if (flags.includes('LOOPBACK') && neighbours?.some(([, , link]) => link === name)) {
      blind.push({ reason: 'the effect of an ARP entry on lo', link: name, onlyDrops: true });
    }
    const peer = peerOf(row, ports);
    for (const reason of [row, peer ?? []].flat().flatMap(obstaclesOn))
      blind.push({ reason, link: name, onlyDrops: true });
    const wrongNeighbours = neighbours?.flatMap(([, ip, link, mac]) =>
      link === name && around.isWrongMac(ip!, mac!) ? ip! : [],
    );
    const stale = learnt?.flatMap(([, ip, link, mac]) =>
      link === name && around.isFormerMac(row, ip!, mac!) ? ip! : [],
    );
    return {
      name,
      kind,
      ...settingsOf(row),
      hasCarrier: !flags.includes('NO-CARRIER'),
      addresses,
      ...(/^(mac|ip)vlan$/.test(kind) && parent && { parent, mode: String(linkinfo?.info_data?.mode) }),
      ...(peer && { peer: settingsOf(peer) }),
      ...(wrongNeighbours?.length && { wrongNeighbours: wrongNeighbours.sort() }),
      ...(stale?.length && { staleNeighbours: stale.sort() }),
    };
  });
}

/** The host's end of a container's veth. */
export function peerOf(row: LinkRow, ports: Surroundings['ports']): LinkRow | undefined {
  const other = row.linkinfo?.info_kind === 'veth' ? ports?.get(row.link_index) : undefined;
  return other?.link_index === row.ifindex ? other : undefined;
}

const settingsOf = ({ mtu, flags, master }: LinkRow): NonNullable<Link['peer']> => ({
  mtu,
  ...(!flags.includes('UP') && { isDown: true }),
  ...(master && { master }),
});

/** Linux takes each subnet of the loopback for its own. A lab does so for 127.0.0.0/8, and for no other. */
function loopbackSpots(addresses: readonly string[]): BlindSpot[] {
  const others = addresses.filter((each) => !/^127\.|:|\/32$/.test(each));
  return [
    ...others.map((subnet) => ({ reason: 'the effect of a further subnet on lo', subnet })),
    ...(addresses.includes('127.0.0.1/8')
      ? []
      : [{ reason: 'the effect of lo having lost 127.0.0.1', subnet: '127.0.0.0/8' }]),
  ];
}

/** Settings that can stop packets, and that a clone does not get. */
function obstaclesOn({ flags, qdisc, linkinfo }: LinkRow): string[] {
  const { state = 'forwarding', isolated } = linkinfo?.info_slave_data ?? {};
  const isEthernet = /^(|veth|bridge)$/.test(linkinfo?.info_kind ?? '') && flags.includes('BROADCAST');
  return Object.entries({
    'the effect of a netem qdisc': qdisc === 'netem',
    'the effect of switching ARP off': isEthernet && flags.includes('NOARP'),
    'the effect of a bridge port that is isolated or blocked':
      flags.includes('LOWER_UP') && (isolated === true || state !== 'forwarding'),
  }).flatMap(([reason, holds]) => (holds ? reason : []));
}
