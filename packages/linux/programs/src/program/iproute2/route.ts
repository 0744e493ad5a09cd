// `ip route`. Texts of iproute2 6.1.

import { type PolicyRouteRow, ROUTE_TABLES, type RouteMetricsRow, formatDestination, formatRouteMetrics, lookUpRoute,
  parseRouteMetrics, routesOfTable } from '@netreel/kernel';
import { type LinkRow, type NetView, isRunning } from '@netreel/process';
import { SECOND } from '@netreel/sim';
import { type Ipv4, broadcastOf, formatIpv4, isLoopbackIpv4, networkOf, parseIpv4 } from '@netreel/wire';
import { metricsJson, reportIneffective } from '../../interface/route-metrics.js';
import { errorText } from '../../usage.js';
import { IP_ROUTE_USAGE } from '../../usage/iproute2.js';
import { Call, REFUSED, WRONG_CALL } from './call.js';
import type { JsonValue } from './json.js';
import { readTable, tableNames } from './rule.js';
import { type Target, readTarget } from './target.js';

/** A route as it is listed. Table local follows from the addresses. */
type Listed = Omit<PolicyRouteRow, 'kind'> & { readonly kind: PolicyRouteRow['kind'] | 'local' | 'broadcast' };

/** What selects routes, or makes one. */
interface Words {
  target?: Target | undefined;
  gateway: Ipv4;
  link?: LinkRow | undefined;
  source: Ipv4;
  metric?: number;
  metrics?: RouteMetricsRow;
  /** 0 for all. */
  table: number;
  kind?: PolicyRouteRow['kind'];
  /** Of `ip route get`. */
  from: Ipv4;
  inLink?: LinkRow | undefined;
  mark: number;
  any: boolean;
}

/** Reads the rest of the line; a number is the exit status of a wrong one. */
function readWords(whole: Call): Words | number {
  const parsed = parseRouteMetrics(whole.rest());
  if (typeof parsed === 'string') return whole.fail(parsed, WRONG_CALL);
  const { metrics, rest } = parsed;
  const call = new Call(whole.sys, whole.options, rest);
  const words: Words = { gateway: 0, source: 0, metrics, table: ROUTE_TABLES.main, from: 0, mark: 0, any: false };
  for (let word = call.next(); word !== undefined; word = call.next()) {
    words.any = true;
    const status = readWord(call, word, words);
    if (status !== undefined) return status;
  }
  return words;
}

function readWord(call: Call, word: string, words: Words): number | undefined {
  const notAddress = (text: string): number => call.fail(`Error: any valid prefix is expected rather than "${text}".`);
  switch (word) {
    case 'dev': case 'oif': case 'iif': {
      const name = call.next() ?? '';
      const link = words[word === 'iif' ? 'inLink' : 'link'] = call.linkNamed(name);
      return link === undefined ? call.noDevice(name) : undefined;
    }
    case 'via': case 'src': case 'from': {
      const text = call.next() ?? '';
      const address = parseIpv4(text);
      if (address === undefined) return notAddress(text);
      words[word === 'via' ? 'gateway' : word === 'src' ? 'source' : word] = address;
      return undefined;
    }
    case 'table': {
      const text = call.next() ?? '';
      const table = text === 'all' ? 0 : readTable(call.sys, text);
      words.table = table ?? 0;
      return table !== undefined ? undefined
        : call.fail(`Error: argument "${text}" is wrong: "table" value is invalid\n`, WRONG_CALL);
    }
    case 'metric': case 'priority': case 'preference': case 'mark': {
      const text = call.next() ?? '';
      words[word === 'mark' ? word : 'metric'] = Number(text);
      return /^(\d{1,9}|0x[\da-f]{1,8})$/i.test(text) ? undefined
        : call.fail(`Error: argument "${text}" is wrong: "${word}" value is invalid\n`, WRONG_CALL);
    }
    case 'unicast': case 'blackhole': case 'unreachable': case 'prohibit': case 'throw':
      words.kind = word; return undefined;
    case 'proto': case 'scope': call.next(); return undefined;
    case 'onlink': case 'cache': case 'type': return undefined;
    case 'local': case 'broadcast': case 'throw': case 'nexthop':
      return call.fail(`ip: "${word}" of a route is not simulated`);
    default: {
      const text = /^(to|exact|root|match)$/.test(word) ? call.next() ?? '' : word;
      words.target = readTarget(text);
      return words.target === undefined ? notAddress(text) : undefined;
    }
  }
}

