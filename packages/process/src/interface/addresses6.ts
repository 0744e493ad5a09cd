// The IPv6 addresses of an interface as `ip` and `ifconfig` show them.

import type { Address6Row, LinkRow } from '@netreel/kernel';
import { IPV6_LOOPBACK, isLinkLocalIpv6, linkLocalOf, type Ipv6 } from '@netreel/wire';
import type { NetView } from '../contract.js';
import { isRunning } from './state.js';

const LINK_PREFIX = 64;

/** Those it has; a port of a host's bridge has one that nobody can reach, and that no table holds. */
export function addresses6Of(net: NetView, link: LinkRow): readonly Address6Row[] {
  if (link.ipv6) return link.addresses6;
  if (net.linkLocal !== true || link.kind === 'loopback' || !isRunning(link)) return [];
  return [{ address: linkLocalOf(link.mac), prefix: LINK_PREFIX, nodad: false, state: 'preferred' }];
}

/** How far an address reaches (RFC 4007). */
export function scopeOf(address: Ipv6): 'host' | 'link' | 'global' {
  return address === IPV6_LOOPBACK ? 'host' : isLinkLocalIpv6(address) ? 'link' : 'global';
}

/** `inet6 …` without its indentation, as busybox' `ip` writes it: flags that it has no name for as a number. */
export function ipInet6({ address, prefix, nodad, state }: Address6Row): string {
  const flags = (nodad ? 0x02 : 0) + (state === 'duplicate' ? 0x08 : 0);
  return `inet6 ${address}/${prefix} scope ${scopeOf(address)} ${state === 'preferred' ? '' : 'tentative '}` +
    `${flags === 0 ? '' : `flags ${String(flags).padStart(2, '0')} `}`;
}
