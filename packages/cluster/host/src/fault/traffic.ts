// What a rule can ask of a message: read once, the first time that a rule wants to know.

import { drawKeyOf } from '@netreel/kernel';
import { type AnyRecord, hashText } from '@netreel/sim';
import { CLUSTER_PORT } from '@netreel/swarm';
import {
  ARP, type Address, DNS_PORT, ETHERNET, ETHERTYPE, Frame, IPV4, IPV4_FRAGMENT, IPV6, NDP_TYPE, PROTOCOL, TCP, TCP_FLAG,
  UDP, VXLAN, VXLAN_PORT, checkIpv4, checkIpv6, ipv4HeaderBytes, read16, read32, readIpv6, readVni, walkHeaders,
} from '@netreel/wire';
import { GOSSIP_PORT, channelOf, isKeepAlive, isOrder } from '../control/channel.js';
import { overlayMessages } from '../messages.js';
import type { HitKind } from './hits.js';
import { underlayMessages } from '../records.js';

/** Record types of all that crosses between nodes. */
export const MESSAGE_KINDS: readonly string[] = [...Object.keys(underlayMessages), ...Object.keys(overlayMessages)];

export type ProtocolName = 'arp' | 'icmp' | 'tcp' | 'udp' | '';

/** Headers of one packet: that of a frame, or that of the frame inside of its tunnel. */
export interface Packet {
  protocol: ProtocolName;
  /** 0 where there is none. */
  source: Address;
  target: Address;
  sourcePort: number;
  targetPort: number;
  /** The first segment of a connection: SYN without ACK. */
  opens: boolean;
  /** VNI of the tunnel that it is in; 0 for none. */
  vni: number;
  /** Where its Ethernet header begins in the buffer. */
  start: number;
  /** Where its transport's header does; 0 without one. */
  transport: number;
}

const VLAN_TAG_BYTES = 4;
const SOLICITATION = { TARGET: 8, LENGTH: 24 };
const FRAGMENT_HEADER = { OFFSET: 2, LENGTH: 8, offsetMask: 0xfff8 };
const PROTOCOL_NAMES: Readonly<Record<number, ProtocolName>> =
  { [PROTOCOL.tcp]: 'tcp', [PROTOCOL.udp]: 'udp', [PROTOCOL.icmp]: 'icmp', [PROTOCOL.icmpv6]: 'icmp' };

export class Traffic {
  /** Of a control message: it becomes packets afterwards, which meet the rules again. */
  becomesPackets = false;
  private read: readonly Packet[] | undefined = undefined;

  constructor(readonly body: AnyRecord, readonly frame: Frame | undefined, private readonly tunnelPort = VXLAN_PORT) {}

  get kind(): string {
    return this.body.type;
  }

  /** Whether it is a frame, and none of a swarm's own. */
  get isData(): boolean {
    const outer = this.frame && this.packets()[0];
    const isControl = (port = 0): boolean => port === GOSSIP_PORT || port === CLUSTER_PORT;
    return this.frame !== undefined && !isControl(outer?.sourcePort) && !isControl(outer?.targetPort);
  }

  /** The packets of a control message count as keep-alives, since the message itself has met the rules. */
  get hitKind(): HitKind {
    if (this.frame !== undefined) return this.isData ? 'work' : 'keep-alive';
    if (isOrder(this.body)) return 'order';
    return isKeepAlive(this.body) ? 'keep-alive' : 'control';
  }

  /** Its flow, for random draws. Each type of control message is one. */
  get drawKey(): number {
    return this.frame === undefined ? hashText(this.kind) | 0 : drawKeyOf(this.frame, this.tunnelPort);
  }

  /** The target address of a frame of ARP, or of a neighbour solicitation. */
  get askedAddress(): Address | undefined {
    const { frame } = this;
    if (frame === undefined || frame.length < ETHERNET.LENGTH + ARP.LENGTH) return undefined;
    const { buffer, start, end } = frame;
    const type = read16(buffer, start + ETHERNET.TYPE);
    if (type === ETHERTYPE.arp) return read32(buffer, start + ETHERNET.LENGTH + ARP.TARGET_IP);
    const { protocol, at = end } = (type === ETHERTYPE.ipv6 && payloadOf6(buffer, start + ETHERNET.LENGTH, end)) || {};
    const isSolicitation = protocol === PROTOCOL.icmpv6 && end - at >= SOLICITATION.LENGTH
      && buffer[at] === NDP_TYPE.solicitation;
    return isSolicitation ? readIpv6(buffer, at + SOLICITATION.TARGET) : undefined;
  }

  /** Whether it only tells where a name, a neighbour or a member is. */
  get isDiscovery(): boolean {
    const { protocol, sourcePort, targetPort } = this.packets().at(-1) ?? {};
    return protocol === 'arp' || [sourcePort, targetPort].some((port) => port === DNS_PORT || port === GOSSIP_PORT);
  }

  /** Of the frame; 0 for a control message, whose size nobody has. */
  get sizeBytes(): number {
    return this.frame?.length ?? 0;
  }

