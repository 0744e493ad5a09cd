// Turns the named underlay networks and the hosts' public addresses into sites, and refuses what cannot work.

import {
  OUTSIDE_ADDRESS,
  OUTSIDE_ADDRESS6,
  USER_MACHINE_ADDRESS,
  hostAddress6,
  subnet6Of,
  subnetOf,
} from '@netreel/host';
import {
  type AllowedTraffic,
  type NodeSpec,
  type PortForward,
  type SiteSpec,
  isGuardedSite,
  publicAddressOf,
  siteAt,
} from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import {
  type Cidr,
  type Cidr6,
  IPV6_MTU_LEAST,
  formatCidr,
  formatIpv4,
  inSubnet,
  inSubnet6,
  networkOf,
  parseIpv4,
} from '@netreel/wire';
import type { Path } from '../source/checked.js';
import { FIRST_SERVICE_ADDRESS } from '../outside/read.js';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import { readTraffic } from './site-shape.js';

type NetworkShape = ScenarioShape['underlay']['networks'][string];

/** These keep the router within the 10,000 rules of a namespace. */
const ENTRIES_MAX = 1_500;
const GUARDED_SITES_MAX = 100;

/** Whether some subnet of the scenario is not open to all others. */
export function hasGuardedSites({ underlay, hosts }: ScenarioShape): boolean {
  return (
    Object.values(underlay.networks).some(({ nat, allow, routed }) => (nat ?? allow) !== undefined || routed === false)
    || Object.values(hosts).some((host) => host['public-address'] !== undefined)
  );
}

/** The public addresses that the lab itself uses, with their owners. */
export const routerAddresses = (services: number): Map<number, string> =>
  new Map([
    [OUTSIDE_ADDRESS, 'outside.lab'],
    [USER_MACHINE_ADDRESS, 'host.docker.internal'],
    ...Array.from({ length: services }, (_, place) => [FIRST_SERVICE_ADDRESS + place, 'an outside service'] as const),
  ]);

const addressesOf = (host: NodeSpec): number[] => [host, ...(host.interfaces ?? [])].map(({ address }) => address);
const pathOf = (site: string): Path => ['underlay', 'networks', site];

export class SiteReader {
  private readonly sites: SiteSpec[] = [];
  private readonly owners: Map<number, string>;

  constructor(
    private readonly source: ScenarioSource,
    private readonly shape: ScenarioShape,
    private readonly hosts: readonly NodeSpec[],
    private readonly subnets: readonly Cidr[],
    /** What `underlay.subnet` declares. */
    private readonly declared: Cidr | undefined,
  ) {
    this.owners = routerAddresses(Object.keys(shape.outside ?? {}).length);
  }

  read(): SiteSpec[] {
    const { networks } = this.shape.underlay;
    for (const [name, network] of Object.entries(networks)) this.sites.push(this.site(name, network));
    this.addDeclaredSubnet6();
    this.checkSubnets6();
    for (const host of this.hosts) this.addPublicAddress(host);
    const sites = this.sites.map((site) => {
      const allow = networks[site.name]?.allow;
      return allow === undefined ? site : { ...site, allow: this.group(site, allow) };
    });
    const guarded = sites.filter(isGuardedSite);
    const odd = guarded.find(({ name }) => !/^[\w./-]{1,64}$/.test(name));
    if (odd !== undefined)
      throw this.source.error(pathOf(odd.name), "a site's name has up to 64 letters, digits, dots and dashes");
    const entries = guarded.flatMap(({ nat, allow = [], publicAddresses = [] }) => [
      ...(nat?.forwards ?? []),
      ...publicAddresses,
      ...allow.flatMap<unknown>((entry) => entry.from ?? entry),
      ...allow.flatMap((entry) => entry.from6 ?? []),
    ]);
    if (guarded.length <= GUARDED_SITES_MAX && entries.length <= ENTRIES_MAX) return sites;
    throw this.source.error(
      ['underlay'],
      `a lab has at most ${GUARDED_SITES_MAX} sites and ${ENTRIES_MAX} public addresses, forwards and allow entries`,
    );
  }

