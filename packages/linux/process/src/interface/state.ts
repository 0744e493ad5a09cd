// A link's flags and state, in the words of netdevice(7) and iproute2.

import { LINK_KINDS, hasArp, type LinkRow } from '@netreel/kernel';
import type { NetView } from '../contract.js';

/** A link works when it is up and has carrier. */
export function isRunning(link: LinkRow): boolean {
  return link.up && link.carrier;
}

/** RFC 2863 operational state as sysfs spells it. */
export function operState(link: LinkRow): 'up' | 'down' | 'unknown' {
  if (link.kind === 'loopback') return 'unknown';
  if (isRunning(link) && !LINK_KINDS[link.kind].hasOperState) return 'unknown';
  return isRunning(link) ? 'up' : 'down';
}

/** Between the angle brackets of `ip link`. */
export function linkFlags(net: NetView, link: LinkRow): string {
  const flags: string[] = [];
  if (link.up && !link.carrier) flags.push('NO-CARRIER');
  flags.push(...LINK_KINDS[link.kind].flags);
  if (!hasArp(link)) flags.push('NOARP');
  if (link.up) flags.push('UP');
  if (isRunning(link)) flags.push('LOWER_UP');
  if (lowerLink(link) !== 0 && busyboxLowerLink(net, link)?.up !== true) flags.push('M-DOWN');
  return flags.join(',');
}

/** Index of the link below or at the other end (IFLA_LINK); 0 when there is none. */
export function lowerLink(link: LinkRow): number {
  return link.peer === 0 ? link.base.parent : link.peer;
}

/** busybox looks the lower link up by its number in its own namespace, so it may find another link, or none. */
export function busyboxLowerLink(net: NetView, link: LinkRow): LinkRow | undefined {
  const number = lowerNumber(net, link);
  return net.links().find((each) => linkNumber(each) === number);
}

/** Interface number. Every namespace counts its own from `lo`, which is 1 in all of them; the others keep here the
 * number that they have on the whole node, as a moved interface does whose number is free, unless they were
 * made in their namespace. */
export function linkNumber(link: LinkRow): number {
  return link.kind === 'loopback' ? 1 : link.base.number ?? link.index;
}

/** The number of the link below or at the other end, as its own namespace counts; 0 when there is none. */
export function lowerNumber(net: NetView, link: LinkRow): number {
  return net.link(lowerLink(link))?.base.number ?? lowerLink(link);
}

/** `txqueuelen`. Virtual devices have no queue; lo keeps the old default. */
export function queueLength(link: LinkRow): number {
  if (link.kind === 'tun') return 500;
  if (link.kind === 'ifb') return 32;
  return LINK_KINDS[link.kind].isVirtual ? 0 : 1000;
}

/**
 * Linux shows `noop` until a link has first been up. This kernel does not record that, and always shows the discipline.
 */
export function queueDiscipline(net: NetView, link: LinkRow): string {
  return net.namespace().qdiscs.find((row) => row.link === link.index && row.parent === 0)?.settings.kind
    ?? 'noqueue';
}
