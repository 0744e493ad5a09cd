// The TCP connections in a capture, also inside VXLAN. Only headers are needed, so a short snapshot length will do.

import { EXIT, UserError } from '@netreel/errors';
import { packetsOf } from '@netreel/network-history';
import {
  ETHERNET,
  ETHERTYPE,
  IPV4,
  PROTOCOL,
  TCP,
  TCP_FLAG,
  UDP,
  VXLAN,
  VXLAN_PORT,
  formatIpv4,
  ipv4HeaderBytes,
  tcpHeaderBytes,
} from '@netreel/wire';

/** One direction of a connection. */
export interface Stream {
  readonly source: string;
  readonly target: string;
  readonly port: number;
  /** It began with a SYN, so its source is the client. */
  isOpening: boolean;
  isHttp: boolean;
  /** Runs of data without an answer in between. Retransmissions and copies on other interfaces do not count. */
  requests: number;
  acknowledged: number;
}

const LINK_ETHERNET = 1;
/** By link type: where the EtherType is and where the header ends. Ethernet, Linux cooked v1 and v2, raw IP. */
const LINK_HEADERS = new Map<number, readonly [type: number | undefined, end: number]>([
  [LINK_ETHERNET, [ETHERNET.TYPE, ETHERNET.LENGTH]],
  [113, [14, 16]],
  [276, [0, 20]],
  [101, [undefined, 0]],
  [228, [undefined, 0]],
]);
const STREAMS_MAX = 1_000_000;

export function streamsOf(file: string): { streams: Stream[]; seconds: number; otherPackets: number } {
  const streams = new Map<string, Stream>();
  let [first, last, otherPackets] = [Infinity, -Infinity, 0];
  for (const { seconds, linkType, bytes } of packetsOf(file)) {
    if (!LINK_HEADERS.has(linkType)) {
      throw new UserError(EXIT.wrong, `${file}: link type ${linkType} is not supported; capture with tcpdump -i any`);
    }
    [first, last] = [Math.min(first, seconds), Math.max(last, seconds)];
    const outer = ipv4In(bytes, linkType);
    const packet = outer?.[IPV4.PROTOCOL] === PROTOCOL.udp ? tunnelled(outer) : outer;
    if (packet?.[IPV4.PROTOCOL] === PROTOCOL.tcp) count(streams, packet);
    else otherPackets++;
    if (streams.size > STREAMS_MAX) {
      throw new UserError(EXIT.wrong, `${file} has more than ${STREAMS_MAX / 2} connections; use a shorter capture`);
    }
  }
  return { streams: [...streams.values()], seconds: Math.max(1, last - first), otherPackets };
}

/** An IPv4 packet, if it is not a later fragment and at least a TCP header's length of its payload was captured. */
function ipv4In(frame: Buffer, linkType: number): Buffer | undefined {
  let [type, end] = LINK_HEADERS.get(linkType)!;
  if (frame.length < end + IPV4.LENGTH + TCP.LENGTH) return undefined;
  if (type !== undefined && frame.readUInt16BE(type) === ETHERTYPE.vlan) [type, end] = [end + 2, end + 4];
  if (type !== undefined && frame.readUInt16BE(type) !== ETHERTYPE.ipv4) return undefined;
  const packet = frame.subarray(end);
  return packet[0]! >> 4 === 4
    && (packet.readUInt16BE(IPV4.FRAGMENT) & 0x1fff) === 0
    && packet.length >= ipv4HeaderBytes(packet, 0) + TCP.LENGTH
    ? packet
    : undefined;
}

function tunnelled(packet: Buffer): Buffer | undefined {
  const datagram = packet.subarray(ipv4HeaderBytes(packet, 0));
  return datagram.readUInt16BE(UDP.TARGET_PORT) === VXLAN_PORT
    ? ipv4In(datagram.subarray(UDP.LENGTH + VXLAN.LENGTH), LINK_ETHERNET)
    : undefined;
}

function count(streams: Map<string, Stream>, packet: Buffer): void {
  const segment = packet.subarray(ipv4HeaderBytes(packet, 0));
  const key = packet.toString('latin1', IPV4.SOURCE, IPV4.LENGTH) + segment.toString('latin1', 0, TCP.SEQUENCE);
  let stream = streams.get(key);
  if (stream === undefined) {
    streams.set(
      key,
      (stream = {
        source: formatIpv4(packet.readUInt32BE(IPV4.SOURCE)),
        target: formatIpv4(packet.readUInt32BE(IPV4.TARGET)),
        port: segment.readUInt16BE(TCP.TARGET_PORT),
        isOpening: false,
        isHttp: false,
        requests: 0,
        acknowledged: -1,
      }),
    );
  }
  stream.isOpening ||= (segment[TCP.FLAGS]! & (TCP_FLAG.syn | TCP_FLAG.ack)) === TCP_FLAG.syn;
  const data = tcpHeaderBytes(segment, 0);
  const acknowledged = segment.readUInt32BE(TCP.ACKNOWLEDGMENT);
  const hasData = packet.readUInt16BE(IPV4.TOTAL_LENGTH) > ipv4HeaderBytes(packet, 0) + data;
  if (!hasData || acknowledged === stream.acknowledged) return;
  stream.acknowledged = acknowledged;
  stream.requests++;
  stream.isHttp ||= /^(GET|HEAD|POST|PUT|PATCH|DELETE) \//.test(segment.toString('latin1', data, data + 8));
}
