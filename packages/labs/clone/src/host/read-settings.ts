// A host's sysctls, the network keys of its daemon, and the files of its resolver and of ufw.

import { SettingProblem, readDaemonSettings, refusedSetting } from '@netreel/engine';
import type { EngineProfile } from '@netreel/sim';
import { parseJson } from '@netreel/text';
import type { BlindSpot, Machine } from './machine.js';
import { withPlainStrings } from './read-firewall.js';
import type { HostState } from './state.js';

export const RESOLV_CONF = '/etc/resolv.conf';
export const UFW_PROFILES = '/etc/ufw/applications.d/profiles';
const UFW_FILES = [
  '/etc/default/ufw',
  '/etc/ufw/ufw.conf',
  '/etc/ufw/sysctl.conf',
  ...['before', 'user', 'after'].flatMap((name) => [`/etc/ufw/${name}.rules`, `/etc/ufw/${name}6.rules`]),
];
/** The keys of the flags that can be repeated. */
const LIST_FLAGS = new Map([
  ['dns', 'dns'],
  ['dns-search', 'dns-search'],
  ['dns-opt', 'dns-opts'],
  ['host-gateway-ip', 'host-gateway-ips'],
]);

export function readSysctls(state: HostState, blind: BlindSpot[]): Machine['sysctls'] {
  const pairs = state.lines('sysctls')?.flatMap((line) => {
    const [, path, value = ''] = /^((?:ipv[46]|bridge)\/\S+):(\d+)$/.exec(line) ?? [];
    return path === undefined || path.includes('/veth') ? [] : [[path, value] as const];
  });
  if (pairs === undefined) {
    blind.push({ reason: 'the sysctls, which could not be read' });
    return {};
  }
  // Without the module br_netfilter these files are missing, and bridges ask no rules.
  const all = new Map([['bridge/bridge-nf-call-iptables', '0'], ['bridge/bridge-nf-call-ip6tables', '0'], ...pairs]);
  for (const [path, value] of pairs) {
    const [, link = 'all', name] = /^ipv4\/conf\/(.+)\/(\w+)$/.exec(path) ?? [];
    const isOfLink = link !== 'all' && link !== 'default';
    if (name === 'forwarding' && isOfLink && link !== 'lo' && value !== all.get('ipv4/ip_forward')) {
      blind.push({ reason: "an interface's own sysctl forwarding", family: 4, link });
    }
    if (name === 'forwarding' || (isOfLink && value === all.get(`ipv4/conf/default/${name}`))) all.delete(path);
  }
  return Object.fromEntries(all);
}

/** The real rules are cloned too, so a key that the simulated version lacks changes only what it writes later. */
export function readDaemon(state: HostState, profile: EngineProfile): Machine['daemon'] {
  const given = new Map<string, unknown>();
  for (const line of state.lines('daemon') ?? []) {
    const [, flag, text = 'true'] = /^--([\w-]+)(?:[ =](\S+))?$/.exec(line) ?? [];
    const [, key, json = ''] = /^"([\w-]+)":(.+)$/.exec(line) ?? [];
    const list = LIST_FLAGS.get(flag ?? '');
    if (key !== undefined) given.set(key, parseJson(json));
    else if (list !== undefined) given.set(list, [given.get(list) ?? [], text.split(',')].flat());
    else if (flag !== undefined) given.set(flag, /^(true|false)$/.test(text) ? text === 'true' : text);
  }
  for (;;) {
    const read = readDaemonSettings(Object.fromEntries(given));
    const problem = read instanceof SettingProblem ? read : refusedSetting(read, profile);
    if (!given.delete(problem?.key ?? '')) break;
  }
  return Object.fromEntries(
    [...given].filter(([key, value]) => Object.keys(readDaemonSettings({ [key]: value })).length),
  );
}

export function readFiles(state: HostState): Machine['files'] {
  // Docker, too, looks behind the stub of systemd-resolved.
  const isStub = /^nameserver\s+127\.0\.0\.53$/m.test(state.text(RESOLV_CONF) ?? '');
  const resolver = (isStub ? state.lines('/run/systemd/resolve/resolv.conf') : undefined) ?? state.lines(RESOLV_CONF);
  const files = [
    [RESOLV_CONF, resolver?.filter((line) => /^(nameserver|search|domain|options)\s/.test(line)).join('\n')],
    [UFW_PROFILES, state.text('ufw-applications')?.replace(/^\[.*/gm, '$&\ntitle=cloned\ndescription=cloned')],
    ...UFW_FILES.map((path) => [
      path,
      state
        .lines(path)
        ?.filter((line) => !/^\s*#/.test(line) || /^### (tuple|(END )?(RULES|LOGGING|RATE LIMITING)) ###/.test(line))
        .map(withPlainStrings)
        .join('\n'),
    ]),
  ];
  return Object.fromEntries(files.filter(([, text]) => text));
}
