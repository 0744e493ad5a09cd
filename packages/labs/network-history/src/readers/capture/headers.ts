// The headers of a captured frame, down to TCP or an echo of ICMP. Payloads are only counted.

import {
  type Address,
  ETHERNET,
  ETHERTYPE,
  ICMP,
  IPV4,
  IPV4_FRAGMENT,
  IPV6,
  PROTOCOL,
  UDP,
  VXLAN,
  VXLAN_PORT,
  ipv4HeaderBytes,
  read16,
  read32,
  readIpv6,
  walkHeaders,
} from '@netreel/wire';

export interface Datagram {
  readonly source: Address;
  readonly target: Address;
  /** How many routers it has passed; -1 if the capture says that its own machine has sent it. */
  readonly hops: number;
  readonly protocol: number;
  /** Of IPv4; 0 if there is none. */
  readonly identification: number;
  /** Where its payload begins in the frame, and where that ended on the wire. */
  readonly start: number;
  readonly end: number;
}

const LINK = { ethernet: 1, cooked: 113, cooked2: 276 } as const;
/** By link type: where the EtherType is and where the header ends. The others are loopback devices and raw IP. */
const LINK_HEADERS = new Map<number, readonly [type: number | undefined, end: number]>([
  [LINK.ethernet, [ETHERNET.TYPE, ETHERNET.LENGTH]],
  [LINK.cooked, [14, 16]],
  [LINK.cooked2, [0, 20]],
  ...[0, 108].map((type) => [type, [undefined, 4]] as const),
  ...[12, 14, 101, 228, 229].map((type) => [type, [undefined, 0]] as const),
]);
const TAGS = [ETHERTYPE.vlan, 0x88a8];
const PPPOE = { type: 0x8864, length: 8 } as const;
const OUTGOING = 4;
/** Linux uses the second unless it is told otherwise. */
const VXLAN_PORTS = [VXLAN_PORT, 8472];

export const isKnownLink = (linkType: number): boolean => LINK_HEADERS.has(linkType);

/** Undefined if the frame has no IP packet with the first 8 bytes of its payload. */
export function datagramIn(frame: Uint8Array, linkType: number, from = 0): Datagram | undefined {
  const [typeAt, length] = LINK_HEADERS.get(linkType)!;
  let at = from + length;
  if (typeAt !== undefined) {
    let type = read16(frame, from + typeAt);
    for (; TAGS.includes(type); at += 4) type = read16(frame, at + 2);
    if (type === PPPOE.type) at += PPPOE.length;
    else if (type !== ETHERTYPE.ipv4 && type !== ETHERTYPE.ipv6) return undefined;
  }
  const isOutgoing = (linkType === LINK.cooked ? frame[1] : linkType === LINK.cooked2 ? frame[10] : 0) === OUTGOING;
  const version = frame[at]! >> 4;
  const datagram =
    version === 4 ? ipv4At(frame, at, isOutgoing) : version === 6 ? ipv6At(frame, at, isOutgoing) : undefined;
  return datagram !== undefined && datagram.start + ICMP.LENGTH <= frame.length ? datagram : undefined;
}

/** The packet that a datagram of VXLAN carries. */
export const tunnelledIn = (frame: Uint8Array, { protocol, start }: Datagram): Datagram | undefined =>
  protocol === PROTOCOL.udp && VXLAN_PORTS.includes(read16(frame, start + UDP.TARGET_PORT))
    ? datagramIn(frame, LINK.ethernet, start + UDP.LENGTH + VXLAN.LENGTH)
    : undefined;

function ipv4At(frame: Uint8Array, at: number, isOutgoing: boolean): Datagram | undefined {
  if (frame.length < at + IPV4.LENGTH || (read16(frame, at + IPV4.FRAGMENT) & IPV4_FRAGMENT.offsetMask) !== 0)
    return undefined;
  return {
    source: read32(frame, at + IPV4.SOURCE),
    target: read32(frame, at + IPV4.TARGET),
    hops: isOutgoing ? -1 : hopsOf(frame[at + IPV4.TTL]!),
    protocol: frame[at + IPV4.PROTOCOL]!,
    identification: read16(frame, at + IPV4.IDENTIFICATION),
    start: at + ipv4HeaderBytes(frame, at),
    // A packet that the interface will cut into segments may have no length yet.
    end: at + (read16(frame, at + IPV4.TOTAL_LENGTH) || frame.length - at),
  };
}

function ipv6At(frame: Uint8Array, at: number, isOutgoing: boolean): Datagram | undefined {
  const walk = frame.length < at + IPV6.LENGTH ? undefined : walkHeaders(frame, at, frame.length);
  if (walk?.kind !== 'payload') return undefined;
  return {
    source: readIpv6(frame, at + IPV6.SOURCE),
    target: readIpv6(frame, at + IPV6.TARGET),
    hops: isOutgoing ? -1 : hopsOf(frame[at + IPV6.HOP_LIMIT]!),
    protocol: walk.protocol,
    identification: 0,
    start: walk.at,
    end: at + IPV6.LENGTH + read16(frame, at + IPV6.PAYLOAD_LENGTH),
  };
}

/** Systems begin with 64, 128 or 255. */
const hopsOf = (ttl: number): number => (ttl <= 64 ? 64 : ttl <= 128 ? 128 : 255) - ttl;
