// What has changed in the tables of one namespace. No sentence quotes more than one rule.

import { isDeepStrictEqual } from 'node:util';
import {
  type Firewall,
  type Link,
  type Namespace,
  RESOLV_CONF,
  type Route,
  isLinkLocal,
  nftItems,
  routeWords,
  withoutPrefix,
} from '@netreel/clone';
import { DOCKER_TABLE, DOCKER_VETH } from '@netreel/host';
import { formatNft, listOf } from '@netreel/reach';

export interface Sentence {
  /** Empty for a change that is not worth a word. */
  readonly text: string;
  /** The names and addresses whose connections it can change; absent for all. */
  readonly ends?: readonly string[] | undefined;
  /** A new `setting` may follow a `stop`, and may show only later in a `result`, such as a crash. */
  readonly role?: 'setting' | 'stop' | 'result' | undefined;
  /** Of a `setting`: the label of the container or service that has got it. */
  readonly owner?: string;
  /** The node or service whose tasks the swarm ends after this change. */
  readonly endsTasksOf?: string;
  /** It tells of tasks that have ended, and these are their service and their nodes. */
  readonly follows?: readonly string[];
}

const RULE_LENGTH_MAX = 120;
/** The single address that a rule is limited to, or that its NAT leads to. */
const RULE_ADDRESS = /(?<!! )-[sd] (\S+)\/(?:32|128)\b|^-A DOCKER .*--to-destination \[?([\da-f.:]+?)]?:\d+$/;
/** The same in Docker's nftables, where a NAT rule may also be limited to one of the host's addresses. */
const NFT_RULE_ADDRESS = / dnat to ([\da-f.:]+):\d+$| daddr ([\da-f.:]+) (?!.* dnat )/;
/** Docker guards a port that is published on the loopback by a rule that does not name the container. */
const LOOPBACK_GUARD = /^-A PREROUTING -d 127\S+ ! -i lo .*-j DROP$| raw-PREROUTING iifname != lo ip daddr 127\./;
const DOCKERS_RULE = new RegExp(`^-A DOCKER(?!-USER)|^nft ip6? ${DOCKER_TABLE} `);

function without<T>(items: readonly T[], others: readonly T[], keyOf: (item: T) => string = String): T[] {
  const known = new Set(others.map(keyOf));
  return items.filter((each) => !known.has(keyOf(each)));
}

/** `dockers` are the addresses and bridges of what Docker has changed meanwhile, and `bridges` all of its bridges. */
export function tableChanges(
  old: Namespace,
  now: Namespace,
  dockers: ReadonlySet<string> = new Set(),
  bridges: readonly string[] = [],
): Sentence[] {
  const routeText = (route: Route): string => routeWords({ ...route, source: undefined }).join(' ');
  const [newRoutes, lostRoutes] = [
    without(now.routes, old.routes, routeText),
    without(old.routes, now.routes, routeText),
  ];
  const links = new Map(
    [...new Set([...old.links, ...now.links].map(({ name }) => name))].flatMap((name) => {
      const [before, after] = [old, now].map((each) => each.links.find((link) => link.name === name));
      const text = linkChange(before, after, newRoutes, bridges.includes(name));
      return text === undefined ? [] : [[name, dockers.has(name) ? '' : `${name} ${text}`] as const];
    }),
  );
  const isOwn = ({ link = '' }: Route): boolean => !links.has(link);
  // A route that another one hides is not read, so it may still exist.
  const hasRival = (route: Route, others: readonly Route[]): boolean =>
    others.some(
      (each) => each.destination === route.destination && each.metric === route.metric && each.table === route.table,
    );
  const texts = [
    ...links.values(),
    ...newRoutes
      .filter(isOwn)
      .map((route) => `the route ${routeText(route)} ${hasRival(route, lostRoutes) ? 'applies now' : 'was added'}`),
    ...lostRoutes
      .filter(isOwn)
      .map(
        (route) => `the route ${routeText(route)} ${hasRival(route, newRoutes) ? 'no longer applies' : 'was removed'}`,
      ),
    ...without(now.rules, old.rules).map((words) => `the routing rule ${words.join(' ')} was added`),
    ...without(old.rules, now.rules).map((words) => `the routing rule ${words.join(' ')} was removed`),
    ...Object.entries(now.sysctls)
      .filter(([path, value]) => old.sysctls[path] !== value && !links.has(path.split('/')[2] ?? ''))
      .map(([path, value]) => `net.${path.replaceAll('/', '.')} was set to ${value}`),
    ...(old.files[RESOLV_CONF] === now.files[RESOLV_CONF] ? [] : [`${RESOLV_CONF} changed`]),
    ...(isDeepStrictEqual(old.tunnels, now.tunnels) ? [] : ["WireGuard's settings changed"]),
    ...(isDeepStrictEqual(
      [old.blindSpots, old.deletedRules, old.sysctls],
      [now.blindSpots, now.deletedRules, now.sysctls],
    )
      ? []
      : ['']),
  ];
  return [...texts.map((text) => ({ text })), ...firewallChanges(old, now, dockers)];
}

