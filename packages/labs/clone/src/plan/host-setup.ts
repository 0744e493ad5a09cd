// The steps that give the hosts of a clone what the real ones have outside Docker.

import { dirname } from 'node:path/posix';
import type { Cidr } from '@netreel/wire';
import { type Cluster, type Host, type Runnable, isUp } from '../cluster.js';
import { bridgesOf } from '../host/bridges.js';
import type { BlindSpot, Firewall, Machine } from '../host/machine.js';
import { STAND_IN } from './adjustments.js';
import { blindSpotLines, blindSpotsOf, gossipLines, insideLine, unseenInside } from './blind-spots.js';
import { type Step, commandLine } from './commands.js';
import type { HostAdjustments } from './host-adjustments.js';
import { linkLines, routeLine, routeLines, ruleLine, sysctlLine, tunnelLines } from './link-lines.js';
import { Underlay } from './underlay.js';

const LOADERS: Readonly<Record<keyof Firewall, string>> = {
  ipset: 'ipset -exist restore',
  iptables: 'iptables-restore',
  ip6tables: 'ip6tables-restore',
  nft: 'nft -j -f -',
};
const NEVER_SEEN = ["a provider's firewall or a router's NAT", 'filters of tc and eBPF, and IPsec'];
const END = 'END_OF_FILE';

/** A here-document, which no line of the text can end and in which no variable of the scenario is filled in. */
const withInput = (command: string, text: string): string =>
  `${command} <<'${END}'\n${text.replaceAll(END, 'END OF FILE').replaceAll('${', '$ {')}\n${END}`;

export class HostSetup {
  readonly underlay: Underlay;

  /** Undefined for a cluster of which only the engines were read. */
  static of(cluster: Cluster, subnets: readonly Cidr[], adjustments: HostAdjustments): HostSetup | undefined {
    return cluster.hosts.every(({ machine }) => machine) ? new HostSetup(cluster, subnets, adjustments) : undefined;
  }

  private constructor(
    private readonly cluster: Cluster,
    subnets: readonly Cidr[],
    private readonly adjustments: HostAdjustments,
  ) {
    this.underlay = new Underlay(cluster, subnets);
  }

  /** `docker` are the steps that build the cluster. The firewalls come last, and replace Docker's own rules. */
  around(docker: readonly Step[]): Step[] {
    const { hosts, nodes } = this.cluster;
    const running = hosts.filter(({ name }) => !nodes.some((node) => node.name === name && node.isDown));
    return [
      ...this.step('router', 'gateways', this.underlay.routerLines()),
      ...hosts.flatMap((host) => this.beforeDocker(host)),
      ...docker,
      ...running.flatMap((host) => this.afterDocker(host)),
      ...running.flatMap((host) => this.step(host.name, 'gossip', gossipLines(this.cluster, host))),
      { wait: '1s' },
    ];
  }

  /** The steps that mark the containers whose inside is unknown. */
  insides(): Step[] {
    return this.unseenInsides().flatMap(([item, spots, hosts]) =>
      hosts.flatMap((host) => this.step(host, `inside of ${item.name}`, [insideLine(item, spots)])),
    );
  }

  /** What the answers do not cover. `hasInsides`: the scenario has the steps of {@link insides}. */
  unseen(hasInsides: boolean): string[] {
    const ofHosts = this.cluster.hosts.flatMap((host) =>
      this.blindSpots(host).map(({ reason }) => `on ${host.name} ${reason}`),
    );
    const inside = hasInsides
      ? this.unseenInsides().flatMap(([{ name }, spots]) => spots.map(({ reason }) => `in ${name} ${reason}`))
      : ["the containers' listening sockets"];
    return [...new Set([...NEVER_SEEN, ...ofHosts, ...inside, ...this.adjustments.unseen()])];
  }

  beforeDocker(host: Host): Step[] {
    const { routes, rules, tunnels, files } = host.machine!;
    const nics = this.underlay.nics.filter((nic) => nic.host.name === host.name);
    const links = this.underlay.ownLinks(nics[0]!.host);
    const early = routes.filter(({ link }) => link === undefined || links.some(({ name }) => name === link));
    return [
      ...this.step(host.name, 'interfaces', linkLines(links, nics)),
      ...this.step(host.name, 'WireGuard', tunnels.flatMap(tunnelLines)),
      ...this.step(host.name, 'routes', [...routeLines(early), ...rules.map((words) => ruleLine('add', words))]),
      ...this.step(host.name, 'files', fileLines(files)),
    ];
  }

  afterDocker(host: Host): Step[] {
    const { routes, sysctls, listeners, firewall } = host.machine!;
    const bridges = new Set(bridgesOf(this.cluster, host.name));
    const servers = commandLine([STAND_IN, '--listen', ...listeners]);
    return [
      ...this.step(host.name, 'routes to bridges', routeLines(routes.filter(({ link = '' }) => bridges.has(link)))),
      ...this.step(host.name, 'sysctls', this.sysctlLines(host, sysctls)),
      ...this.step(host.name, 'listening sockets', listeners.length === 0 ? [] : [servers]),
      ...this.firewallSteps(host, firewall),
    ];
  }