export function showRoutes(call: Call): number {
  const { sys: { net }, options } = call;
  const words = readWords(call);
  if (typeof words === 'number') return words;
  const rows = options.family === 'inet6' ? [] : selected(net, words);
  const fields = rows.map((row) => fieldsOf(call.sys, row, words.table === 0, options.json));
  if (options.json) call.report(fields);
  else for (const each of fields) call.print(`${routeText(words.link === undefined ? each : { ...each, dev: '' })}\n`);
  return 0;
}

/** The routes of all tables, as `ip -j route` has them, but with their metrics as text. */
export const listedRoutes = (sys: Call['sys']): Fields[] =>
  selected(sys.net, { gateway: 0, source: 0, table: 0, from: 0, mark: 0, any: false })
    .map((row) => fieldsOf(sys, row, true, false));

/** Each table by destination, then longest prefix first. */
function selected(net: NetView, { target, gateway, link, table, kind }: Words): readonly Listed[] {
  const netns = net.namespace();
  const tables = table !== 0 ? [table]
    : [...new Set([...netns.policy.routes.map((row) => row.table), ROUTE_TABLES.main, ROUTE_TABLES.local])];
  return tables.sort((a, b) => a % 256 - b % 256)
    .flatMap((each) => [...each === ROUTE_TABLES.local ? localRoutes(net) : routesOfTable(netns, each)]
      .sort((a, b) => a.destination - b.destination || (each === ROUTE_TABLES.local ? 0 : b.prefix - a.prefix)))
    .filter((row) => (link === undefined || row.link === link.index) && (gateway === 0 || row.gateway === gateway)
      && (target === undefined || (row.destination === target.destination && row.prefix === target.prefix))
      && (kind ?? row.kind) === row.kind);
}

function localRoutes(net: NetView): Listed[] {
  const links = net.links().filter(({ up, kind }) => up || kind !== 'loopback');
  return links.flatMap(({ index: link, kind, addresses, up }) =>
    addresses.flatMap(({ address, prefix }): Listed[] => {
      const own: Listed = { table: ROUTE_TABLES.local, kind: 'local', destination: address, prefix: 32, gateway: 0,
        link, source: address, metric: 0 };
      return [...kind === 'loopback' && prefix < 32 ? [{ ...own, destination: networkOf(address, prefix), prefix }]
        : [],
        own, ...prefix > 30 || !up ? []
          : [{ ...own, kind: 'broadcast' as const, destination: broadcastOf(address, prefix) }]];
    }));
}

type Fields = Readonly<Record<string, JsonValue>>;

/** By their names in JSON, in the order of the line. Those that a route lacks are left out. */
function fieldsOf(sys: Call['sys'], row: Listed, namesTable: boolean, isJson: boolean): Fields {
  const link = sys.net.link(row.link);
  // The route that came with an address names it as its source.
  const own = row.gateway !== 0 || row.table !== ROUTE_TABLES.main ? undefined : link?.addresses.find(
    ({ address, prefix }) => prefix === row.prefix && networkOf(address, prefix) === row.destination);
  return present({ type: row.kind === 'unicast' ? '' : row.kind, dst: formatDestination(row),
    gateway: addressText(row.gateway), dev: link?.name ?? '', table: namesTable ? tableText(sys, row.table) : '',
    protocol: own !== undefined || row.table === ROUTE_TABLES.local ? 'kernel' : '',
    scope: row.kind === 'local' ? 'host' : link !== undefined && row.gateway === 0 ? 'link' : '',
    prefsrc: addressText(row.source || (own?.address ?? 0)), metric: row.metric || '',
    flags: link === undefined || isRunning(link) ? [] : ['linkdown'], metrics: metricsField(row.metrics, isJson) });
}

function metricsField(metrics: RouteMetricsRow | undefined, isJson: boolean): JsonValue {
  return isJson && metrics !== undefined ? [metricsJson(metrics)] : formatRouteMetrics(metrics);
}

const addressText = (address: Ipv4): string => (address === 0 ? '' : formatIpv4(address));
const present = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([, each]) => each !== ''));

function tableText(sys: Call['sys'], table: number): string {
  if (table === ROUTE_TABLES.main) return '';
  return [...tableNames(sys)].find(([, number]) => number === table)?.[0] ?? String(table);
}

/** The words before the fields whose names differ in a line. */
const LABELS: Readonly<Record<string, string>> = { type: '', dst: '', flags: '', gateway: 'via ', protocol: 'proto ',
  prefsrc: 'src ', metrics: '' };

