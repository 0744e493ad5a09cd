// Settings of a Docker daemon, under the names that daemon.json uses.

import { SettingProblem, readDaemonSettings } from '@netreel/engine';
import type { DaemonSettings } from '@netreel/sim';
import { plainSpelling } from '@netreel/text';
import { z } from 'zod';
import { flag, text, whole } from '../values.js';

const address = text.transform(plainSpelling);

const pool = z.strictObject({
  base: address.describe('The range that subnets are cut from, such as 10.200.0.0/16 or fd00:200::/48'),
  size: whole(8, 126).describe('Prefix length of each subnet'),
});

const options = z
  .record(z.string(), text.or(flag.transform(String)))
  .optional()
  .describe('Options, as after -o');

export const daemonShape = z
  .strictObject({
    'bip': address
      .optional()
      .describe('Address and prefix length of docker0 (default: from the first free address pool)'),
    'fixed-cidr': address.optional().describe("The part of docker0's subnet that containers get addresses from"),
    'default-address-pools': z
      .array(pool)
      .min(1)
      .max(64)
      .optional()
      .describe('Where networks without --subnet get theirs (default: 172.17 to 172.31 as /16, 192.168 as /20)'),
    'icc': flag.optional().describe('Whether containers on the default bridge reach each other (default: true)'),
    'mtu': whole(68, 65_535).optional().describe('MTU of containers on the default bridge (default: 1500)'),
    'live-restore': flag.optional().describe('Containers keep running while the daemon restarts (default: false)'),
    'log-driver': z
      .enum(['json-file', 'local', 'journald', 'none'])
      .optional()
      .describe('Log driver of containers that name none (default: json-file)'),
    'log-opts': z.record(z.string(), text).optional().describe('Options of that driver, such as { max-size: 10m }'),
    'default-network-opts': z
      .strictObject({ bridge: options, macvlan: options, ipvlan: options })
      .optional()
      .describe('Options of new networks by driver, such as { bridge: { com.docker.network.driver.mtu: 1400 } }'),
    'ipv6': flag.optional().describe('Whether the default bridge has IPv6 (default: false)'),
    'fixed-cidr-v6': address
      .optional()
      .describe('IPv6 subnet of the default bridge (default from 27 on: a default pool)'),
    'dns': z.array(address).optional().describe("Name servers of containers without --dns (default: the host's)"),
    'dns-search': z.array(text).optional().describe('The same for --dns-search'),
    'dns-opts': z.array(text).optional().describe('The same for --dns-option'),
    'host-gateway-ip': address.optional().describe('What host-gateway stands for (default: the address of docker0)'),
    'host-gateway-ips': z.array(address).optional().describe('The same, with an address of each family'),
    'ip': address.optional().describe("Where the default bridge's ports are published (default: 0.0.0.0)"),
    'ip-masq': flag.optional().describe('Whether the default bridge is masqueraded (default: true)'),
    'ip-forward': flag.optional().describe('Whether the daemon switches forwarding on (default: true)'),
    'ip-forward-no-drop': flag.optional().describe('The policy of FORWARD stays as it is, from 28 on (default: false)'),
    'userland-proxy': flag.optional().describe('Whether docker-proxy serves published ports too (default: true)'),
    'iptables': flag.optional().describe("Whether the daemon writes its bridges' rules for IPv4 (default: true)"),
    'ip6tables': flag.optional().describe('Whether IPv6 is isolated and masqueraded, from 27 on (default: true)'),
    'allow-direct-routing': flag
      .optional()
      .describe('Neighbours may route to published ports of containers, from 28 on (default: false)'),
    'bridge-accept-fwmark': text
      .optional()
      .describe('Bridges accept packets with this firewall mark or mark/mask, from 29 on'),
    'firewall-backend': z
      .enum(['iptables', 'nftables'])
      .optional()
      .describe(
        'With what the daemon writes its rules; nftables from 29 on, in a swarm from 29.10 on (default: iptables)',
      ),
  })
  .transform((given, context): DaemonSettings => {
    const read = readDaemonSettings(given);
    if (!(read instanceof SettingProblem)) return read;
    context.addIssue({ code: 'custom', path: [read.key], message: read.message });
    return z.NEVER;
  });
