// The commands that give a simulated namespace the links, tunnels and routes of a real one.

import { createHash } from 'node:crypto';
import { FORMER_MAC } from '@netreel/reach';
import { FIRST_RULES, type Link, type LinkSettings, type Namespace, type Route, type Tunnel } from '../host/machine.js';
import { commandLine, withInput } from './commands.js';
import type { Nic } from './underlay.js';

/** No link of a lab has it. */
const FOREIGN_MAC = '02:00:00:00:00:01';

/** Gives a host's NICs their real names, and takes the lab's addresses from them. */
export const nicLines = (nics: readonly Nic[]): string[] =>
  nics.flatMap(({ name, link }) =>
    link === undefined
      ? []
      : [`ip link set ${name} down`, `ip address flush dev ${name}`].concat(
          name === link.name ? [] : commandLine(['ip', 'link', 'set', name, 'name', link.name]),
        ),
  );

/** `absent` names the links to remove. */
export const restoreLine = (tables: Namespace, absent: readonly string[] = []): string =>
  withInput(tables.lacksRoutes ? 'ip-restore --noflush' : 'ip-restore', tablesText(tables, absent));

export const linksGone = (before: Namespace | undefined, now: Namespace): string[] =>
  (before?.links ?? []).map(({ name }) => name).filter((name) => !now.links.some((link) => link.name === name));

function tablesText(tables: Namespace, absent: readonly string[]): string {
  const { links, routes, rules, deletedRules = [], sysctls } = tables;
  const settings = Object.entries(sysctls).map((pair) => pair.join('='));
  return [
    ...absent.map((name) => ['link', name, 'absent']),
    ...links.flatMap((link) => linkWords(link, tables)),
    ...routes.map((route) => [route.family === 4 ? 'route' : 'route6', ...routeWords(route)]),
    ...FIRST_RULES.filter((each) => !deletedRules.includes(each)).map((each) => [
      `rule priority ${each.replace(' ', ' from all lookup ')}`,
    ]),
    ...rules.map((words) => ['rule', ...words]),
    ...(settings.length === 0 ? [] : [['sysctl', ...settings]]),
  ]
    .map((words) => words.join(' '))
    .join('\n');
}

/** A link that neither the lab nor Docker has made becomes a dummy, unless its kind can be rebuilt. */
function linkWords(link: Link, { tunnels }: Namespace): string[][] {
  const { name, kind, parent, mode = '', peer, addresses, wrongNeighbours = [], staleNeighbours = [] } = link;
  const isTunnel = tunnels.some((tunnel) => tunnel.link === name);
  const making = parent ? ['link', parent, 'type', kind, 'mode', mode] : ['type', isTunnel ? 'wireguard' : 'dummy'];
  return [
    ['link', name, ...settingWords(link), 'else', ...making],
    ...(peer ? [['peer', name, ...settingWords(peer)]] : []),
    ...addresses.map((each) => ['address', each, 'dev', name]),
    ...wrongNeighbours.map((each) => ['neighbour', each, 'dev', name, 'lladdr', FOREIGN_MAC]),
    ...staleNeighbours.map((each) => ['neighbour', each, 'dev', name, 'lladdr', FORMER_MAC]),
  ];
}

export const settingWords = ({ isDown, mtu, master }: LinkSettings): string[] => [
  isDown ? 'down' : 'up',
  'mtu',
  String(mtu),
  ...(master === undefined ? [] : ['master', master]),
];

export function routeWords(route: Route): string[] {
  const { family, type, destination, gateway, link, source, metric, metrics, table } = route;
  const pairs = {
    via: gateway,
    dev: type === 'unicast' && link,
    src: family === 4 && source,
    metric,
    table: table !== 'main' && table,
  };
  const words = Object.entries(pairs).flatMap(([key, value]) => (value ? [key, String(value)] : []));
  return [...(type === 'unicast' ? [] : [type]), destination, ...words, ...(metrics?.split(' ') ?? [])];
}

/** The keys are made up from the ids, so those of two cloned ends match. */
export function tunnelLines({ link, id, port, mark, peers }: Tunnel): string[] {
  const keyOf = (name: string): string => `echo ${createHash('sha256').update(name).digest('base64')}`;
  const set = commandLine(['wg', 'set', link]);
  return [
    `${keyOf(id)} > /tmp/key`,
    `${set} private-key /tmp/key ${commandLine(['listen-port', port, 'fwmark', mark])}`,
    ...peers.map(({ id: peer, endpoint, allowed, keepalive }) => {
      const words = ['allowed-ips', allowed.join(), 'persistent-keepalive', keepalive];
      const settings = commandLine(endpoint === '' ? words : [...words, 'endpoint', endpoint]);
      return `${set} peer "$(${keyOf(peer)} | wg pubkey)" ${settings}`;
    }),
  ];
}
