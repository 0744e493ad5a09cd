// The keys that describe a lab's machines: hosts, their addresses, and the underlay networks between them.

import { parseAddress } from '@netreel/wire';
import { z } from 'zod';
import { address, bareAddress, subnet, subnet6 } from './address-shape.js';
import { changeShape, dateTime } from '../clone/changes-shape.js';
import { withoutUndefined } from '../source/checked.js';
import { daemonShape } from './daemon-shape.js';
import { engineShape } from './engine-shape.js';
import { evidenceShape } from '../clone/evidence-shape.js';
import { hostNames } from '../source/expand.js';
import { HOSTS_MAX } from './hosts-max.js';
import { SWITCHES_MAX, latency, linkShape, topologyShape } from '../links/shape.js';
import { SITE_KEYS } from './site-shape.js';
import { bandwidth, duration, flag, text, whole, word } from '../values.js';

const gateway = bareAddress.optional().describe("The router's address in the subnet; default: the first free one");

export const coresShape = whole(1, 64);

const hostShape = z.strictObject({
  'address': address
    .optional()
    .describe(
      'Address of eth0, such as 10.1.2.3 or 10.1.2.3/16. An address outside every '
        + 'declared subnet adds a network, a /24 unless it has a prefix length',
    ),
  'network': word.optional().describe('The entry of underlay.networks that eth0 is in'),
  'public-address': bareAddress
    .optional()
    .describe('An address that is on no interface and is translated one to one to that of eth0, as in a cloud'),
  'interfaces': z
    .record(z.string(), address)
    .refine(
      (given) => Object.keys(given).every(isInterfaceName),
      'an interface name has up to 15 letters, digits, dots and dashes, and is not eth0, lo or docker0',
    )
    .refine((given) => Object.keys(given).length <= 16, 'a host has at most 16 further interfaces')
    .optional()
    .describe('Further network interfaces and their addresses, such as { eth1: 172.16.0.5/24 }'),
  'engine': engineShape.optional().describe('Version of Docker Engine on this host; overrides the top-level one'),
  'cores': coresShape.optional().describe('Cores of this host; overrides the top-level number'),
  'daemon': daemonShape.optional().describe('Daemon settings of this host; each overrides the top-level one'),
});

export type HostShape = z.output<typeof hostShape>;

const isInterfaceName = (name: string): boolean => /^(?!(eth0|lo|docker0)$)[a-z][\w.-]{0,14}$/i.test(name);

export const isHostName = (name: string): boolean => /^(?!(router|overlay)$)[a-z][a-z0-9-]{0,30}$/.test(name);

/** `host1: ~`, or nothing after the colon. */
const nothing = z
  .null()
  .or(z.enum(['~', 'null', 'Null', 'NULL']))
  .transform((): HostShape => ({}));

const plainHosts = (names: readonly string[]): Record<string, HostShape> =>
  Object.fromEntries(names.map((name) => [name, {}]));

export const hostsShape = whole(1, HOSTS_MAX)
  .transform((count) => plainHosts(hostNames(count)))
  .or(z.record(z.string(), z.union([nothing, hostShape])))
  .or(z.array(word).transform(plainHosts))
  .refine((hosts) => Object.keys(hosts).length > 0, 'a scenario needs a host, for example hosts: { host1: {} }')
  .refine((hosts) => Object.keys(hosts).length <= HOSTS_MAX, `a lab has at most ${HOSTS_MAX} hosts`)
  .refine(
    (hosts) => Object.keys(hosts).every(isHostName),
    'a host name consists of lower-case letters, digits and dashes, and is not router or overlay',
  )
  .describe('A number (host1, host2 …), a list of names, or a mapping from names to settings');

export const cloneShape = z
  .strictObject({
    'read-at': dateTime
      .optional()
      .describe('When the real hosts were read, which later answers of trace and reach say'),
    'unseen': z.array(text).describe('What was not read, which each answer of trace and reach repeats'),
    'ssh-client': text
      .refine((given) => parseAddress(given) !== undefined, 'expected an IP address')
      .optional()
      .describe('An address of the router from which the sender `you` connects'),
    'ssh-ports': z.array(whole(1, 65_535)).optional().describe('The ports whose closing --try warns of (default: 22)'),
    'tunnels': z
      .array(text)
      .optional()
      .describe('Interfaces, as `HOST/NAME`, that stand for tunnels, into which `neighbour` cannot send'),
    'aliases': z
      .record(z.string(), text)
      .optional()
      .describe('Further names of hosts in questions, such as `prod: web1`'),
    'evidence': evidenceShape.optional().describe('What the real hosts said of their connections, for trace'),
    'changes': z
      .array(changeShape)
      .optional()
      .describe('What a recording has seen change; trace, log and the console show it in place of the steps'),
  })
  .transform(({ unseen, 'ssh-client': sshClient, 'ssh-ports': sshPorts, 'read-at': readAt, ...rest }) => ({
    unseen,
    ...withoutUndefined({ sshClient, sshPorts, readAt, ...rest }),
  }));

export const underlayShape = z
  .strictObject({
    'latency': latency.default(200_000).describe('One-way delay between any two hosts (default: 200us)'),
    'shortcuts': flag.optional().describe("With false, a swarm's messages are packets even while nobody looks"),
    'bandwidth': bandwidth
      .default(10_000_000_000)
      .describe("Speed of every host's network interface (default: 10Gbit)"),
    'mtu': whole(576, 9000).default(1500).describe("MTU of every host's network interface (default: 1500)"),
    'subnet': subnet.optional().describe('Subnet of hosts without an address or a network; default: 192.168.65.0/24'),
    'subnet6': subnet6.optional().describe('The IPv6 /64 that the router advertises to those hosts; default: none'),
    gateway,
    'networks': z
      .record(z.string(), z.strictObject({ subnet: subnet.describe('Such as 10.2.0.0/24'), gateway, ...SITE_KEYS }))
      .default({})
      .describe('Further subnets by name. Each is a broadcast domain; traffic between them is routed'),
    'round-trips': word.optional().describe('A CSV file with a matrix of round trips between networks or hosts, in ms'),
    'topology': topologyShape.optional().describe('Switches and links from a file of GraphML or GML'),
    'switches': z
      .array(word)
      .max(SWITCHES_MAX, `a lab has at most ${SWITCHES_MAX} switches`)
      .optional()
      .describe('Names of switches, which links may join. Traffic takes the path of least latency through them'),
    'reroute-after': duration
      .optional()
      .describe('So long after a link of a switch is cut or restored, traffic changes its path (default: 1s)'),
    'links': z
      .array(linkShape)
      .default([])
      .describe('Delay, capacity and loss between hosts, switches or networks; a later entry overrides an earlier one'),
  })
  .prefault({})
  .describe('The physical network between the hosts');