/** A bridge's carrier comes and goes with its containers. */
function linkChange(
  old: Link | undefined,
  now: Link | undefined,
  newRoutes: readonly Route[],
  isBridge: boolean,
): string | undefined {
  // The host's end of a container's link is among the host's links only while it has an address or a route.
  const isHostEnd = DOCKER_VETH.test((now ?? old)!.name);
  if (now === undefined) return isHostEnd ? 'lost its addresses and routes' : 'disappeared';
  const routes = newRoutes
    .filter(({ link, source }) => link === now.name && source === undefined)
    .map(({ destination }) => destination);
  if (old === undefined && isHostEnd)
    return routes.length === 0 ? 'got an address' : `got a route to ${listOf(routes)}`;
  if (old === undefined) return `appeared${routes.length === 0 ? '' : `, with a route to ${listOf(routes)}`}`;
  const [lost, got] = [without(old.addresses, now.addresses), without(now.addresses, old.addresses)].map((all) =>
    listOf(all.filter((each) => !isLinkLocal(each))),
  );
  const [oldMaster, master] = [old, now].map((link) => (link.peer ?? link).master);
  return [
    !old.isDown !== !now.isDown && (now.isDown ? 'went down' : 'came up'),
    !isBridge && old.hasCarrier !== now.hasCarrier && (now.hasCarrier ? 'got its carrier back' : 'lost its carrier'),
    lost && `lost the address ${lost}`,
    got && `got the address ${got}`,
    old.mtu !== now.mtu && `got the MTU ${now.mtu}`,
    oldMaster !== master && (master ? `became a port of ${master}` : `is no longer a port of ${oldMaster}`),
    !isDeepStrictEqual([old.peer, old.wrongNeighbours], [now.peer, now.wrongNeighbours]) && 'changed',
  ].find((text): text is string => Boolean(text));
}

const rulesOf = ({ iptables = '', ip6tables = '', nft }: Firewall): string[] => [
  ...`${iptables}\n${ip6tables}`.split('\n').filter((line) => line.startsWith('-A ')),
  ...nftItems('rule', nft).map(({ family, table, chain, expr }) =>
    ['nft', family, table, chain, ...[expr ?? []].flat().map(formatNft)].join(' '),
  ),
];

const policiesOf = ({ iptables = '', nft }: Firewall): string[] => [
  ...(iptables.match(/(?<=^:)\S+(?= DROP)/gm) ?? []),
  ...nftItems('chain', nft).flatMap(({ family, table, name, policy }) =>
    policy === 'drop' ? `${family} ${table} ${name}` : [],
  ),
];

