// Reads who sends what to whom from a frame or a bare datagram, inside any VXLAN or WireGuard tunnel.

import type { FrameBytes } from '@netreel/sim';
import {
  ARP,
  type Address,
  ETHERNET,
  ETHERTYPE,
  ICMPV6_TYPE,
  ICMP_TYPE,
  IPV4,
  IPV6,
  NDP_TYPE,
  PROTOCOL,
  TCP,
  TCP_FLAG,
  UDP,
  VXLAN,
  type WireguardMessage,
  checkIpv4,
  checkIpv6,
  decodeWireguard,
  formatAddress,
  ipv4HeaderBytes,
  mappedIpv4,
  read16,
  read32,
  readIpv6,
  tcpHeaderBytes,
  wireguardPacket,
  withoutZone,
} from '@netreel/wire';

export interface Header {
  /** `ping` is an echo or its reply, `neighbour` is ARP or NDP, and `other` includes ICMP's errors. */
  readonly protocol: 'tcp' | 'udp' | 'ping' | 'neighbour' | 'esp' | 'fragment' | 'other';
  readonly source: Address;
  readonly target: Address;
  /** 0 for protocols without ports. */
  readonly sourcePort: number;
  readonly targetPort: number;
  /** Of the IP packet. */
  readonly sizeBytes: number;
  /** A SYN without ACK, an echo request, or WireGuard's initiation. */
  readonly isOpening: boolean;
  /** A FIN or a reset. */
  readonly isClosing?: boolean;
  /** A TCP segment with a payload. */
  readonly hasData?: boolean;
  /** The header of the tunnel's own datagram. */
  readonly tunnel?: Header;
  /** That of a tunnel inside WireGuard. */
  readonly innerTunnel?: Header | undefined;
  /** Of a WireGuard datagram. */
  readonly wireguard?: WireguardMessage;
}

const FRAGMENT_OFFSET = 0x1fff;
const IPV6_FRAGMENT = 44;

export function headerOf({ buffer, start, end }: FrameBytes): Header | undefined {
  const isBare = checkIpv4(buffer, start, end) === undefined || checkIpv6(buffer, start, end) === undefined;
  if (isBare) return headerOfDatagram(buffer, start, end);
  const type = end - start < ETHERNET.LENGTH ? 0 : read16(buffer, start + ETHERNET.TYPE);
  const at = start + ETHERNET.LENGTH;
  if (type === ETHERTYPE.ipv4 || type === ETHERTYPE.ipv6) return headerOfDatagram(buffer, at, end);
  if (type !== ETHERTYPE.arp || end - at < ARP.LENGTH) return undefined;
  const [source, target] = [read32(buffer, at + ARP.SENDER_IP), read32(buffer, at + ARP.TARGET_IP)];
  return { protocol: 'neighbour', source, target, sourcePort: 0, targetPort: 0, sizeBytes: 0, isOpening: false };
}

function headerOfDatagram(buffer: Uint8Array, at: number, end: number): Header | undefined {
  const version = buffer[at]! >> 4;
  if ((version !== 4 && version !== 6) || end - at < (version === 4 ? IPV4.LENGTH : IPV6.LENGTH)) return undefined;
  const isIpv4 = version === 4;
  // Each sighting of a packet is read, so the common ones are filled in and not copied.
  const header: { -readonly [Field in keyof Header]: Header[Field] } = {
    protocol: 'other',
    source: isIpv4 ? read32(buffer, at + IPV4.SOURCE) : readIpv6(buffer, at + IPV6.SOURCE),
    target: isIpv4 ? read32(buffer, at + IPV4.TARGET) : readIpv6(buffer, at + IPV6.TARGET),
    sourcePort: 0,
    targetPort: 0,
    sizeBytes: end - at,
    isOpening: false,
    isClosing: false,
    hasData: false,
  };
  const protocol = buffer[at + (isIpv4 ? IPV4.PROTOCOL : IPV6.NEXT_HEADER)];
  const body = at + (isIpv4 ? ipv4HeaderBytes(buffer, at) : IPV6.LENGTH);
  const isFragment = isIpv4 ? (read16(buffer, at + IPV4.FRAGMENT) & FRAGMENT_OFFSET) !== 0 : protocol === IPV6_FRAGMENT;
  if (isFragment) return { ...header, protocol: 'fragment' };
  if (body + UDP.LENGTH > end) return header;
  if (protocol === PROTOCOL.esp) return { ...header, protocol: 'esp' };
  if (protocol === PROTOCOL.icmp || protocol === PROTOCOL.icmpv6)
    return { ...header, ...icmpKind(buffer[body]!, isIpv4) };
  if (protocol !== PROTOCOL.tcp && protocol !== PROTOCOL.udp) return header;
  header.protocol = protocol === PROTOCOL.tcp ? 'tcp' : 'udp';
  header.sourcePort = read16(buffer, body);
  header.targetPort = read16(buffer, body + 2);
  if (protocol === PROTOCOL.tcp) {
    const flags = buffer[body + TCP.FLAGS]!;
    header.isOpening = (flags & (TCP_FLAG.syn | TCP_FLAG.ack)) === TCP_FLAG.syn;
    header.isClosing = (flags & (TCP_FLAG.fin | TCP_FLAG.rst)) !== 0;
    header.hasData = body + tcpHeaderBytes(buffer, body) < end;
    return header;
  }
  const wireguard = decodeWireguard(buffer, body + UDP.LENGTH, end);
  if (wireguard !== undefined) return insideWireguard({ ...header, wireguard }, buffer, body + UDP.LENGTH, end);
  // A swarm may choose any port for its tunnels, so they are recognised by what they carry.
  const payload = body + UDP.LENGTH + VXLAN.LENGTH;
  const inner = payload < end ? headerOf({ buffer, start: payload, end }) : undefined;
  return inner === undefined ? header : { ...inner, tunnel: header };
}

/** Handshakes and keepalives have nothing inside. */
function insideWireguard(tunnel: Header, buffer: Uint8Array, start: number, end: number): Header {
  if (tunnel.wireguard!.type !== 'data') return { ...tunnel, isOpening: tunnel.wireguard!.type === 'initiation' };
  const packet = wireguardPacket(buffer, start, end);
  const inner = headerOfDatagram(packet, 0, packet.length);
  return inner === undefined ? tunnel : { ...inner, tunnel, innerTunnel: inner.tunnel };
}

/** The address by which the packet is routed. */
export const outerTargetOf = (packet: Header): Address => (packet.tunnel ?? packet).target;

function icmpKind(type: number, isIpv4: boolean): Partial<Header> {
  const { echo, echoReply } = isIpv4 ? ICMP_TYPE : ICMPV6_TYPE;
  if (type === echo || type === echoReply) return { protocol: 'ping', isOpening: type === echo };
  return !isIpv4 && (type === NDP_TYPE.solicitation || type === NDP_TYPE.advertisement)
    ? { protocol: 'neighbour' }
    : {};
}

export const hasPorts = ({ protocol }: Pick<Header, 'protocol'>): boolean => protocol === 'tcp' || protocol === 'udp';

/** A socket of IPv6 has an IPv4 address in its mapped form. */
export const unmapped = (address: Address): Address =>
  typeof address === 'string' ? (mappedIpv4(address) ?? address) : address;

/** `10.0.1.2:80`, `[fd00::2]:80`, or the address alone for port 0. */
export function formatEndpoint(address: Address, port: number): string {
  if (typeof address === 'number') return port === 0 ? formatAddress(address) : `${formatAddress(address)}:${port}`;
  return port === 0 ? withoutZone(address) : `[${withoutZone(address)}]:${port}`;
}
