// Tracked flows as `conntrack -L` and /proc/net/nf_conntrack print them.

import { type FlowRow, PROTOCOL_NAMES, type Tuple, isAssured, nameOf } from '@netreel/kernel';
import { SECOND } from '@netreel/sim';
import { PROTOCOL, formatAddress } from '@netreel/wire';
import type { NetView } from '../net-view.js';

/** A flow's line up to its mark. `withFamily` begins it with the version of IP. */
export function flowLine(net: NetView, row: FlowRow, withFamily: boolean): string {
  const { original, reply, state, replied } = row;
  const { protocol } = original;
  const isTcp = protocol === PROTOCOL.tcp;
  const name = protocol === PROTOCOL.icmpv6 ? 'icmpv6' : (nameOf(PROTOCOL_NAMES, protocol) ?? 'unknown');
  return [
    !withFamily ? '' : typeof original.source === 'number' ? 'ipv4     2' : 'ipv6     10',
    name.padEnd(8),
    protocol,
    Math.max(0, Math.floor((net.gauges.restOfFlow(row) - 1) / SECOND)),
    isTcp ? state : '',
    tupleText(original),
    replied ? '' : '[UNREPLIED]',
    tupleText(reply),
    isAssured(row) ? '[ASSURED]' : '',
    'mark=0',
  ]
    .filter((word) => word !== '')
    .join(' ');
}

function tupleText({ protocol, source, target, sourcePort, targetPort }: Tuple): string {
  const addresses = `src=${formatAddress(source)} dst=${formatAddress(target)}`;
  if (protocol === PROTOCOL.tcp || protocol === PROTOCOL.udp) {
    return `${addresses} sport=${sourcePort} dport=${targetPort}`;
  }
  return protocol !== PROTOCOL.icmp && protocol !== PROTOCOL.icmpv6
    ? addresses
    : `${addresses} type=${targetPort >> 8} code=${targetPort & 0xff} id=${sourcePort}`;
}
