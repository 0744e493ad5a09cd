// `ip route`. Texts of iproute2 6.1.

import type { RouteRow } from '@netreel/kernel';
import { type LinkRow, type NetView, isRunning, listedRoutes, routeTowards } from '@netreel/process';
import { type Ipv4, formatIpv4, isLoopbackIpv4, networkOf, parseCidr, parseIpv4 } from '@netreel/wire';
import { IP_ROUTE_USAGE } from '../../usage/iproute2.js';
import { type Call, REFUSED, WRONG_CALL } from './call.js';
import type { JsonValue } from './json.js';

interface Target { readonly destination: Ipv4; readonly prefix: number }

/** What a line of the table says, in its order; -1 and empty for what it does not. */
interface Told {
  readonly dst: string; readonly gateway: string; readonly dev: string; readonly kernel: boolean;
  readonly prefsrc: string; readonly metric: number; readonly linkDown: boolean;
}

/** What selects routes, or makes one. */
interface Words {
  target: Target | undefined;
  gateway: Ipv4;
  link: LinkRow | undefined;
  source: Ipv4;
  metric: number | undefined;
  any: boolean;
}

function readTarget(text: string): Target | undefined {
  if (text === 'default' || text === 'any' || text === 'all') return { destination: 0, prefix: 0 };
  const address = parseIpv4(text);
  if (address !== undefined) return { destination: address, prefix: 32 };
  const cidr = parseCidr(text);
  return cidr === undefined ? undefined : { destination: cidr.address, prefix: cidr.prefix };
}

/** Reads the rest of the line; a number is the exit status of a wrong one. */
function readWords(call: Call): Words | number {
  const words: Words = { target: undefined, gateway: 0, link: undefined, source: 0, metric: undefined, any: false };
  for (let word = call.next(); word !== undefined; word = call.next()) {
    words.any = true;
    switch (word) {
      case 'dev': case 'oif': {
        const name = call.next() ?? '';
        words.link = call.linkNamed(name);
        if (words.link === undefined) return call.noDevice(name);
        break;
      }
      case 'via': case 'src': {
        const text = call.next() ?? '';
        const address = parseIpv4(text);
        if (address === undefined) return notAddress(call, text);
        words[word === 'via' ? 'gateway' : 'source'] = address;
        break;
      }
      case 'metric': case 'priority': case 'preference': words.metric = Number(call.next()); break;
      case 'proto': case 'scope': case 'table': case 'mtu': case 'from': case 'iif': call.next(); break;
      case 'onlink': case 'cache': case 'unicast': break;
      default: {
        const text = /^(to|exact|root|match)$/.test(word) ? call.next() ?? '' : word;
        words.target = readTarget(text);
        if (words.target === undefined) return notAddress(call, text);
      }
    }
  }
  return words;
}

function notAddress(call: Call, text: string): number {
  return call.fail(`Error: any valid prefix is expected rather than "${text}".`);
}

export function showRoutes(call: Call): number {
  const { sys: { net }, options } = call;
  const words = readWords(call);
  if (typeof words === 'number') return words;
  const rows = options.family === 'inet6' ? [] : selected(net, words);
  if (options.json) {
    call.report(rows.map((row) => routeJson(told(net, row))));
    return 0;
  }
  for (const row of rows) call.print(`${routeText(told(net, row), words.link !== undefined)}\n`);
  return 0;
}

function selected(net: NetView, { target, gateway, link }: Words): readonly RouteRow[] {
  return listedRoutes(net).filter((row) => (link === undefined || row.link === link.index)
    && (gateway === 0 || row.gateway === gateway)
    && (target === undefined || (row.destination === target.destination && row.prefix === target.prefix)));
}

function told(net: NetView, row: RouteRow): Told {
  const link = net.link(row.link)!;
  // The route that came with an address names it as its source.
  const own = row.gateway !== 0 ? undefined : link.addresses.find(({ address, prefix }) =>
    prefix === row.prefix && networkOf(address, prefix) === row.destination);
  const source = row.source !== 0 ? row.source : own?.address ?? 0;
  return {
    dst: row.prefix === 0 ? 'default' : `${formatIpv4(row.destination)}${row.prefix === 32 ? '' : `/${row.prefix}`}`,
    gateway: row.gateway === 0 ? '' : formatIpv4(row.gateway), dev: link.name,
    kernel: own !== undefined, prefsrc: source === 0 ? '' : formatIpv4(source), metric: row.metric,
    linkDown: !isRunning(link),
  };
}

