// The nodes and the underlay of a scenario. By default hosts are at 192.168.65.11, .12 … in the order of the file, the
// router is at .1 and the overlay coordinator at .2.

import { refusedSetting } from '@netreel/engine';
import { type InterfaceSpec, type LabSpec, type NodeSpec, defineLab,
  engineProfile } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import { formatIpv4, inSubnet } from '@netreel/wire';
import { AddressPlan, type Subnet } from './address-plan.js';
import { gossipOf } from './gossip.js';
import { diskOf, serviceTimesOf } from './capacity-shape.js';
import type { WrittenAddress } from './address-shape.js';
import { type Path, checked } from '../source/checked.js';
import { labSettingsOf } from './lab-settings.js';
import { hostNames } from '../source/expand.js';
import type { HostShape } from './host-shape.js';
import { COORDINATED_HOSTS_MAX } from './hosts-max.js';
import { LinkReader, type UnderlayLinks } from '../links/read.js';
import { checkConnected } from '../links/switches.js';
import { OUTSIDE_HOST, hasContainers } from '../outside/containers.js';
import type { ScenarioSource } from '../source/position.js';
import { type ScenarioShape, scenarioShape } from '../shape.js';
import { SiteReader, hasGuardedSites } from './sites.js';

/** 52:54:00, the prefix of virtual machines, for addresses in 192.0.0.0/8; unique for every address. */
const macOf = (address: number): number => 0x5254_0000_0000 + ((address ^ 0xc000_0000) >>> 0);

const interfaceOf = (name: string, address: number, { prefix }: Subnet): InterfaceSpec =>
  ({ name, address, prefix, mac: macOf(address) });

export function labOf(source: ScenarioSource, shape: ScenarioShape): LabSpec {
  if (shape.coordinator !== false && Object.keys(shape.hosts).length > COORDINATED_HOSTS_MAX) {
    throw source.error(['hosts'], `more than ${COORDINATED_HOSTS_MAX} hosts need coordinator: false`);
  }
  if (shape.antithesis === true && shape.assertions === false) {
    throw source.error(['antithesis'], 'this setting needs assertions; leave out assertions: false');
  }
  const epochSeconds = typeof shape.began === 'object' ? shape.began.earliest : shape.began;
  const settings = labSettingsOf(shape);
  return defineLab({
    name: shape.name,
    seed: shape.seed,
    ...(epochSeconds === undefined ? {} : { epochSeconds }),
    ...(shape.clone === undefined ? {} : { clone: shape.clone }),
    ...(shape.engine === undefined ? {} : { engine: shape.engine }),
    ...(shape.api === undefined ? {} : { apiVersion: shape.api }),
    ...(shape.behaviour === undefined ? {} : { fixed: shape.behaviour }),
    ...(shape.processor === undefined ? {} : { processor: shape.processor }),
    ...(shape.interleaving === undefined ? {} : { interleaving: shape.interleaving }),
    ...(shape.computing === 'measured' && { computing: shape.computing }),
    ...(shape.computing === 'free' && { isComputingFree: true }),
    ...gossipOf(shape.gossip),
    ...diskOf(source, shape.disk),
    ...(shape['service-times'] && { serviceTimes: serviceTimesOf(source, shape['service-times']) }),
    ...(settings.length === 0 ? {} : { settings }),
    ...(shape['start-times'] === undefined ? {} : { startTimes: shape['start-times'] }),
    ...(shape['start-times-from'] === undefined ? {} : { startTimesFrom: shape['start-times-from'] }),
    ...(shape['flow-cache'] === false ? { flowCache: 'off' } : {}),
    ...(shape.underlay.shortcuts === false ? { shortcuts: false } : {}),
    ...(shape.files === undefined ? {} : { files: shape.files }),
    ...(shape.shared === undefined ? {} : { sharedFolders: shape.shared }),
    ...((shape.programs?.length ?? 0) > 0 && { programs: shape.programs!,
      ...(shape['programs-taken'] !== undefined && { programsDigest: shape['programs-taken'] }) }),
    ...(shape['share-owner'] === undefined ? {} : { shareOwner: shape['share-owner'] }),
    ...(shape['shared-storage'] === undefined ? {} : { sharedStorage: shape['shared-storage'] }),
    ...(shape.assertions ?? (shape.antithesis === true || mayAssert(source, shape)) ? { assertions: true } : {}),
    ...new Topology(source, shape).build(),
  });
}

