// Compares the tables of a real namespace with those of its clone, and says which packets each fact concerns.

import { DOCKER_TABLE } from '@netreel/host';
import { formatNft } from '@netreel/reach';
import { type BlindSpot, type Family, type Link, type Namespace, isLinkLocal } from './host/machine.js';
import { nftItems } from './host/read-firewall.js';
import { RESOLV_CONF } from './host/read-settings.js';
import { routeWords, settingWords } from './plan/link-lines.js';

export interface Fact {
  readonly aspect: string;
  /** Empty where there is no such row. */
  readonly real: string;
  readonly clone: string;
  readonly scope: Omit<BlindSpot, 'reason'>;
}

export type Tables = Namespace & { readonly listeners: readonly string[] };
type Row = readonly [aspect: string, value: string, scope: Fact['scope']];

/** A host's clone may have further sockets and idle links, which are Docker's. A container's may not. */
export function compareTables(real: Tables, clone: Tables, isContainer: boolean): Fact[] {
  const names = new Set(real.links.map(({ name }) => name));
  const counts = ({ name, addresses }: Link): boolean =>
    isContainer || names.has(name) || (name !== 'lo' && !addresses.every(isLinkLocal));
  const listeners = new Set(real.listeners);
  const twin: Tables = {
    ...clone,
    links: clone.links.filter(counts),
    listeners: clone.listeners.filter((each) => isContainer || listeners.has(each)),
    files: RESOLV_CONF in real.files ? clone.files : {},
  };
  const [own, other] = [real, twin].map((each) => new Map(rowsOf(each, real, isContainer).map((row) => [row[0], row])));
  return [...new Map([...other!, ...own!]).values()].map(([aspect, , scope]) => ({
    aspect,
    real: own!.get(aspect)?.[1] ?? '',
    clone: other!.get(aspect)?.[1] ?? '',
    scope,
  }));
}

/** What `real` does not know is left out. */
function rowsOf(tables: Tables, real: Tables, isContainer: boolean): Row[] {
  const { links, routes, rules, deletedRules = [], sysctls, firewall, files, listeners } = tables;
  const primaries = new Map(links.map(({ name, addresses }) => [name, addresses[0]?.split('/')[0]]));
  return [
    ...links.flatMap((link) => linkRows(link, isContainer)),
    ...(real.lacksRoutes ? [] : routes).map((route): Row => {
      const { family, destination, table, metric, source, link = '' } = route;
      const words = routeWords({ ...route, source: source === primaries.get(link) ? undefined : source });
      const aspect = `IPv${family} route to ${destination} in table ${table}${metric ? `, metric ${metric}` : ''}`;
      return [aspect, words.join(' '), { family, subnet: destination === 'default' ? undefined : destination }];
    }),
    [
      'routing rules',
      [...rules.map((words) => words.join(' ')), ...deletedRules.map((each) => `no ${each}`)].join('; '),
      { family: 4 },
    ],
    ...Object.keys(real.sysctls).map((path): Row => [`sysctl ${path}`, sysctls[path] ?? '', {}]),
    ...chainRows(4, real.firewall.iptables && firewall.iptables),
    ...chainRows(6, real.firewall.ip6tables && firewall.ip6tables),
    ...nftRows(firewall.nft, real.firewall.nft !== undefined),
    ...listeners.map((each): Row => [`socket ${each}`, 'listening', { port: each.slice(each.lastIndexOf(':') + 1) }]),
    [RESOLV_CONF, files[RESOLV_CONF]?.replaceAll('\n', '; ') ?? '', { port: '53/udp' }],
  ];
}

/** A simulated host shows a link-local address even on a link without IPv6, so those do not count. */
function linkRows(link: Link, isContainer: boolean): Row[] {
  const { name, addresses, peer, hasCarrier, wrongNeighbours = [], staleNeighbours = [] } = link;
  const state = [...settingWords(link), ...(isContainer && !hasCarrier ? ['without carrier'] : [])];
  const values = {
    'link': state,
    'addresses of': addresses.filter((each) => !isLinkLocal(each)).sort(),
    'other end of': peer ? settingWords(peer) : [],
    'wrong ARP entries of': [...wrongNeighbours, ...staleNeighbours].sort(),
  };
  return Object.entries(values).flatMap(([aspect, words]): Row[] =>
    words.length === 0 ? [] : [[`${aspect} ${name}`, words.join(' '), { link: name }]],
  );
}

/** Versions of iptables spell matches differently, so each chain is compared by its policy and its targets. */
function chainRows(family: Family, saved = ''): Row[] {
  const chains = new Map<string, string[]>();
  let table = '';
  for (const line of saved.split('\n').filter((each) => !each.includes('-m unseen '))) {
    if (line.startsWith('*')) table = line.slice(1);
    const [, chain, target = 'none'] = /^:(\S+) (DROP)/.exec(line) ?? /^-A (\S+)(?:.* -[jg] (\S+))?/.exec(line) ?? [];
    const aspect = `IPv${family} chain ${chain} of table ${table}`;
    if (chain !== undefined && chains.get(aspect)?.push(target) === undefined) chains.set(aspect, [target]);
  }
  return [...chains].map(([aspect, targets]) => [aspect, targets.join(' '), { family }]);
}

/** Where the real rule set was not read, the tables of the simulated engine stand for Docker's. */
function nftRows(nft: string | undefined, withDockers: boolean): Row[] {
  const itemsOf = (kind: Parameters<typeof nftItems>[0]) =>
    nftItems(kind, nft).filter(({ name, table = name }) => withDockers || table !== DOCKER_TABLE);
  const rules = new Map<string, string[]>();
  for (const { family, table, chain, expr } of itemsOf('rule')) {
    const [key, text] = [`${family} ${table} ${chain}`, [expr ?? []].flat().map(formatNft).join(' ')];
    if (rules.get(key)?.push(text) === undefined) rules.set(key, [text]);
  }
  const rowOf = (kind: string, { family, table, name }: Record<string, unknown>, words: readonly string[]): Row => [
    `${kind} ${formatNft(name)} of table ${formatNft(family)} ${formatNft(table)}`,
    words.join('; ') || 'empty',
    family === 'ip' ? { family: 4 } : family === 'ip6' ? { family: 6 } : {},
  ];
  const tables = itemsOf('table').map(({ family, name }) => `${formatNft(family)} ${formatNft(name)}`);
  return [
    ['tables of nftables', tables.sort().join(', '), {}],
    ...itemsOf('chain').map((chain) => {
      const { family, table, name, policy } = chain;
      const own = rules.get(`${family} ${table} ${name}`) ?? [];
      return rowOf('chain', chain, policy === 'drop' ? ['policy drop', ...own] : own);
    }),
    ...itemsOf('map').map((map) => rowOf('map', map, [map['elem'] ?? []].flat().map(formatNft).sort())),
  ];
}