  private site(name: string, { subnet, subnet6, mtu, routed, nat }: NetworkShape): SiteSpec {
    const site: SiteSpec = {
      name,
      subnet: subnet.address,
      prefix: subnet.prefix,
      ...(subnet6 !== undefined && { subnet6 }),
      ...(mtu !== undefined && { mtu }),
      ...(routed === false && { isUnrouted: true }),
    };
    if (nat === undefined) return site;
    const path = [...pathOf(name), 'nat'];
    this.claim([...path, 'address'], site, nat.address, `the NAT of ${name}`);
    const forwards: PortForward[] = [];
    for (const [port, target] of Object.entries(nat.forward)) {
      const at = [...path, 'forward', port];
      const next = this.forward(at, site, port, target);
      const [first, last] = next.ports;
      if (forwards.some(({ protocol, ports }) => protocol === next.protocol && ports[0] <= last && first <= ports[1])) {
        throw this.source.error(at, `${port} overlaps another forward`);
      }
      forwards.push(next);
    }
    const { address, idle, loopback } = nat;
    return { ...site, nat: { address, hasLoopback: loopback, forwards, ...(idle !== undefined && { idleNs: idle }) } };
  }

  /** Where guarded sites have put another subnet first, that of `underlay` needs a site to carry its IPv6. */
  private addDeclaredSubnet6(): void {
    const { declared } = this;
    const { subnet6 } = this.shape.underlay;
    if (subnet6 === undefined || declared === undefined || declared === this.subnets[0]) return;
    const { address: subnet, prefix } = declared;
    this.sites.push({ name: formatCidr(subnet, prefix), subnet, prefix, subnet6 });
  }

  private checkSubnets6(): void {
    const { underlay } = this.shape;
    const networks = Object.entries(underlay.networks).map(([name, network]) => [pathOf(name), network] as const);
    const taken = new Set<string>();
    for (const [path, { subnet6, mtu = underlay.mtu }] of [[['underlay'] as Path, underlay] as const, ...networks]) {
      if (subnet6 === undefined) continue;
      const refuse = (problem: string) => this.source.error([...path, 'subnet6'], `${subnet6}/64 ${problem}`);
      if (taken.has(subnet6)) throw refuse('belongs to another network');
      if (inSubnet6(OUTSIDE_ADDRESS6, subnet6, 64)) throw refuse('holds the address of outside.lab');
      if (mtu < IPV6_MTU_LEAST) throw refuse(`needs an MTU of at least ${IPV6_MTU_LEAST}`);
      taken.add(subnet6);
    }
  }

  private forward(path: Path, site: SiteSpec, port: string, written: string): PortForward {
    const { protocol, ports = [1, 65_535] } = this.traffic(path, port);
    if (protocol !== 'tcp' && protocol !== 'udp')
      throw this.source.error(path, 'a NAT forwards only TCP and UDP ports');
    const [, name = '', digits] = /^(.*?)(?::(\d+))?$/s.exec(written.trim())!;
    const host = this.hosts.find((each) => each.name === name);
    const literal = parseIpv4(name);
    if (host === undefined && literal === undefined) {
      throw this.source.error(
        path,
        `no host ${JSON.stringify(name)}${didYouMean(name, Object.keys(this.shape.hosts))}`,
      );
    }
    const target = (host === undefined ? [literal!] : addressesOf(host)).find((address) => siteAt([site], address));
    if (target === undefined) throw this.source.error(path, `${name} is not in the network ${site.name}`);
    if (digits === undefined) return { protocol, ports, target, targetPort: 0 };
    if (ports[0] !== ports[1]) throw this.source.error(path, `a range keeps its ports; write ${name} without a port`);
    return { protocol, ports, target, targetPort: this.traffic(path, digits).ports![0] };
  }