/** The addresses of eth0 by host, if one of `wanted` is a host. Only the keys that decide them are read. */
export function hostAddresses(source: ScenarioSource, wanted: ReadonlySet<string>): ReadonlyMap<string, string> {
  const { name, hosts, underlay } = source.value as Readonly<Record<string, unknown>>;
  if (!hostNames(hosts).some((host) => wanted.has(host))) return new Map();
  const isMapping = (value: unknown): value is object => value instanceof Object && !Array.isArray(value);
  const only = (value: unknown, keys: readonly string[]): unknown =>
    (isMapping(value) ? Object.fromEntries(Object.entries(value).filter(([key]) => keys.includes(key))) : value);
  const placed = !isMapping(hosts) ? hosts : Object.fromEntries(Object.entries(hosts)
    .map(([host, keys]) => [host, only(keys, ['address', 'network', 'interfaces', 'public-address'])]));
  const shape = checked(source, [], scenarioShape,
    { name, hosts: placed, underlay: only(underlay, ['subnet', 'subnet6', 'gateway', 'networks']) });
  return new Map(new Topology(source, shape).hosts().map((host) => [host.name, formatIpv4(host.address)]));
}

/** Whether a user's program may run. The containers of other labs keep exactly the environment that Docker gives. */
function mayAssert(source: ScenarioSource, { share, shared, compose, stack, images }: ScenarioShape): boolean {
  return (share ?? shared ?? compose ?? stack ?? (images === 'catalogue' ? undefined : images)) !== undefined
    || JSON.stringify(source.value).includes('ANTITHESIS_');
}

class Topology {
  private readonly plan: AddressPlan;
  /** What `underlay.subnet` declares. */
  private readonly declared: Subnet | undefined;
  private readonly networks: ReadonlyMap<string, Subnet>;

  constructor(private readonly source: ScenarioSource, private readonly shape: ScenarioShape) {
    const { subnet, subnet6, gateway, networks } = shape.underlay;
    this.plan = new AddressPlan(source);
    this.declared = (subnet ?? subnet6 ?? gateway) === undefined ? undefined
      : this.plan.declare(['underlay'], subnet, gateway);
    this.networks = new Map(Object.entries(networks).map(([name, network]) =>
      [name, this.plan.declare(['underlay', 'networks', name], network.subnet, network.gateway)]));
  }

  hosts(): NodeSpec[] {
    const { plan, shape } = this;
    this.reserveWritten();
    // The coordinator, outside services and router.lab are in the first subnet, which no site may close.
    if (hasGuardedSites(shape)) plan.declareFirst();
    return Object.entries(shape.hosts).map(([name, host]) => this.host(name, host));
  }

  build(): Pick<LabSpec, 'nodes' | 'underlay'> {
    const { plan, shape } = this;
    const hosts = this.hosts();
    const [first, ...others] = plan.subnets as [Subnet, ...Subnet[]];
    const router = this.node('router', 'router', plan.gatewayOf(first),
      others.map((subnet, place) => interfaceOf(`eth${place + 1}`, plan.gatewayOf(subnet), subnet)));
    const coordinator = shape.coordinator !== false
      ? [this.node('overlay', 'overlay', plan.assignLowest(['hosts'], first, 'the overlay service'), [])] : [];
    const { latency, bandwidth, mtu, subnet6 } = shape.underlay;
    const sites = new SiteReader(this.source, shape, hosts, plan.subnets, this.declared).read();
    const nodes = [router, ...coordinator, ...hosts, ...this.outsideHost(first)];
    const underlay = { latencyNs: latency, bitsPerSecond: bandwidth, mtu, subnet: first.address, prefix: first.prefix,
      gateway: router.address, ...this.links(hosts), ...(sites.length > 0 && { sites }),
      ...(subnet6 !== undefined && first === this.declared && { subnet6 }) };
    checkConnected(this.source, underlay, [...Object.keys(shape.hosts), ...underlay.isRouterLinked ? ['router'] : []]);
    return { nodes, underlay };
  }

