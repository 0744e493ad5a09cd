// What busybox' ip changes: addresses, routes and links. Texts of busybox 1.35.

import { type RouteMetricsRow, parseRouteMetrics } from '@netreel/kernel';
import type { LinkRow, NetControl, Sys } from '@netreel/process';
import { type Ipv4, networkOf, parseCidr, parseIpv4, parseMac } from '@netreel/wire';
import { changeRoute6, namesIpv6, readPrefix6, readRoute6 } from '../../interface/change6.js';
import { changed } from '../../interface/control.js';
import { reportIneffective } from '../../interface/route-metrics.js';

/** Exit status of what the kernel refused. */
const REFUSED = 2;

function fail(sys: Sys, text: string, status = 1): number {
  sys.stderr(`ip: ${text}\n`);
  return status;
}

function ask(sys: Sys, change: (control: NetControl) => unknown, call = 'RTNETLINK answers'): number {
  const reason = changed(sys.net, change);
  return reason === undefined ? 0 : fail(sys, `${call}: ${reason}`, REFUSED);
}

function linkNamed(sys: Sys, name: string | undefined): LinkRow | undefined {
  return sys.net.links().find((link) => link.name === name);
}

/** `ip addr add|del ADDRESS dev IFACE`. */
export function changeAddress(sys: Sys, verb: 'add' | 'del', words: readonly string[]): number {
  let text = '';
  let device: string | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === 'dev') device = words[++at];
    else if (word === 'brd' || word === 'broadcast' || word === 'scope' || word === 'label') at++;
    else text = word === 'local' ? words[++at] ?? '' : word;
  }
  if (device === undefined) return fail(sys, 'need "dev IFACE"');
  const link = linkNamed(sys, device);
  if (link === undefined) return fail(sys, `can't find device '${device}'`);
  const six = readPrefix6(text);
  if (six !== undefined) {
    return ask(sys, (control) => (verb === 'add' ? control.addAddress6(link, six.address, six.prefix)
      : control.deleteAddress6(link, six.address)));
  }
  const address = parseIpv4(text);
  const cidr = address === undefined ? parseCidr(text) : { address, prefix: 32 };
  if (cidr === undefined) return fail(sys, `an inet prefix is expected rather than "${text.split('/')[0]!}"`);
  return ask(sys, (control) => (verb === 'add' ? control.addAddress(link, cidr.address, cidr.prefix)
    : control.deleteAddress(link, cidr.address, cidr.prefix)));
}

/** `ip addr flush dev IFACE`. */
export function flushAddresses(sys: Sys, words: readonly string[]): number {
  const name = words[0] === 'dev' ? words[1] : words[0];
  if (name === undefined) return fail(sys, 'flush requires arguments');
  const link = linkNamed(sys, name);
  if (link === undefined) return fail(sys, `can't find device '${name}'`);
  for (const { address, prefix } of [...link.addresses]) {
    const status = ask(sys, (control) => control.deleteAddress(link, address, prefix));
    if (status !== 0) return status;
  }
  return 0;
}

interface Route { destination: Ipv4; prefix: number; gateway: Ipv4; link: LinkRow | undefined; source: Ipv4;
  metric: number | undefined; metrics: RouteMetricsRow }
type RouteVerb = 'add' | 'del' | 'replace';

/** `ip route add|del|replace …`. Busybox knows two of a route's metrics. */
export function changeRoute(sys: Sys, verb: RouteVerb, words: readonly string[], isIpv6: boolean): number {
  const parsed = parseRouteMetrics(words, ['mtu', 'advmss']);
  if (typeof parsed === 'string') return fail(sys, parsed.trim());
  if (verb !== 'del') reportIneffective(sys, parsed.metrics);
  return (isIpv6 || namesIpv6(words) ? changeRouteOf6 : changeRouteOf4)(sys, verb, parsed.rest, parsed.metrics);
}

function changeRouteOf4(sys: Sys, verb: RouteVerb, words: readonly string[], metrics: RouteMetricsRow): number {
  const route: Route = { destination: 0, prefix: 0, gateway: 0, link: undefined, source: 0, metric: undefined,
    metrics };
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    const value = words[at + 1] ?? '';
    if (word === 'dev') {
      at++;
      route.link = linkNamed(sys, value);
      if (route.link === undefined) return fail(sys, `can't find device '${value}'`);
    } else if (word === 'via' || word === 'src') {
      at++;
      const address = parseIpv4(value);
      if (address === undefined) return fail(sys, `an inet address is expected rather than "${value}"`);
      route[word === 'via' ? 'gateway' : 'source'] = address;
    } else if (word === 'metric') {
      at++;
      route.metric = Number(value);
    } else if (word === 'proto' || word === 'scope' || word === 'table') at++;
    else if (word !== 'to' && word !== 'default') {
      const address = parseIpv4(word);
      const target = address === undefined ? parseCidr(word) : { address, prefix: 32 };
      if (target === undefined) return fail(sys, `an inet prefix is expected rather than "${word}"`);
      route.destination = target.address;
      route.prefix = target.prefix;
    }
  }
  return askForRoute(sys, verb, route);
}

function changeRouteOf6(sys: Sys, verb: RouteVerb, words: readonly string[], metrics: RouteMetricsRow): number {
  const route = readRoute6(sys.net, words);
  if (!('expected' in route)) return ask(sys, (control) => changeRoute6(control, sys.net.netns, verb, route, metrics));
  const { expected, word } = route;
  return fail(sys, expected === 'device' ? `can't find device '${word}'`
    : expected === 'number' ? `invalid number '${word}'` : `an inet6 ${expected} is expected rather than "${word}"`);
}

