// Programs about rules, tracked flows and virtual services.

import type { Program } from '@netreel/process';
import { instant } from '../../at-once.js';
import { ufw } from '../ufw/ufw.js';
import { conntrack } from './conntrack.js';
import { dmesg } from './dmesg.js';
import { ipset } from './ipset.js';
import { iptables } from './iptables.js';
import { ipvsadm } from './ipvsadm.js';
import { nft } from './nft.js';
import { iptablesRestore, iptablesSave } from './save.js';

/** By name. `iptables-legacy` and `iptables-nft` are the same program here. */
export const netfilterPrograms: readonly (readonly [string, Program])[] = [
  ['conntrack', instant(conntrack)],
  ['dmesg', instant(dmesg)],
  ['ipset', ipset],
  ['nft', nft],
  ['ufw', ufw],
  ['ipvsadm', instant(ipvsadm)],
  ...['iptables', 'ip6tables'].flatMap((family) =>
    ['', '-legacy', '-nft'].flatMap(
      (backend) =>
        [
          [family + backend, instant(iptables)],
          [`${family}${backend}-save`, instant(iptablesSave)],
          [`${family}${backend}-restore`, iptablesRestore],
        ] as const,
    ),
  ),
];
