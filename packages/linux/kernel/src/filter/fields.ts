// The values of a packet that sets, meters and the rules of nftables ask for, under the names of nft(8).

import { type Address, IPV4, IPV6, TCP, ipv6Groups, isUnspecified, needsZone, read16 } from '@netreel/wire';
import { type Passage, byteAt, isTranslated, portOf } from './passage.js';
import type { Field, FieldName, Value } from './tables.js';

/** The bits of `ct state`. */
export const STATE_BITS = { INVALID: 1, ESTABLISHED: 2, RELATED: 4, NEW: 8, UNTRACKED: 64 } as const;
/** The bits of `ct status` that are simulated. */
export const STATUS_BITS = { 'expected': 1, 'seen-reply': 2, 'snat': 16, 'dnat': 32 } as const;

const READERS: Readonly<Record<FieldName, (passage: Passage) => Value>> = {
  'saddr': ({ source }) => comparable(source),
  'daddr': ({ target }) => comparable(target),
  'sport': (passage) => portOf(passage, 0, false),
  'dport': (passage) => portOf(passage, 2, false),
  'nfproto': (passage) => (isIpv4(passage) ? 4 : 6),
  'l4proto': ({ protocol }) => protocol,
  'length': ({ frame }) => frame.wireLength,
  'ttl': (passage) => passage.frame.buffer[passage.frame.start + (isIpv4(passage) ? IPV4.TTL : IPV6.HOP_LIMIT)]!,
  'frag-off': ({ frame }) => read16(frame.buffer, frame.start + 6),
  'tcp flags': (passage) => byteAt(passage, TCP.FLAGS),
  'tcp mss': maximumSegmentSize,
  'icmp type': (passage) => byteAt(passage, 0),
  'icmp code': (passage) => byteAt(passage, 1),
  'iifname': ({ inLink }) => inLink?.name ?? '',
  'oifname': ({ outLink }) => outLink?.name ?? '',
  'iifkind': ({ inLink }) => inLink?.kind ?? '',
  'oifkind': ({ outLink }) => outLink?.kind ?? '',
  'bridged': ({ isBridged }) => Number(isBridged),
  'pkttype': (passage) => /^(broad|multi)cast$/.exec(typeOf(passage, passage.target))?.[0] ?? 'host',
  'mark': ({ mark }) => mark,
  'ct mark': ({ flowMark }) => flowMark,
  'ct state': ({ state }) => STATE_BITS[state],
  'ct status': (passage) =>
    (passage.state === 'ESTABLISHED' ? STATUS_BITS['seen-reply'] : 0)
    | (isTranslated(passage, 'SNAT') ? STATUS_BITS.snat : 0)
    | (isTranslated(passage, 'DNAT') ? STATUS_BITS.dnat : 0),
  'ct direction': ({ flow, isReply }) => (flow === undefined ? '' : isReply ? 'reply' : 'original'),
  'ct saddr': ({ flow }) => comparable(flow?.original.source ?? -1),
  'ct daddr': ({ flow }) => comparable(flow?.original.target ?? -1),
  'ct sport': (passage) => portOf(passage, 0, true),
  'ct dport': (passage) => portOf(passage, 2, true),
  'fib saddr type': (passage) => typeOf(passage, passage.source),
  'fib daddr type': (passage) => typeOf(passage, passage.target),
  'fib daddr iif type': typeOnInLink,
  'fib saddr oif': (passage) => linkBack(passage, 0, false),
  'fib saddr mark oif': (passage) => linkBack(passage, passage.mark, false),
  'fib saddr iif oif': (passage) => linkBack(passage, 0, true),
  'fib saddr mark iif oif': (passage) => linkBack(passage, passage.mark, true),
};

export const valueOf = (name: FieldName, passage: Passage): Value => READERS[name](passage);

/** Reads the fields of a concatenation. */
export function valuesOf(fields: readonly Field[], passage: Passage): Value[] {
  return fields.map(({ name, mask }) => {
    const value = valueOf(name, passage);
    return mask === undefined ? value : ((value as number) & mask) >>> 0;
  });
}

/** An IPv6 address becomes 32 hexadecimal digits, which sort as the addresses do. */
export function comparable(address: Address): Value {
  if (typeof address === 'number') return address;
  return Array.from(ipv6Groups(address), (group) => group.toString(16).padStart(4, '0')).join('');
}

const isIpv4 = ({ source }: Passage): boolean => typeof source === 'number';

/** Linux looks an IPv4 address up in the local table alone, so one without a route is unicast too. */
function typeOf({ routes }: Passage, address: Address): string {
  if (routes.isLocal(address)) return 'local';
  if (isUnspecified(address)) return address === 0 ? 'broadcast' : 'unspec';
  const { kind } = routes.find(address);
  return kind === 'unreachable' ? 'unicast' : kind;
}

function typeOnInLink(passage: Passage): string {
  const { inLink, target } = passage;
  const type = typeOf(passage, target);
  if (type !== 'local' || inLink === undefined || inLink.kind === 'loopback') return type;
  return [...inLink.addresses, ...inLink.addresses6].some(({ address }) => address === target) ? type : 'unicast';
}

/** The link of the reverse path (RFC 3704); empty if there is none. */
function linkBack({ routes, source, target, inLink }: Passage, mark: number, isStrict: boolean): string {
  const isOnLink = isUnspecified(source) || (typeof source === 'string' && needsZone(source));
  if (isOnLink || inLink?.kind === 'loopback') return inLink?.name ?? '';
  const { kind, link } = routes.findMarked?.(source, mark, target) ?? routes.find(source);
  return kind !== 'unicast' || (isStrict && link?.name !== inLink?.name) ? '' : link!.name;
}

/** The simulated TCP, like Linux, sends that option first. */
function maximumSegmentSize(passage: Passage): number {
  const hasOption = byteAt(passage, TCP.DATA_OFFSET) >> 4 > TCP.LENGTH / 4 && byteAt(passage, TCP.LENGTH) === 2;
  return hasOption ? byteAt(passage, TCP.LENGTH + 2) * 256 + byteAt(passage, TCP.LENGTH + 3) : -1;
}
