import { NamespaceReader } from './read-namespace.js';
import { HostState } from './state.js';

const link = (ifindex: number, ifname: string, kind: string, local?: string) => ({
  ifindex,
  ifname,
  flags: ['UP'],
  mtu: 1500,
  address: `02:42:00:00:00:0${ifindex}`,
  linkinfo: { info_kind: kind },
  addr_info: local ? [{ local, prefixlen: 24 }] : [],
});
const HOST = [
  link(2, 'eth0', 'bond', '10.0.0.2'),
  link(3, 'br0', 'bridge', '10.1.0.1'),
  { ...link(4, 'veth0', 'veth'), master: 'br0', link_index: 5 },
];
const CONTAINER = [{ ...link(5, 'eth0', 'veth', '10.1.0.2'), link_index: 4 }];

it.each([
  ["an earlier container's MAC", '', '10.1.0.2 dev br0 lladdr 02:42:00:00:00:09', ['10.1.0.2']],
  ['an earlier MAC of the bridge', '/7', '10.1.0.1 dev eth0 lladdr 02:42:00:00:00:09', ['10.1.0.1']],
  ["its holder's MAC", '', '10.1.0.2 dev br0 lladdr 02:42:00:00:00:05', []],
  ['the same address on another link', '', '10.1.0.2 dev eth0 lladdr 02:42:00:00:00:09', []],
  ['an address that no container has', '', '10.1.0.7 dev br0 lladdr 02:42:00:00:00:09', []],
])('judges a learnt ARP entry with %s', (_, suffix, entry, expected) => {
  const parts = {
    'links': JSON.stringify(HOST),
    'links/7': JSON.stringify(CONTAINER),
    [`learnt-neighbours${suffix}`]: `${entry} REACHABLE`,
  };
  const text = Object.entries(parts).map(([name, line]) => `${name}: read\n ${line}\n`);
  const reader = new NamespaceReader(new HostState('h', `netreel-host-state 2\n${text.join('')}end`), ['7']);
  const links = [...reader.host()!.links, ...reader.container('7')!.links];
  expect(links.flatMap(({ staleNeighbours = [] }) => staleNeighbours)).toEqual(expected);
});
