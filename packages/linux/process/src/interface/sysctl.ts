// The settings of /proc/sys/net that have an effect here. proc(5), Documentation/networking/ip-sysctl.rst.

import { DEFAULT_TUNABLES, LINK_SYSCTLS, canonicalSysctl, formatTunable, isEffectiveSysctl, isTunable, linkSysctl,
  parseLinkSysctl } from '@netreel/kernel';
import { ipv6Groups } from '@netreel/wire';
import type { NetView } from '../contract.js';
import { addresses6Of, scopeOf } from './addresses6.js';
import { linkNumber } from './state.js';

const ROOT = '/proc/sys/net/';
const IP_FORWARD = ['ipv4/ip_forward', 'ipv4/conf/all/forwarding'];
const CONF = 'ipv6/conf/';

/** The value of a setting, without a newline; undefined if it does not exist. */
export function readSysctl(net: NetView, path: string): string | undefined {
  if (!path.startsWith(ROOT)) return undefined;
  const key = path.slice(ROOT.length);
  const namespace = net.namespace();
  const dotted = canonicalSysctl(`net.${key.replaceAll('/', '.')}`);
  if (key === 'netfilter/nf_conntrack_count') {
    return String(net.gauges.flows()?.count ?? net.filter?.()?.flows.size ?? 0);
  }
  if (isTunable(dotted)) return formatTunable(namespace.tunables, dotted);
  if (IP_FORWARD.includes(key)) return namespace.forwarding ? '1' : '0';
  const kept = isEffectiveSysctl(dotted) ? undefined : parseLinkSysctl(dotted);
  if (kept !== undefined) {
    const own = net.links().find((each) => each.name === kept.link);
    return own && linkSysctl(own, kept.setting, namespace);
  }
  const [name = '', what, ...more] = key.startsWith(CONF) ? key.slice(CONF.length).split('/') : [];
  if (more.length > 0) return undefined;
  const link = net.links().find((each) => each.name === name);
  if (link === undefined && name !== 'all' && name !== 'default') return undefined;
  if (what === 'forwarding') return namespace.forwarding6 ? '1' : '0';
  if (what !== 'disable_ipv6') return undefined;
  // A host counts as having IPv6 even if the ports of its bridges do not.
  const speaks = link?.ipv6 ?? (namespace.ipv6 || net.linkLocal === true);
  return speaks ? '0' : '1';
}

/** Names in a folder below /proc/sys; undefined when it is none. */
export function listSysctl(net: NetView, folder: string): readonly string[] | undefined {
  switch (folder) {
    case '/proc/sys': return ['net'];
    case '/proc/sys/net': return ['bridge', 'core', 'ipv4', 'ipv6', 'netfilter', 'nf_conntrack_max'];
    case '/proc/sys/net/bridge': case '/proc/sys/net/core': case '/proc/sys/net/netfilter':
    case '/proc/sys/net/ipv4/conf/all': case '/proc/sys/net/ipv4/conf/default':
      return tunablesBelow(`net.${folder.slice(ROOT.length).replaceAll('/', '.')}.`);
    case '/proc/sys/net/ipv4': return ['conf', 'ip_forward', 'neigh', ...tunablesBelow('net.ipv4.')];
    case '/proc/sys/net/ipv6': return ['conf', 'neigh', ...tunablesBelow('net.ipv6.')];
    case '/proc/sys/net/ipv4/conf':
    case '/proc/sys/net/ipv6/conf': return ['all', 'default', ...net.links().map(({ name }) => name)].sort();
    case '/proc/sys/net/ipv6/conf/all': case '/proc/sys/net/ipv6/conf/default': return ['disable_ipv6', 'forwarding'];
    default: return listOfLinks(net, folder);
  }
}

/** The folders that have one for each interface, and those below them. */
function listOfLinks(net: NetView, folder: string): readonly string[] | undefined {
  const [, family, group, link] = /^\/proc\/sys\/net\/(ipv[46])\/(conf|neigh)(?:\/([^/]+))?$/.exec(folder) ?? [];
  const names = net.links().map(({ name }) => name);
  if (family === undefined || link === undefined) return family === undefined ? undefined : names.sort();
  const prefix = `${family}.${group}.`;
  return names.includes(link)
    ? [...LINK_SYSCTLS.keys()].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)).sort()
    : undefined;
}

function tunablesBelow(prefix: string): string[] {
  return Object.keys(DEFAULT_TUNABLES).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length))
    .filter((name) => !name.includes('.'));
}

const SCOPES = { global: '00', host: '10', link: '20' } as const;

/** /proc/net/if_inet6: address, interface, prefix, scope, flags and name. */
export function ifInet6(net: NetView): string {
  const hex = (value: number): string => value.toString(16).padStart(2, '0');
  return net.links().flatMap((link) => addresses6Of(net, link).map(({ address, prefix, nodad, state }) => {
    const digits = Array.from(ipv6Groups(address), (group) => group.toString(16).padStart(4, '0')).join('');
    const flags = 0x80 + (nodad ? 0x02 : 0) + (state === 'preferred' ? 0 : 0x40);
    return `${digits} ${hex(linkNumber(link))} ${hex(prefix)} ${SCOPES[scopeOf(address)]} ${hex(flags)} ` +
      `${link.name.padStart(8)}\n`;
  })).join('');
}