function routeText(fields: Fields): string {
  return Object.entries(fields).map(([name, value]) => [name, [value].flat().join(' ')] as const)
    .map(([name, text]) => (text === '' ? '' : `${LABELS[name] ?? `${name} `}${text} `)).join('');
}

/** `add`, `replace`, `change`, `append`; `replaces` when one that is there gives way. */
export function addRoute(call: Call, replaces: boolean): number {
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (!words.any) return call.fail(IP_ROUTE_USAGE, WRONG_CALL);
  const { netns } = call.sys.net;
  const { target, gateway, link, source, metric = 0, metrics = {}, kind = 'unicast' } = words;
  const place = { netns, table: words.table || ROUTE_TABLES.main, destination: 0, prefix: 0, ...target, metric };
  if (kind === 'unicast' && gateway === 0 && link === undefined) {
    return call.fail('RTNETLINK answers: No such device', REFUSED);
  }
  reportIneffective(call.sys, metrics);
  return call.change((control) =>
    control.addRoute({ ...place, kind, gateway, link: link ?? 0, source, metrics, replaces }));
}

export function deleteRoute(call: Call): number {
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (words.target === undefined) return call.fail(IP_ROUTE_USAGE, WRONG_CALL);
  const { netns } = call.sys.net;
  const { target, gateway, link, metric, table, kind } = words;
  return call.change((control) => control.deleteRoute({ netns, table, ...target, gateway, link: link ?? 0,
    ...(metric === undefined ? {} : { metric }), ...(kind === undefined ? {} : { kind }) }));
}

export function flushRoutes(call: Call): number {
  const { net } = call.sys;
  if (call.peek() === 'cache') return call.change((control) => control.typed.forgetMtus(net.netns));
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (!words.any) return call.fail('"ip route flush" requires arguments.');
  for (const { kind, ...row } of selected(net, words)) {
    if (kind === 'local' || kind === 'broadcast') continue;
    const status = call.change((control) => control.deleteRoute({ netns: net.netns, kind, ...row }));
    if (status !== 0) return status;
  }
  return 0;
}

export function getRoute(call: Call): number {
  const { sys, sys: { net }, options } = call;
  const words = readWords(call);
  if (typeof words === 'number') return words;
  if (words.target === undefined) return call.fail('need at least a destination address');
  const { target: { destination: target }, from, inLink, mark } = words;
  const holds = (address: Ipv4): boolean => isLoopbackIpv4(address)
    || net.links().some((link) => link.addresses.some((held) => held.address === address));
  const isOwn = holds(target);
  const found = isOwn || (from !== 0 && inLink === undefined && !holds(from)) ? undefined
    : lookUpRoute(net.namespace(), { target, source: from, inLink: inLink?.name ?? 'lo', mark });
  if (found === undefined ? !isOwn : 'errno' in found) {
    const errno = found !== undefined && 'errno' in found ? found.errno : 'ENETUNREACH';
    return call.fail(`RTNETLINK answers: ${errorText(errno)}`, REFUSED);
  }
  const row = found as PolicyRouteRow | undefined;
  const link = net.link(row?.link ?? 0);
  const learnt = net.gauges.learntMtu(target);
  const expires = learnt === undefined ? '' : Math.floor(learnt.restNs / SECOND);
  const fields = present({ type: isOwn ? 'local' : '', dst: formatIpv4(target), from: addressText(from),
    gateway: addressText(row?.gateway ?? 0), dev: link?.name ?? 'lo', table: row ? tableText(sys, row.table) : '',
    prefsrc: from !== 0 ? ''
    : formatIpv4(row === undefined ? target : row.source || (link!.addresses[0]?.address ?? 0)),
    mark: mark === 0 ? '' : mark, flags: [], uid: inLink === undefined ? 0 : '' });
  const metrics = metricsField(learnt === undefined ? row?.metrics : { ...row?.metrics, mtu: learnt.mtu },
    options.json);
  if (options.json) {
    call.report([{ ...fields, cache: isOwn ? ['local'] : [], ...present({ expires, metrics }) }]);
  } else {
    call.print(`${routeText(fields)}\n    cache ${isOwn ? '<local> ' : ''}${routeText({
      expires: learnt === undefined ? '' : `${expires}sec`, metrics, iif: inLink?.name ?? '' })}\n`);
  }
  return 0;
}