  /** A subnet without a name becomes a site that is named by its addresses. */
  private addPublicAddress({ name, address: target }: NodeSpec): void {
    const address = this.shape.hosts[name]!['public-address'];
    if (address === undefined) return;
    const { address: subnet, prefix } = this.subnetAt(target)!;
    if (siteAt(this.sites, target) === undefined) this.sites.push({ name: formatCidr(subnet, prefix), subnet, prefix });
    const site = siteAt(this.sites, target)!;
    this.claim(['hosts', name, 'public-address'], site, address, name);
    const publicAddresses = [...(site.publicAddresses ?? []), { address, target }];
    this.sites[this.sites.indexOf(site)] = { ...site, publicAddresses };
  }

  private claim(path: Path, site: SiteSpec, address: number, owner: string): void {
    const refuse = (problem: string) => this.source.error(path, `${formatIpv4(address)} ${problem}`);
    if (site.isUnrouted) throw refuse(`cannot lead to ${site.name}, which has routed: false`);
    if (this.owners.has(address)) throw refuse(`already belongs to ${this.owners.get(address)}`);
    const subnet = this.subnetAt(address);
    if (subnet !== undefined) {
      throw refuse(`is in ${formatCidr(subnet.address, subnet.prefix)}; a public address must be outside all subnets`);
    }
    this.owners.set(address, owner);
  }

  private subnetAt(member: number): Cidr | undefined {
    return this.subnets.find(({ address, prefix }) => inSubnet(member, address, prefix));
  }

  private group(site: SiteSpec, entries: NonNullable<NetworkShape['allow']>): AllowedTraffic[] {
    return entries.flatMap((entry, place) => {
      const path = [...pathOf(site.name), 'allow', place];
      if (typeof entry === 'string') return [this.traffic(path, entry)];
      const from = entry.from?.flatMap((name) => this.sources([...path, 'from'], site, name));
      const from6 = entry.from?.flatMap((name) => this.sources6(name)) ?? [];
      const senders = { ...(from && { from }), ...(from6.length > 0 && { from6 }) };
      return entry.port.map((port) => ({ ...this.traffic([...path, 'port'], port), ...senders }));
    });
  }

  /** A group that names its own network means the private addresses only, as in clouds. */
  private sources(path: Path, own: SiteSpec, name: string): Cidr[] {
    const single = (address: number | undefined): Cidr[] => (address === undefined ? [] : [{ address, prefix: 32 }]);
    const host = this.hosts.find((each) => each.name === name);
    if (host !== undefined) return [...addressesOf(host), publicAddressOf(this.sites, host.address)].flatMap(single);
    if (subnet6Of(name) !== undefined) return [];
    const cidr = subnetOf(name);
    if (cidr !== undefined) return [{ address: networkOf(cidr.address, cidr.prefix), prefix: cidr.prefix }];
    const site = this.sites.find((each) => each.name === name);
    if (site !== undefined) {
      const outer = site === own ? [] : [site.nat, ...(site.publicAddresses ?? [])];
      return [{ address: site.subnet, prefix: site.prefix }, ...outer.flatMap((each) => single(each?.address))];
    }
    const known = [...this.sites, ...this.hosts].map((each) => each.name);
    throw this.source.error(
      path,
      `${JSON.stringify(name)} is no underlay network, host, address or subnet${didYouMean(name, known)}`,
    );
  }

  private sources6(name: string): Cidr6[] {
    const host = this.hosts.find((each) => each.name === name);
    if (host === undefined) {
      const subnet6 = this.sites.find((each) => each.name === name)?.subnet6;
      return [subnet6 === undefined ? (subnet6Of(name) ?? []) : { address: subnet6, prefix: 64 }].flat();
    }
    return [host, ...(host.interfaces ?? [])].flatMap(({ address, mac }) => {
      const subnet6 = siteAt(this.sites, address)?.subnet6;
      return subnet6 === undefined ? [] : { address: hostAddress6(subnet6, mac), prefix: 128 };
    });
  }

  private traffic(path: Path, given: string): AllowedTraffic {
    const read = readTraffic(given);
    if (typeof read === 'string') throw this.source.error(path, read);
    return read;
  }
}
