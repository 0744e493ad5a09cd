// The keys that make an underlay network a site: its NAT, security group, MTU and routing.

import { type AllowedTraffic, HOUR, SECOND } from '@netreel/sim';
import { plainSpelling } from '@netreel/text';
import { z } from 'zod';
import { bareAddress, subnet6 } from './address-shape.js';
import { duration, flag, names, text, whole, word } from '../values.js';

/** Reads `443`, `53/udp`, `8000-8100/tcp`, or a protocol alone. A text says what is wrong. */
export function readTraffic(given: string): AllowedTraffic | string {
  const plain = plainSpelling(given).toLowerCase();
  const protocol = (['tcp', 'udp', 'icmp', 'esp', 'all'] as const).find((each) => each === plain);
  if (protocol !== undefined) return { protocol };
  const [, first, last = first, transport] = /^(\d+)(?:\s*-\s*(\d+))?(?:\/(tcp|udp))?$/.exec(plain) ?? [];
  const ports = [Number(first), Number(last)] as const;
  const shown = JSON.stringify(given);
  if (first === undefined)
    return `${shown} is not a port; expected for example 443/tcp, 8000-8100/udp, icmp, esp or all`;
  if (ports.some((port) => port < 1 || port > 65_535)) return `${shown}: a port is a number from 1 to 65535`;
  if (ports[0] > ports[1]) return `${shown}: a range begins with its lower port`;
  return { protocol: transport === 'udp' ? 'udp' : 'tcp', ports };
}

const allowed = z.strictObject({
  port: names.describe('One or more of: 443/tcp, 8000-8100/udp, tcp, udp, icmp, esp, all'),
  from: names.optional().describe('Underlay networks, hosts, addresses or subnets; default: everybody'),
});

const nat = z.strictObject({
  address: bareAddress.describe('The public address that the hosts share'),
  idle: duration
    .refine((ns) => ns >= SECOND && ns <= 1_000 * HOUR, 'expected a time from 1s to 1000h')
    .optional()
    .describe('The NAT forgets a flow that is silent for this long; default: 30s or 2m for UDP, 120h for TCP'),
  forward: z
    .record(z.string(), word)
    .default({})
    .describe('Port forwards, such as { 51820/udp: pi, 443/tcp: "nas:8443" }'),
  loopback: flag.default(false).describe('Whether port forwards also work from inside the network (default: false)'),
});

export const SITE_KEYS = {
  subnet6: subnet6.optional().describe('The IPv6 /64 that the router advertises in the network; default: none'),
  nat: nat.optional().describe('Puts the network behind a NAT, as a home router does'),
  allow: z
    .array(z.union([text, allowed]))
    .optional()
    .describe('A stateful security group on each host of the network: only this comes in, such as [22/tcp, icmp]'),
  mtu: whole(576, 9000).optional().describe('MTU of the interfaces in this network; default: underlay.mtu'),
  routed: flag.optional().describe('false: no packet enters or leaves the network, as on a private VLAN'),
};