function firewallChanges(
  { firewall: old }: Namespace,
  { firewall: now, links }: Namespace,
  dockers: ReadonlySet<string>,
): Sentence[] {
  if (isDeepStrictEqual(old, now)) return [];
  const own = links.flatMap(({ addresses }) => addresses.map(withoutPrefix));
  // Both families have some rules in common, and one family may lose them alone.
  const changed = (one: Firewall, other: Firewall): string[] =>
    (['iptables', 'ip6tables', 'nft'] as const).flatMap((tool) =>
      without(rulesOf({ [tool]: one[tool] }), rulesOf({ [tool]: other[tool] })),
    );
  const isDockers = (rule: string): boolean => DOCKERS_RULE.test(rule);
  const hasDockers = rulesOf({ ...now, ip6tables: '' }).some((rule) => isDockers(rule) && !rule.startsWith('nft ip6'));
  const sentences = Object.entries({ added: changed(now, old), removed: changed(old, now) }).flatMap(
    ([verb, rules]): Sentence[] => {
      const addresses = rules.map((rule) => addressOf(rule, rules));
      const users = rules.filter(
        (rule, place) => !dockers.has(addresses[place]!) && !bridgesIn(rule).some((bridge) => dockers.has(bridge)),
      );
      const isAll = verb === 'removed' && users.some(isDockers) && !hasDockers;
      const text =
        users.length === 1
          ? `a firewall rule was ${verb}: ${users[0]!.slice(0, RULE_LENGTH_MAX)}`
          : `${users.length} firewall rules were ${verb}${isAll ? ", all of Docker's among them" : ''}`;
      const isLocal = addresses.every((address) => address !== '' && !own.includes(address));
      return rules.length === 0
        ? []
        : [{ text: users.length === 0 ? '' : text, ends: isLocal ? addresses : undefined }];
    },
  );
  const others = [
    ...without(policiesOf(now), policiesOf(old)).map((chain) => `the policy of ${chain} became DROP`),
    ...without(policiesOf(old), policiesOf(now)).map((chain) => `the policy of ${chain} became ACCEPT`),
    ...(old.ipset === now.ipset ? [] : ['an ipset changed']),
    ...(withoutDockersRules(old.nft) === withoutDockersRules(now.nft) ? [] : ['']),
  ];
  const all = [...sentences, ...others.map((text) => ({ text }))];
  return sentences.length > 0 || others.some(Boolean)
    ? all
    : [{ text: dockers.size > 0 || isRewritten(old, now) ? '' : 'the firewall changed' }];
}

/** Empty for a rule that may concern any address. `rules` were added or removed together with it. */
function addressOf(rule: string, rules: readonly string[]): string {
  const port = LOOPBACK_GUARD.test(rule) ? /dport \d+ /.exec(rule)?.[0] : undefined;
  const named = (port && rules.find((each) => each.includes(port) && /dnat/i.test(each))) ?? rule;
  const pattern = named.startsWith('nft ') && DOCKERS_RULE.test(named) ? NFT_RULE_ADDRESS : RULE_ADDRESS;
  return pattern.exec(named)?.slice(1).join('') ?? '';
}

/** Docker's nftables have a bridge's name at the end of its chains. */
const bridgesIn = (rule: string): string[] => rule.match(/(?<= )br-\S+|(?<=-(?:in|out)__)\S+/g) ?? [];

/** Docker writes whole chains anew, which gives their rules other handles. */
const withoutHandles = (nft = ''): string => nft.replace(/,"handle":\d+/g, '');

const withoutDockersRules = (nft?: string): string =>
  withoutHandles(nft)
    .split(/,?\n/)
    .filter((line) => !(line.startsWith('{"rule":') && line.includes(`"table":"${DOCKER_TABLE}"`)))
    .join();

/** A daemon that starts writes the same tables, with their chains in any order. */
function isRewritten(old: Firewall, now: Firewall): boolean {
  // The rules of a chain keep their order.
  const keyOf = (line: string): string => /^\{"rule":.*?"chain":"[^"]*"/.exec(line)?.[0] ?? line;
  const essence = ({ nft, ...others }: Firewall) => [
    others,
    withoutHandles(nft)
      .split(/,?\n/)
      .sort((one, other) => Number(keyOf(one) > keyOf(other)) - Number(keyOf(one) < keyOf(other))),
  ];
  return isDeepStrictEqual(essence(old), essence(now));
}

/** Each follows the name of a program. */
export function socketChanges(old: readonly string[] | undefined, now: readonly string[] | undefined): string[] {
  if (old === undefined || now === undefined)
    return old === now ? [] : [now ? 'can be read again' : 'could not be read'];
  const [closed, opened] = [without(old, now), without(now, old)].map((all) =>
    listOf(all.map((each) => each.replace(/^\*:/, ''))),
  );
  return [closed && `stopped listening on ${closed}`, opened && `began to listen on ${opened}`].flatMap(
    (text) => text || [],
  );
}
