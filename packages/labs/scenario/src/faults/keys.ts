// The keys of a fault beside its kind: parameters of several kinds, and selectors that all kinds share.

import { subnet6Of, subnetOf } from '@netreel/host';
import { HOUR } from '@netreel/sim';
import { z } from 'zod';
import { duration, flag, names, oneOf, share, text, whole } from '../values.js';

export const count = whole(1);
/** Longer ones would reach beyond the end of virtual time. */
export const faultDuration = duration.refine((ns) => ns <= 1_000 * HOUR, 'times in a fault are limited to 1000h');
/** A duration with an optional sign. */
export const signedDuration = text.transform((given, context) => {
  const read = faultDuration.safeParse(given.replace(/^\s*[-+\u2212]\s*/, ''));
  if (read.success) return /^\s*[-\u2212]/.test(given) ? 0 - read.data : read.data;
  context.addIssue({ code: 'custom', message: read.error.issues[0]!.message });
  return z.NEVER;
});

/** txqueuelen of an Ethernet device. */
export const QUEUE_LENGTH = 1000;
export const QUEUE_PARAMETER = count.describe(
  `With bandwidth, or replay of a rate: queue length in messages (default: ${QUEUE_LENGTH})`,
);

/** What a power loss does to unsynced writes. */
export const unsyncedFate = oneOf(['lost', 'data-lost', 'kept', 'torn', 'random']);

const subnets = names.superRefine((typed, context) => {
  const wrong = typed.find((text) => (subnetOf(text) ?? subnet6Of(text)) === undefined);
  if (wrong !== undefined)
    context.addIssue({
      code: 'custom',
      message: `${JSON.stringify(wrong)} is not an address; expected for example 10.0.1.2 or 10.0.1.0/24`,
    });
});
const port = whole(1, 65_535);

/** Each is valid only with the kinds that list it. A parameter of one family stands in its rows. */
export const FAULT_PARAMETERS = {
  'by': faultDuration.describe(
    'The added delay: with reorder (default: 1ms), dns: slow (2s), slow (50ms), '
      + 'slow-start (2s), disk: slow (1s) or slow of http and outside (2s); with stall, the longest (50ms)',
  ),
  'bytes': count.describe(
    'With corrupt: number of changed bytes (default: 1); with truncate: of lost bytes (default: 1 to 512, at random)',
  ),
  'every': faultDuration.describe(
    'With kill, freeze or reset: repeat at this interval; with surge or maintain: '
      + 'the mean pause between two operations of a client (default: 10ms)',
  ),
  'operations': whole(1, 50_000).describe('With surge or maintain: end after so many operations (default: 1000)'),
  'restore': flag.describe(
    'With kill, power-loss or kill-engine: when the fault ends, start the containers that it '
      + 'stopped, whatever their restart policy',
  ),
  'unsynced': unsyncedFate.describe(
    'With power-loss: what programs have not synced is lost, data-lost (names and sizes stay), kept, torn, or '
      + "random for each file (default: the scenario's disk.unsynced)",
  ),
  'after-file-calls': count.describe(
    'With kill, or with power-loss and container: strike when the container has '
      + 'made so many calls that change or sync a file; for counts from the start of the fault',
  ),
};

/** A fault applies where all of its selectors match. */
export const FAULT_SELECTORS = {
  'from': names.describe(
    'Senders, or the affected hosts: host or site names, hosts for all, router or overlay; with isolate or a '
      + 'fault of traffic, also containers or services',
  ),
  'to': names.describe('Receivers, of the same kind as from'),
  'between': z
    .tuple([names, names], 'expected two ends, such as [host1, host2]')
    .describe('With a fault of traffic, in place of from and to: two ends, and both directions between them'),
  'interface': names.describe('Only traffic on these interfaces of the hosts in from and to, such as eth1'),
  'kind': names.describe('Message types, such as store asked or FrameCrossed'),
  'plane': oneOf(['data', 'control']).describe('data for frames, control for messages between engines and managers'),
  'protocol': oneOf(['arp', 'icmp', 'tcp', 'udp']).describe('arp, icmp, tcp or udp, also inside tunnels'),
  'port': z
    .union([port.transform((one) => [one]), z.array(port).min(1)], 'a port is a number from 1 to 65535')
    .describe(
      'Source or destination port: 2377 managers, 7946 gossip, 4789 VXLAN, 6783 Weave, 2379 flannel and Cilium',
    ),
  'address': subnets.describe('Source or destination address or subnet, also inside tunnels'),
  'network': names.describe('Traffic on these Docker networks, and control messages about them'),
  'about': text
    .refine((name) => name.length >= 3, 'a name of three letters or more')
    .describe('A name, id or address in a control message; with dns, the queried name; with outside, the service'),
  'opening': flag.describe('Only segments that open a TCP connection'),
  'larger-than': count.describe('Only frames larger than this many bytes'),
  'smaller-than': count.describe('Only frames smaller than this many bytes'),
  'container': names.describe(
    'Apply at the veths of these containers instead of the underlay; with dns, the '
      + 'clients; with cut, slice, join, http, disk or after-file-calls, the affected containers',
  ),
  'direction': oneOf(['in', 'out', 'both']).describe('With container or isolate: in, out or both (the default)'),
  'chance': share.describe('Probability that a matching message is affected'),
  'times': count.describe('Stop after this many affected messages per sender'),
};

export type FaultParameter = keyof typeof FAULT_PARAMETERS;
export type FaultSelector = keyof typeof FAULT_SELECTORS;

type Keys = typeof FAULT_PARAMETERS & typeof FAULT_SELECTORS;
/** The parsed parameters and selectors of one fault. */
export type FaultOptions = { readonly [Key in keyof Keys]?: z.output<Keys[Key]> | undefined };