function routeText({ dst, gateway, dev, kernel, prefsrc, metric, linkDown }: Told, withoutDevice: boolean): string {
  return `${dst} ${gateway === '' ? '' : `via ${gateway} `}${withoutDevice ? '' : `dev ${dev} `}`
    + `${kernel ? 'proto kernel ' : ''}${gateway === '' ? 'scope link ' : ''}${prefsrc === '' ? '' : `src ${prefsrc} `}`
    + `${metric === 0 ? '' : `metric ${metric} `}${linkDown ? 'linkdown ' : ''}`;
}

function routeJson({ dst, gateway, dev, kernel, prefsrc, metric, linkDown }: Told): JsonValue {
  return { dst, ...(gateway === '' ? {} : { gateway }), dev, ...(kernel ? { protocol: 'kernel' } : {}),
    ...(gateway === '' ? { scope: 'link' } : {}), ...(prefsrc === '' ? {} : { prefsrc }),
    ...(metric === 0 ? {} : { metric }), flags: linkDown ? ['linkdown'] : [] };
}

/** `add`, `replace`, `change`, `append`; `replaces` when one that is there gives way. */
export function addRoute(call: Call, replaces: boolean): number {
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (!words.any) return call.fail(IP_ROUTE_USAGE, WRONG_CALL);
  const { netns } = call.sys.net;
  const { target, gateway, link, source, metric = 0 } = words;
  const { destination, prefix } = target ?? { destination: 0, prefix: 0 };
  if (gateway === 0 && link === undefined) return call.fail('RTNETLINK answers: No such device', REFUSED);
  const route = { netns, destination, prefix, gateway, link: link ?? 0, source, metric };
  return call.change((control) => {
    if (replaces) control.deleteRoute({ netns, destination, prefix, gateway: 0, link: 0, metric });
    return control.addRoute(route);
  });
}

export function deleteRoute(call: Call): number {
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (words.target === undefined) return call.fail(IP_ROUTE_USAGE, WRONG_CALL);
  const { netns } = call.sys.net;
  const { target, gateway, link, metric } = words;
  return call.change((control) => control.deleteRoute({ netns, ...target, gateway, link: link ?? 0,
    ...(metric === undefined ? {} : { metric }) }));
}

export function flushRoutes(call: Call): number {
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (!words.any) return call.fail('"ip route flush" requires arguments.');
  const { net } = call.sys;
  for (const { destination, prefix, gateway, link, metric } of selected(net, words)) {
    const status = call.change((control) => control.deleteRoute({ netns: net.netns, destination, prefix, gateway, link,
      metric }));
    if (status !== 0) return status;
  }
  return 0;
}

export function getRoute(call: Call): number {
  const { sys: { net }, options } = call;
  const text = call.peek() ?? '';
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (words.target === undefined) return call.fail('need at least a destination address');
  const target = words.target.destination;
  const isOwn = isLoopbackIpv4(target)
    || net.links().some((link) => link.up && link.addresses.some(({ address }) => address === target));
  const row = isOwn ? undefined : routeTowards(net, target);
  if (!isOwn && row === undefined) return call.fail('RTNETLINK answers: Network is unreachable', REFUSED);
  const link = row === undefined ? undefined : net.link(row.link)!;
  const dst = text.split('/')[0]!;
  const dev = link?.name ?? 'lo';
  const chosen = row === undefined ? target : row.source === 0 ? link!.addresses[0]?.address ?? 0 : row.source;
  const prefsrc = formatIpv4(chosen);
  const gateway = row === undefined || row.gateway === 0 ? '' : formatIpv4(row.gateway);
  if (options.json) {
    call.report([{ ...(isOwn ? { type: 'local' } : {}), dst, ...(gateway === '' ? {} : { gateway }), dev, prefsrc,
      flags: [], uid: 0, cache: isOwn ? ['local'] : [] }]);
    return 0;
  }
  const way = gateway === '' ? '' : `via ${gateway} `;
  call.print(`${isOwn ? 'local ' : ''}${dst} ${way}dev ${dev} src ${prefsrc} uid 0 \n`
    + `    cache ${isOwn ? '<local> ' : ''}\n`);
  return 0;
}
