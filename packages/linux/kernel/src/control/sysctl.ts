// `sysctl net.…`: the settings of a namespace that mean something here.

import type { Kernel } from '../kernel.js';
import { parseLinkSysctl } from '../link-sysctls.js';
import { type Refused, noSuchNetns } from '../refusal.js';
import {
  GLOBAL_SYSCTLS,
  HOST_NETNS,
  type Tunables,
  canonicalSysctl,
  formatTunable,
  isTunable,
  withTunable,
} from '../tunables.js';
import { setForwarding6, setIpv6, setLinkIpv6 } from './ipv6.js';
import { setForwarding } from './netns.js';

const IP_FORWARD = ['net.ipv4.ip_forward', 'net.ipv4.conf.all.forwarding'];
const IPV6_CONF = /^net\.ipv6\.conf\.([^.]+)\.(disable_ipv6|forwarding)$/;

/** Whether the kernel acts on the sysctl `key`. */
export function isEffectiveSysctl(key: string): boolean {
  return isTunable(canonicalSysctl(key)) || IP_FORWARD.includes(key) || IPV6_CONF.test(key);
}

/** A refusal in strerror(3)'s words. `key` as sysctl(8) writes it. */
export function setSysctl(kernel: Kernel, netns: string, key: string, value: string): Refused | undefined {
  const global = GLOBAL_SYSCTLS.find((each) => each === canonicalSysctl(key));
  if (global !== undefined) return setGlobal(kernel, netns, global, value);
  if (isTunable(key)) return setTunable(kernel, netns, key, value);
  if (!isEffectiveSysctl(key) && parseLinkSysctl(key) !== undefined) return setOfLink(kernel, netns, key, value);
  const number = /^\s*(\d+)\s*$/.exec(value)?.[1];
  if (number === undefined) return { refused: 'Invalid argument' };
  const on = Number(number) !== 0;
  if (IP_FORWARD.includes(key)) return setForwarding(kernel, netns, on);
  const [, name = '', what] = IPV6_CONF.exec(key) ?? [];
  if (what === undefined) return { refused: 'No such file or directory' };
  if (what === 'forwarding') return setForwarding6(kernel, netns, on);
  if (name === 'all') return setIpv6(kernel, netns, !on);
  if (name === 'default') {
    kernel.port.emit({ type: 'Ipv6Set', netns, enabled: !on });
    return undefined;
  }
  const link = kernel.linkByName(netns, name);
  return link === undefined ? { refused: 'No such file or directory' } : setLinkIpv6(kernel, link, !on);
}

function setOfLink(kernel: Kernel, netns: string, key: string, text: string): Refused | undefined {
  const { link: name, setting } = parseLinkSysctl(key)!;
  const link = kernel.linkByName(netns, name);
  if (link === undefined) return { refused: 'No such file or directory' };
  if (!/^\s*-?\d+\s*$/.test(text)) return { refused: 'Invalid argument' };
  kernel.port.emit({ type: 'LinkSysctlSet', link: link.index, setting, value: String(Number(text)) });
  return undefined;
}

/** Each namespace has a copy of the host's value. */
function setGlobal(kernel: Kernel, netns: string, key: keyof Tunables, text: string): Refused | undefined {
  if (netns !== HOST_NETNS) return { refused: 'Permission denied' };
  return [...kernel.tables.netns.keys()].map((each) => setTunable(kernel, each, key, text))[0];
}

/** Records a value that differs from the namespace's present one. */
export function setTunable(kernel: Kernel, netns: string, key: keyof Tunables, text: string): Refused | undefined {
  const before = kernel.tables.netns.get(netns)?.tunables;
  if (before === undefined) return noSuchNetns(netns);
  const after = withTunable(before, key, text);
  if (after === undefined) return { refused: 'Invalid argument' };
  const value = formatTunable(after, key);
  if (value !== formatTunable(before, key)) kernel.port.emit({ type: 'SysctlSet', netns, key, value });
  return undefined;
}