  private outsideHost(subnet: Subnet): NodeSpec[] {
    if (!hasContainers(this.shape.outside) && !this.shape['outside-host']) return [];
    if (Object.hasOwn(this.shape.hosts, OUTSIDE_HOST)) {
      throw this.source.error(['hosts'], `${OUTSIDE_HOST} is the host of outside services; choose another name`);
    }
    const address = this.plan.assignHost(['outside'], subnet, OUTSIDE_HOST);
    return [{ ...this.node(OUTSIDE_HOST, 'host', address, []), isOutside: true }];
  }

  private reserveWritten(): void {
    const written: { path: Path; given: WrittenAddress; name: string; within?: Subnet | undefined }[] = [];
    for (const [name, host] of Object.entries(this.shape.hosts)) {
      if (host.address !== undefined) {
        written.push({ path: ['hosts', name, 'address'], given: host.address, name, within: this.named(name, host) });
      }
      for (const [link, given] of Object.entries(host.interfaces ?? {})) {
        written.push({ path: ['hosts', name, 'interfaces', link], given, name });
      }
    }
    // A prefix length on one address holds for all addresses in that subnet, wherever it is written.
    for (const { path, given } of written) if (given.prefix !== undefined) this.plan.subnetOf(path, given);
    for (const { path, given, name, within } of written) {
      this.plan.reserve(path, within ?? this.plan.subnetOf(path, given), given.address, name);
    }
  }

  private host(name: string, host: HostShape): NodeSpec {
    const { plan } = this;
    const path = ['hosts', name];
    const address = host.address?.address
      ?? plan.assignHost(path, this.named(name, host) ?? this.declared ?? plan.defaultSubnet(path), name);
    const interfaces = Object.entries(host.interfaces ?? {})
      .map(([link, given]) => interfaceOf(link, given.address, plan.subnetOf(path, given)));
    const daemon = { ...this.shape.daemon, ...host.daemon };
    const unknown = refusedSetting(daemon, engineProfile(host.engine ?? this.shape.engine, this.shape.api));
    if (unknown !== undefined) {
      throw this.source.error(host.daemon === undefined ? ['daemon', unknown.key] : [...path, 'daemon'],
        `${name}: ${unknown.message}`);
    }
    const cores = host.cores ?? this.shape.cores;
    return { ...this.node(name, 'host', address, interfaces), ...(Object.keys(daemon).length === 0 ? {} : { daemon }),
      ...(host.engine === undefined ? {} : { engine: host.engine }), ...(cores === undefined ? {} : { cores }) };
  }

  private node(name: string, kind: NodeSpec['kind'], address: number, interfaces: readonly InterfaceSpec[]): NodeSpec {
    const subnet = this.plan.subnetOf([], { address });
    return { name, kind, address, mac: macOf(address),
      ...(subnet === this.plan.subnets[0] ? {} : { prefix: subnet.prefix, gateway: this.plan.gatewayOf(subnet) }),
      ...(interfaces.length === 0 ? {} : { interfaces }) };
  }

  private named(host: string, { network }: HostShape): Subnet | undefined {
    if (network === undefined) return undefined;
    const subnet = this.networks.get(network);
    if (subnet !== undefined) return subnet;
    throw this.source.error(['hosts', host, 'network'],
      `underlay.networks has no ${JSON.stringify(network)}${didYouMean(network, [...this.networks.keys()])}`);
  }

  private links(hosts: readonly NodeSpec[]): UnderlayLinks {
    const networks = [...this.networks].map(([name, { address, prefix }]) =>
      ({ name, hosts: hosts.filter((host) => inSubnet(host.address, address, prefix)).map((host) => host.name) }));
    const ends = [...networks, ...hosts.map(({ name }) => ({ name, hosts: [name] }))];
    return new LinkReader(this.source, this.shape.underlay, ends).read();
  }
}