  /** What has changed between two readings. The routes of Docker's bridges come and go with them. */
  changes(before: Machine, host: Host): Step[] {
    const now = host.machine!;
    const links = this.underlay.ownLinks(this.cluster.hosts.find(({ name }) => name === host.name) ?? host);
    const [old, fresh] = [before, now].map(({ routes }) =>
      routes.filter(({ link, gateway }) => gateway || !link || links.some(({ name }) => name === link)),
    );
    const routing = [
      ...without(before.rules, now.rules).map((words) => ruleLine('del', words)),
      ...without(old!, fresh!).map((route) => routeLine('del', route)),
      ...routeLines(without(fresh!, old!)),
      ...without(now.rules, before.rules).map((words) => ruleLine('add', words)),
    ];
    const changed = <T extends object>(key: (machine: Machine) => T): T =>
      Object.fromEntries(without(Object.entries(key(now)), Object.entries(key(before)))) as T;
    const firewall = changed(({ firewall: each }) => each);
    const oldTables = before.firewall.nft === now.firewall.nft ? [] : nftTables(before.firewall);
    const removals = [
      ...oldTables.map((table) => commandLine(['nft', 'delete', 'table', ...table])),
      ...(firewall.ipset ? ['ipset flush'] : []),
    ];
    return [
      ...this.step(host.name, 'changed routes', routing),
      ...this.step(
        host.name,
        'changed sysctls',
        this.sysctlLines(
          host,
          changed(({ sysctls }) => sysctls),
        ),
      ),
      ...this.step(host.name, 'changed files', fileLines(changed(({ files }) => files))),
      ...this.step(host.name, 'former rules', removals),
      ...(Object.keys(firewall).length === 0 ? [] : this.firewallSteps(host, firewall)),
    ];
  }

  private firewallSteps(host: Host, firewall: Firewall): Step[] {
    const loads = Object.entries(LOADERS).flatMap(([tool, command]) => {
      const text = firewall[tool as keyof Firewall];
      const lines = text === undefined ? [] : [withInput(command, this.adjustments.renumbered(host.name, text))];
      return this.step(host.name, `rules of ${tool}`, lines);
    });
    const marks = [...new Set(this.blindSpots(host).flatMap(blindSpotLines))];
    return [...loads, ...(marks.length === 0 ? [] : [scriptStep(host.name, 'unknown paths', marks)])];
  }

  private sysctlLines(host: Host, sysctls: Machine['sysctls']): string[] {
    const links = [...this.underlay.ownLinks(host).map(({ name }) => name), ...bridgesOf(this.cluster, host.name)];
    const folders = new Set(['all', 'default', ...links]);
    return Object.entries(sysctls)
      .filter(([path]) => !path.includes('/conf/') || folders.has(path.split('/')[2]!))
      .map(([path, value]) => sysctlLine(path, value));
  }

  private blindSpots(host: Host): BlindSpot[] {
    return [...blindSpotsOf(this.cluster, host, this.underlay), ...this.adjustments.blindSpots(host.name)];
  }

  private unseenInsides(): (readonly [item: Runnable, spots: readonly BlindSpot[], hosts: readonly string[]])[] {
    const { containers, services } = this.cluster;
    return [
      ...containers.filter((each) => isUp(each) && each.mode !== 'host').map((each) => [each, [each.host]] as const),
      ...services.map((each) => [each, [...new Set(each.tasks.map(({ host }) => host))]] as const),
    ].flatMap(([item, hosts]) => {
      const spots = unseenInside(item);
      return spots.length === 0 || hosts.length === 0 ? [] : [[item, spots, hosts] as const];
    });
  }

  /** A step that has failed in a trial stays, for what it does achieve. */
  private step(host: string, part: string, lines: readonly string[]): Step[] {
    if (lines.length === 0) return [];
    const step = scriptStep(host, part, lines);
    return [this.adjustments.mayFail(host, part) ? { ...step, [host]: [...lines, 'true'].join('\n') } : step];
  }
}

const scriptStep = (host: string, title: string, lines: readonly string[]): Step => ({
  title,
  [host]: [...(lines.length > 1 ? ['set -e'] : []), ...lines].join('\n'),
});

const fileLines = (files: Machine['files']): string[] => [
  ...new Set(Object.keys(files).map((path) => commandLine(['mkdir', '-p', dirname(path)]))),
  ...Object.entries(files).map(([path, text]) => withInput(`cat > ${commandLine([path])}`, text)),
];

function nftTables({ nft = '{"nftables": []}' }: Firewall): string[][] {
  const { nftables } = JSON.parse(nft) as { nftables: { table?: { family: string; name: string } }[] };
  return nftables.flatMap(({ table }) => (table ? [[table.family, table.name]] : []));
}

function without<T>(items: readonly T[], others: readonly T[]): T[] {
  const known = new Set(others.map((each) => JSON.stringify(each)));
  return items.filter((each) => !known.has(JSON.stringify(each)));
}
