// What tells flows apart, in the qdiscs that give each its own line and in random draws.

import {
  ARP,
  ETHERNET,
  ETHERTYPE,
  type Frame,
  IPV4,
  IPV4_FRAGMENT,
  IPV6,
  PROTOCOL,
  TCP,
  TCP_FLAG,
  UDP,
  VXLAN,
  VXLAN_PORT,
  read16,
} from '@netreel/wire';

const PORTS_BYTES = 4;
const FNV_PRIME = 0x0100_0193;
const CONTROL_FLAGS = TCP_FLAG.syn | TCP_FLAG.fin | TCP_FLAG.rst;

export function flowHash(frame: Frame, salt: number): number {
  return hashOf(flowOf(frame), salt) >>> 0;
}

function hashOf(bytes: Uint8Array, salt: number): number {
  let hash = salt;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, FNV_PRIME);
  return hash ^ (hash >>> 16);
}

type Bytes = Pick<Frame, 'buffer' | 'start' | 'end'>;

/** The bytes of the addresses, and of the ports where there are any. */
export function flowOf(frame: Bytes): Uint8Array {
  const header = ipHeaderOf(frame);
  if (header === undefined) return frame.buffer.subarray(0, 0);
  return frame.buffer.subarray(header.sourceAt, header.end + (hasPorts(header.protocol) ? PORTS_BYTES : 0));
}

/**
 * The flow of the innermost packet. A connection's handshake, data, bare acknowledgements and end are different
 * flows, since the timing decides how many of each there are.
 */
export function drawKeyOf(frame: Bytes, tunnelPort = VXLAN_PORT): number {
  const { buffer, start, end } = frame;
  const header = ipHeaderOf(frame);
  if (header === undefined) {
    const type = read16(buffer, start + ETHERNET.TYPE);
    const at = start + ETHERNET.LENGTH;
    return type === ETHERTYPE.arp ? hashOf(buffer.subarray(at, at + ARP.LENGTH), type) : type;
  }
  const { protocol = 0, end: at } = header;
  const inner = at + UDP.LENGTH + VXLAN.LENGTH;
  if (protocol === PROTOCOL.udp && read16(buffer, at + 2) === tunnelPort && inner + ETHERNET.LENGTH <= end)
    return drawKeyOf({ buffer, start: inner, end }, tunnelPort);
  if (protocol !== PROTOCOL.tcp) return hashOf(flowOf(frame), protocol << 8);
  const hasData = at + (buffer[at + TCP.DATA_OFFSET]! >> 4) * 4 < end;
  return hashOf(flowOf(frame), (hasData ? 1 << 24 : 0) | ((buffer[at + TCP.FLAGS]! & CONTROL_FLAGS) << 16));
}

interface IpHeader {
  readonly sourceAt: number;
  readonly end: number;
  /** Absent in a fragment. */
  readonly protocol: number | undefined;
}

const hasPorts = (protocol: number | undefined): boolean => protocol === PROTOCOL.tcp || protocol === PROTOCOL.udp;

function ipHeaderOf({ buffer, start }: Bytes): IpHeader | undefined {
  const type = read16(buffer, start + ETHERNET.TYPE);
  if (type !== ETHERTYPE.ipv4 && type !== ETHERTYPE.ipv6) return undefined;
  const at = start + ETHERNET.LENGTH;
  const [{ SOURCE, LENGTH }, protocolAt] = type === ETHERTYPE.ipv4 ? [IPV4, IPV4.PROTOCOL] : [IPV6, IPV6.NEXT_HEADER];
  const isFragment =
    type === ETHERTYPE.ipv4 && (read16(buffer, at + IPV4.FRAGMENT) & ~IPV4_FRAGMENT.dontFragment) !== 0;
  return { sourceAt: at + SOURCE, end: at + LENGTH, protocol: isFragment ? undefined : buffer[at + protocolAt] };
}
