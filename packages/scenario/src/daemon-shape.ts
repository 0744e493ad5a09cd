// Settings of a Docker daemon, under the names that daemon.json uses.

import type { DaemonSettings } from '@netreel/sim';
import { broadcastOf, networkOf } from '@netreel/wire';
import { z } from 'zod';
import { addressWithPrefix } from './address-shape.js';
import { withoutUndefined } from './checked.js';
import { flag, whole } from './values.js';

const pool = z.strictObject({
  base: addressWithPrefix.describe('The range that subnets are cut from, such as 10.200.0.0/16'),
  size: whole(8, 30).describe('Prefix length of each subnet'),
}).refine(({ base, size }) => !(size < base.prefix), 'size must be at least the prefix length of base')
  .transform(({ base: { address, prefix }, size }) => ({ network: networkOf(address, prefix), prefix, size }));

export const daemonShape = z.strictObject({
  bip: addressWithPrefix.refine(({ address, prefix }) => address !== networkOf(address, prefix)
    && address !== broadcastOf(address, prefix), 'bip is the bridge\'s own address, such as 10.200.0.1/24').optional()
    .describe('Address and prefix length of docker0 (default: from the first free address pool)'),
  'default-address-pools': z.array(pool).min(1).max(64).optional()
    .describe('Where networks without --subnet get theirs (default: 172.17 to 172.31 as /16, 192.168 as /20)'),
  icc: flag.optional().describe('Whether containers on the default bridge reach each other (default: true)'),
  mtu: whole(68, 65_535).optional().describe('MTU of containers on the default bridge (default: 1500)'),
  'live-restore': flag.optional().describe('Containers keep running while the daemon restarts (default: false)'),
}).transform(({ 'default-address-pools': addressPools, 'live-restore': liveRestore, ...rest }): DaemonSettings =>
  withoutUndefined({ ...rest, addressPools, liveRestore }));
