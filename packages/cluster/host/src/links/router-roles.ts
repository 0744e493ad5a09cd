// The router is each host's gateway and name server, and also a machine with programs. A frame tells which it concerns.

import { DNS_PORT, ETHERNET, type Frame, IPV4, IPV4_FRAGMENT, PROTOCOL, read16, read32 } from '@netreel/wire';
import { type Fabric, carriesIpv4 } from '../fabric.js';

const [ECHO_REPLY, ECHO_REQUEST] = [0, 8];
const EPHEMERAL_PORT_MIN = 32_768;

/** Whether a frame to or from the router is a matter of the gateway: ARP, DNS, or an error of ICMP. */
export function concernsGateway(frame: Frame, routerIs: 'source' | 'target'): boolean {
  if (!carriesIpv4(frame)) return true;
  const head = transportOf(frame);
  if (head.icmpType === undefined) return head[routerIs] === DNS_PORT;
  return routerIs === 'source' && head.icmpType !== ECHO_REPLY && head.icmpType !== ECHO_REQUEST;
}

/** Whether a frame of the router comes from a client there, and reaches `target` past that host's links. */
export function skipsLinks(fabric: Fabric, frame: Frame, target: number): boolean {
  const { paths, router, underlay } = fabric;
  if (underlay.links === undefined || underlay.isRouterLinked || !carriesIpv4(frame)) return false;
  const { icmpType, source = 0 } = transportOf(frame);
  if (icmpType !== ECHO_REQUEST && source < EPHEMERAL_PORT_MIN) return false;
  if (underlay.switches !== undefined) return paths.isSwitched(target);
  const hasLinks = paths.between(router, target).length + paths.between(target, router).length > 0;
  return hasLinks && sourceAddressOf(frame) === fabric.sourceOf(frame)?.address;
}

export const sourceAddressOf = ({ buffer, start }: Frame): number =>
  read32(buffer, start + ETHERNET.LENGTH + IPV4.SOURCE);

/** The ports or the type of ICMP. A later fragment has neither. */
function transportOf({ buffer, start }: Frame): { source?: number; target?: number; icmpType?: number } {
  const packet = start + ETHERNET.LENGTH;
  if ((read16(buffer, packet + IPV4.FRAGMENT) & IPV4_FRAGMENT.offsetMask) !== 0) return {};
  const head = packet + 4 * (buffer[packet]! & 0xf);
  const protocol = buffer[packet + IPV4.PROTOCOL];
  if (protocol === PROTOCOL.icmp) return { icmpType: buffer[head]! };
  return protocol === PROTOCOL.tcp || protocol === PROTOCOL.udp
    ? { source: read16(buffer, head), target: read16(buffer, head + 2) }
    : {};
}