function askForRoute(sys: Sys, verb: RouteVerb, route: Route): number {
  const { netns } = sys.net;
  const { gateway, link, source, metric } = route;
  const { destination, prefix, metrics } = route;
  if (verb !== 'del' && gateway === 0 && link === undefined) return fail(sys, 'RTNETLINK answers: No such device',
    REFUSED);
  if (networkOf(destination, prefix) !== destination) return fail(sys, 'RTNETLINK answers: Invalid argument', REFUSED);
  return ask(sys, (control) => {
    const old = { netns, destination, prefix, gateway: verb === 'del' ? gateway : 0, link: verb === 'del' ? link ?? 0
      : 0,
      ...(metric === undefined ? {} : { metric }) };
    const deleted = verb === 'add' ? undefined : control.deleteRoute(old);
    if (verb === 'del') return deleted;
    return control.addRoute({ netns, destination, prefix, gateway, link: link ?? 0, source, metric: metric ?? 0,
      metrics });
  });
}

/** `ip link add [link IFACE] NAME [address MAC] type TYPE`, `ip link del NAME`. */
export function addOrDeleteLink(sys: Sys, verb: 'add' | 'del', words: readonly string[]): number {
  const { netns } = sys.net;
  if (verb === 'del') {
    const name = words[0] === 'dev' ? words[1] : words[0];
    const link = linkNamed(sys, name);
    return link === undefined ? fail(sys, `can't find device '${name ?? ''}'`, REFUSED)
      : ask(sys, (control) => control.deleteLink(link));
  }
  const type = words.indexOf('type');
  const named = words.slice(0, type < 0 ? words.length : type);
  const valueOf = (word: string): string | undefined =>
    (named.includes(word) ? named[named.indexOf(word) + 1] : undefined);
  const name = named.find((word, at) => !['link', 'address', 'dev', 'name'].includes(word)
    && !['link', 'address'].includes(named[at - 1] ?? ''));
  const mac = parseMac(valueOf('address') ?? '');
  if (name === undefined || type < 0) return fail(sys, 'not enough information: "type" argument is required');
  const spec = { netns, name, ...(mac === undefined ? {} : { mac }) };
  switch (words[type + 1]) {
    case 'bridge': return ask(sys, (control) => control.addBridge(spec));
    case 'wireguard': return ask(sys, (control) => control.typed.addWireguard(spec));
    case 'ifb': return ask(sys, (control) => control.addDummy({ ...spec, kind: 'ifb' }));
    case 'dummy': return ask(sys, (control) => control.addDummy(spec));
    case 'vlan': {
      const parent = linkNamed(sys, valueOf('link'));
      if (parent === undefined) return fail(sys, `can't find device '${valueOf('link') ?? ''}'`);
      return ask(sys, (control) => control.addVlan({ ...spec, parent, number: Number(words[type + 3]) }));
    }
    default: return fail(sys, 'RTNETLINK answers: Operation not supported', REFUSED);
  }
}

/** `ip link set [dev] IFACE CHANGES`. */
export function setLink(sys: Sys, words: readonly string[]): number {
  const [name, ...changes] = words[0] === 'dev' ? words.slice(1) : words;
  if (name === undefined) return fail(sys, '"dev" requires an argument', REFUSED);
  const link = linkNamed(sys, name);
  if (link === undefined) {
    return fail(sys, `${changes[0] === 'name' ? 'SIOCSIFNAME' : 'SIOCGIFFLAGS'}: No such device`, REFUSED);
  }
  for (let at = 0; at < changes.length; at++) {
    const word = changes[at]!;
    const value = changes[at + 1] ?? '';
    if (!['up', 'down', 'nomaster'].includes(word)) at++;
    const status = setOne(sys, link, word, value);
    if (status !== 0) return status;
  }
  return 0;
}

function setOne(sys: Sys, link: LinkRow, word: string, value: string): number {
  switch (word) {
    case 'up': return ask(sys, (control) => control.setUp(link), 'SIOCSIFFLAGS');
    case 'down': return ask(sys, (control) => control.setDown(link), 'SIOCSIFFLAGS');
    case 'mtu':
      if (!/^\d+$/.test(value)) return fail(sys, `invalid argument '${value}' to 'mtu'`, REFUSED);
      return ask(sys, (control) => control.setMtu(link, Number(value)), 'SIOCSIFMTU');
    case 'address': {
      const mac = parseMac(value);
      return mac === undefined ? fail(sys, `"${value}" is invalid lladdr`, REFUSED)
        : ask(sys, (control) => control.setMac(link, mac), 'SIOCSIFHWADDR');
    }
    case 'name': return ask(sys, (control) => control.setNetns(link, sys.net.netns, value), 'SIOCSIFNAME');
    case 'nomaster': return ask(sys, (control) => control.noMaster(link));
    case 'master': {
      const master = linkNamed(sys, value);
      return master === undefined ? fail(sys, `can't find device '${value}'`)
        : ask(sys, (control) => control.setMaster(link, master));
    }
    // The simulated devices queue nothing, and hear everything that their bridge sends them.
    case 'qlen': case 'txqueuelen': case 'promisc': case 'arp': case 'multicast': return 0;
    default: return fail(sys, `either "dev" is duplicate, or "${word}" is garbage`, REFUSED);
  }
}