  /** The outermost first. A control message has one, with the protocol and port that Docker uses. */
  packets(): readonly Packet[] {
    return this.read ??= this.frame === undefined ? [packetOfMessage(this.body.type)]
      : packetsOf(this.frame, this.tunnelPort);
  }
}

function packetOfMessage(type: string): Packet {
  const { protocol, port } = channelOf(type);
  return { protocol, source: 0, target: 0, sourcePort: port, targetPort: port, opens: false, vni: 0, start: 0,
    transport: 0 };
}

function packetsOf({ buffer, start, end }: Frame, tunnelPort: number): Packet[] {
  const packets: Packet[] = [];
  let from = start;
  let vni = 0;
  // A frame within a frame within a frame is nothing that Docker makes.
  while (packets.length < 2 && end - from >= ETHERNET.LENGTH) {
    const packet = packetAt(buffer, from, end, vni);
    packets.push(packet);
    if (packet.protocol !== 'udp' || packet.targetPort !== tunnelPort) break;
    const tunnel = packet.transport + UDP.LENGTH;
    if (end - tunnel < VXLAN.LENGTH) break;
    vni = readVni(buffer, tunnel);
    from = tunnel + VXLAN.LENGTH;
  }
  return packets;
}

function packetAt(buffer: Uint8Array, start: number, end: number, vni: number): Packet {
  const packet: Packet = { protocol: '', source: 0, target: 0, sourcePort: 0, targetPort: 0, opens: false, vni, start,
    transport: 0 };
  const tagBytes = read16(buffer, start + ETHERNET.TYPE) === ETHERTYPE.vlan ? VLAN_TAG_BYTES : 0;
  const type = read16(buffer, start + ETHERNET.TYPE + tagBytes);
  if (type === ETHERTYPE.arp) packet.protocol = 'arp';
  const ip = start + ETHERNET.LENGTH + tagBytes;
  const transport = type === ETHERTYPE.ipv4 ? readIpv4Header(packet, buffer, ip, end)
    : type === ETHERTYPE.ipv6 ? readIpv6Header(packet, buffer, ip, end) : undefined;
  const hasPorts = packet.protocol === 'tcp' || packet.protocol === 'udp';
  if (transport === undefined || !hasPorts || end - transport < UDP.LENGTH) return packet;
  packet.transport = transport;
  packet.sourcePort = read16(buffer, transport);
  packet.targetPort = read16(buffer, transport + 2);
  packet.opens = packet.protocol === 'tcp' && end - transport >= TCP.LENGTH
    && (buffer[transport + TCP.FLAGS]! & (TCP_FLAG.syn | TCP_FLAG.ack)) === TCP_FLAG.syn;
  return packet;
}

/** Returns where the transport's header begins. Only a datagram's first fragment has one. */
function readIpv4Header(packet: Packet, buffer: Uint8Array, ip: number, end: number): number | undefined {
  if (checkIpv4(buffer, ip, end) !== undefined) return undefined;
  packet.source = read32(buffer, ip + IPV4.SOURCE);
  packet.target = read32(buffer, ip + IPV4.TARGET);
  packet.protocol = PROTOCOL_NAMES[buffer[ip + IPV4.PROTOCOL]!] ?? '';
  const isFirst = (read16(buffer, ip + IPV4.FRAGMENT) & IPV4_FRAGMENT.offsetMask) === 0;
  return isFirst ? ip + ipv4HeaderBytes(buffer, ip) : undefined;
}

/** Neighbour discovery counts as ARP, whose work it does. */
function readIpv6Header(packet: Packet, buffer: Uint8Array, ip: number, end: number): number | undefined {
  const payload = payloadOf6(buffer, ip, end);
  if (payload === undefined) return undefined;
  const { protocol, at } = payload;
  const type = protocol === PROTOCOL.icmpv6 && at !== undefined ? buffer[at]! : 0;
  if (type >= NDP_TYPE.routerSolicitation && type <= NDP_TYPE.redirect) {
    packet.protocol = 'arp';
    return undefined;
  }
  packet.source = readIpv6(buffer, ip + IPV6.SOURCE);
  packet.target = readIpv6(buffer, ip + IPV6.TARGET);
  packet.protocol = PROTOCOL_NAMES[protocol] ?? '';
  return at;
}

/** What the IPv6 packet at `ip` carries, and where that begins unless it is a later fragment. */
export function payloadOf6(buffer: Uint8Array, ip: number, end: number):
{ readonly protocol: number; readonly at?: number } | undefined {
  if (checkIpv6(buffer, ip, end) !== undefined) return undefined;
  const walk = walkHeaders(buffer, ip, end);
  if (walk.kind !== 'fragment') return walk.kind === 'payload' ? walk : undefined;
  const isFirst = (read16(buffer, walk.at + FRAGMENT_HEADER.OFFSET) & FRAGMENT_HEADER.offsetMask) === 0;
  return { protocol: buffer[walk.at]!, ...(isFirst && { at: walk.at + FRAGMENT_HEADER.LENGTH }) };
}
