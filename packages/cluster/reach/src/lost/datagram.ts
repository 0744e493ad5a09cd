// Bytes for a packet that never had any, so that a filter can match it and a line can describe it.

import type { FrameBytes } from '@netreel/sim';
import {
  IPV4,
  PROTOCOL,
  TCP,
  TCP_FLAG,
  UDP,
  UDP_NO_CHECKSUM,
  internetChecksum,
  pseudoHeaderSum,
  write16,
  writeIpv4Header,
  writeTcpHeader,
  writeUdpHeader,
} from '@netreel/wire';
import { type Header, hasPorts } from '../explain/header.js';

const TTL = 64;

/** Headers without a payload; undefined unless the packet is TCP or UDP over IPv4. `serial` tells two apart. */
export function datagramOf(packet: Header, serial: number): FrameBytes | undefined {
  const { protocol, source, sourcePort, target, targetPort } = packet;
  if (!hasPorts(packet) || typeof source !== 'number' || typeof target !== 'number') return undefined;
  const isTcp = protocol === 'tcp';
  const end = IPV4.LENGTH + (isTcp ? TCP.LENGTH : UDP.LENGTH);
  const buffer = new Uint8Array(end);
  writeIpv4Header(buffer, 0, end, serial & 0xffff, 0, TTL, isTcp ? PROTOCOL.tcp : PROTOCOL.udp, source, target);
  if (isTcp) {
    writeTcpHeader(buffer, IPV4.LENGTH, sourcePort, targetPort, 0, 0, TCP.LENGTH, TCP_FLAG.ack, 0);
    const sum = pseudoHeaderSum(source, target, PROTOCOL.tcp, TCP.LENGTH);
    write16(buffer, IPV4.LENGTH + TCP.CHECKSUM, internetChecksum(buffer, IPV4.LENGTH, end, sum));
  } else {
    writeUdpHeader(buffer, IPV4.LENGTH, sourcePort, targetPort, UDP.LENGTH, UDP_NO_CHECKSUM);
  }
  return { buffer, start: 0, end };
}
