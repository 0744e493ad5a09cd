// The tables of a lab at one moment, as causes ask them: who has an address, who listens, and what things are called.

import { type ContainerRow, type EndpointRow, GATEWAY_BRIDGE, type NetworkRow, isRunning } from '@netreel/engine';
import {
  EMBEDDED_DNS,
  type FaultRule,
  HOST_NETNS,
  type HostTables,
  balancerSandboxOf,
  currentSites,
  sandboxOf,
  subnetIndexOf,
} from '@netreel/host';
import { type KernelTables, type LinkRow, type SocketRow, isListening, linkNamed, lookUpRoute } from '@netreel/kernel';
import type { SiteSpec } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import { type Address, IPV6_LOOPBACK, isLoopbackIpv4, withoutZone } from '@netreel/wire';
import { type Resident, STRANDED_LABEL, containerResident, residentsOf } from '../parties.js';
import type { Loss, Place } from './cause.js';

/** A link that has an address. */
export interface Holder extends Place {
  readonly link: LinkRow;
}

/** A container's place on a network. */
export interface Attachment {
  readonly network: NetworkRow;
  readonly endpoint: EndpointRow;
}

/** A kernel's links by their addresses. It holds until the kernel counts another change. */
interface AddressIndex extends Pick<KernelTables, 'changes6'> {
  readonly links: ReadonlyMap<Address, ReadonlySet<LinkRow>>;
}

export const isLoopback = (address: Address): boolean =>
  typeof address === 'number' ? isLoopbackIpv4(address) : address === IPV6_LOOPBACK;

export const isSamePlace = (a: Place, b: Place): boolean => a.node === b.node && a.netns === b.netns;

export class Scene {
  readonly residents: readonly Resident[];
  readonly containers: readonly Resident[];
  /** The containers in a namespace that its owner has left. */
  readonly stranded: readonly Resident[];
  /** The containers that own a namespace, by node and namespace. */
  private readonly owners: Map<string, Resident>[] = [];
  private readonly addressIndexes = new Map<KernelTables, AddressIndex>();

  /** A scene holds while no container starts or stops. */
  constructor(readonly fold: LabFold) {
    this.residents = residentsOf(fold);
    this.containers = this.residents.filter(({ kind }) => kind === 'container');
    for (const each of this.containers) {
      const owners = (this.owners[each.node] ??= new Map());
      if (!each.container!.sharesNetns && !owners.has(each.netns)) owners.set(each.netns, each);
    }
    this.stranded = this.containers.filter((each) =>
      each.container!.sharesNetns
        ? each.netns !== HOST_NETNS && this.containerAt(each) === undefined
        : STRANDED_LABEL in each.container!.spec.labels,
    );
  }

  kernel(node: number): KernelTables | undefined {
    const each = this.fold.nodes[node];
    return each?.kind === 'overlay' ? undefined : each?.tables.kernel;
  }

  host(node: number): HostTables | undefined {
    const each = this.fold.nodes[node];
    return each?.kind === 'host' ? each.tables : undefined;
  }

  nodeName(node: number): string {
    return this.fold.lab.nodes[node]!.name;
  }

  isRouter(node: number): boolean {
    return this.fold.nodes[node]?.kind === 'router';
  }

  /** Every node knows every fault, but a rule with a count ends at each sender separately. */
  faults(node: number): FaultRule[] {
    const each = this.fold.nodes[node];
    return each === undefined || each.kind === 'overlay' ? [] : [...each.tables.faults.values()];
  }

  /** The fault that has dropped a packet. One with a count is gone after its last strike. */
  faultOf({ node, by }: Pick<Loss, 'node' | 'by'>): FaultRule | undefined {
    return by?.kind === 'fault' ? this.faults(node).find(({ id }) => id === by.id) : undefined;
  }

  /** With the public addresses of this moment. */
  sites(): readonly SiteSpec[] {
    const { lab, nodes } = this.fold;
    return currentSites(lab.underlay.sites, this.faults(nodes.findIndex(({ kind }) => kind === 'router')));
  }

  /** The container that owns a namespace. */
  containerAt({ node, netns }: Place): Resident | undefined {
    return this.owners[node]?.get(netns);
  }

  stoppedContainers(): Resident[] {
    return this.fold
      .hosts()
      .flatMap(({ node, name, tables }) =>
        [...tables.engine.containers.values()]
          .filter((row) => !isRunning(row))
          .map((row) => containerResident(row, node, name)),
      );
  }

  /** `web`, `host1`, `the balancer of back on host1`. */
  nameOf(place: Place): string {
    const { node, netns } = place;
    const host = this.nodeName(node);
    if (netns === HOST_NETNS) return this.isRouter(node) ? 'the router' : host;
    const container = this.containerAt(place);
    if (container !== undefined) return container.name;
    const network = this.networkIn(place);
    if (network === undefined) return `the namespace ${netns} on ${host}`;
    return `the ${sandboxOf(network) === netns ? 'bridge' : 'balancer'} of ${network.name} on ${host}`;
  }

  /** `web eth0`, `bridge of back`, `tunnel of back on host1`. */
  linkName(node: number, link: LinkRow): string {
    const network = this.networkOf(node, link);
    if (link.kind === 'bridge' && network !== undefined) {
      return network.name === 'bridge' ? 'default bridge' : `bridge of ${network.name}`;
    }
    if (link.kind === 'vxlan' && network !== undefined) return `tunnel of ${network.name} on ${this.nodeName(node)}`;
    const place = { node, netns: link.netns };
    const owner = this.nameOf(place).replace(/^the /, '');
    return this.networkIn(place) === undefined ? `${owner} ${link.name}` : owner;
  }

  link({ node, netns }: Place, name: string): LinkRow | undefined {
    const kernel = this.kernel(node);
    return kernel && linkNamed(kernel, netns, name);
  }

  /** The link by which a namespace routes an unmarked IPv4 packet. */
  routedLink({ node, netns }: Place, source: number, target: number): LinkRow | undefined {
    const kernel = this.kernel(node)!;
    const namespace = kernel.netns.get(netns);
    const route = namespace && lookUpRoute(namespace, { target, source, inLink: '', mark: 0 });
    return route === undefined || 'errno' in route ? undefined : kernel.links.get(route.link);
  }

  links({ node, netns }: Place): LinkRow[] {
    const kernel = this.kernel(node);
    return (kernel?.netns.get(netns)?.links ?? []).map((index) => kernel!.links.get(index)!);
  }

  /** The Docker network that a link belongs to. */
  networkOf(node: number, link: LinkRow): NetworkRow | undefined {
    const place = { node, netns: link.netns };
    if (link.netns === HOST_NETNS) return this.networks(node).find(({ bridge }) => bridge === link.name);
    const own = this.attachments(this.containerAt(place), true).find(
      ({ endpoint }) => endpoint.interface === link.name,
    );
    return own?.network ?? this.networkIn(place);
  }

  networks(node: number): NetworkRow[] {
    return [...(this.host(node)?.engine.networks.values() ?? [])];
  }

  networkNamed(node: number, name: string): NetworkRow | undefined {
    return this.networks(node).find((each) => each.name === name);
  }

  /** The VXLAN device of an overlay on a host, for the subnet of an address. */
  tunnelOf(node: number, network: NetworkRow, address: Address): LinkRow | undefined {
    const tunnels = this.links({ node, netns: sandboxOf(network) }).filter(({ kind }) => kind === 'vxlan');
    return tunnels[subnetIndexOf(network, address)];
  }

  /** The store of the swarm's leader, or else of any manager. */
  swarmStore(): HostTables['swarm']['store'] | undefined {
    const managers = this.fold.hosts().filter(({ tables }) => tables.swarm.member.role === 'manager');
    return (managers.find(({ node, tables }) => tables.swarm.raft.leader === node) ?? managers[0])?.tables.swarm.store;
  }

  /** The names of the services that have a virtual address on a network. */
  servicesAt({ id }: NetworkRow, vip: Address | undefined): string[] {
    return [...(this.swarmStore()?.services.values() ?? [])]
      .filter(({ endpoint }) => endpoint?.addresses.some(({ network, address }) => network === id && address === vip))
      .map(({ name }) => name);
  }

  /** Without the networks that a swarm adds by itself, unless `all`. */
  attachments(resident: Resident | undefined, all = false): Attachment[] {
    if (resident?.container === undefined) return [];
    const { endpoints } = (this.containerAt(resident) ?? resident).container!;
    const { networks } = this.host(resident.node)!.engine;
    return endpoints
      .map((endpoint) => ({ endpoint, network: networks.get(endpoint.network)! }))
      .filter(({ network }) => all || !(network.ingress || network.name === GATEWAY_BRIDGE));
  }

  /** The networks that two containers have in common. */
  shared(one: Resident | undefined, other: Resident | undefined): NetworkRow[] {
    const others = new Set(this.attachments(other).map(({ network }) => network.id));
    return this.attachments(one)
      .map(({ network }) => network)
      .filter(({ id }) => others.has(id));
  }

  /** Hosts use the same private addresses, so there may be several. Those on `node` come first. */
  holders(address: Address, node: number): Holder[] {
    const wanted = typeof address === 'number' ? address : withoutZone(address);
    const near: Holder[] = [];
    const far: Holder[] = [];
    for (const index of this.fold.nodes.keys()) {
      for (const link of this.linksByAddress(index)?.get(wanted) ?? [])
        (index === node ? near : far).push({ node: index, netns: link.netns, link });
    }
    return near.concat(far);
  }

  /** Without Docker's DNS server. */
  listeners({ node, netns }: Place): SocketRow[] {
    return [...(this.kernel(node)?.sockets.values() ?? [])].filter(
      (row) => row.netns === netns && row.address !== EMBEDDED_DNS && isListening(row),
    );
  }

  /** The containers with a namespace of their own that listen on a port, nearest to `node` first. */
  servers(protocol: string, port: number, node: number): Resident[] {
    const all = this.fold
      .hosts()
      .flatMap((host) =>
        [...host.tables.kernel.sockets.values()]
          .filter(
            (row) => row.port === port && row.protocol === protocol && row.address !== EMBEDDED_DNS && isListening(row),
          )
          .flatMap(({ netns }) => this.containerAt({ node: host.node, netns }) ?? []),
      );
    return [...new Set([...all.filter((each) => each.node === node), ...all])];
  }

  /** Replaces the generated names of bridges in a rule or route. */
  withNames(node: number, text: string): string {
    return text.replace(/\bbr-[0-9a-f]{12}\b/g, (name) => {
      const network = this.networks(node).find(({ bridge }) => bridge === name);
      return network === undefined ? name : `<bridge of ${network.name}>`;
    });
  }

  private linksByAddress(node: number): AddressIndex['links'] | undefined {
    const kernel = this.kernel(node);
    if (kernel === undefined) return undefined;
    const known = this.addressIndexes.get(kernel);
    if (known?.changes6 === kernel.changes6) return known.links;
    const links = new Map<Address, Set<LinkRow>>();
    for (const link of kernel.links.values()) {
      for (const { address } of [...link.addresses, ...link.addresses6])
        links.set(address, (links.get(address) ?? new Set<LinkRow>()).add(link));
    }
    this.addressIndexes.set(kernel, { changes6: kernel.changes6, links });
    return links;
  }

  /** The overlay whose sandbox or balancer a namespace is. */
  networkIn({ node, netns }: Place): NetworkRow | undefined {
    return this.networks(node).find(
      (row) => row.driver === 'overlay' && [sandboxOf(row), balancerSandboxOf(row)].includes(netns),
    );
  }
}

/** The name that others should call a container by: that of its service, if it has one. */
export function dnsNameOf({ name, spec: { labels } }: ContainerRow): string {
  return labels['com.docker.swarm.service.name'] ?? labels['com.docker.compose.service'] ?? name;
}

/** `a`, `a and b`, `a, b and 3 more`. */
export function listOf(items: readonly (string | number)[], most = 3): string {
  const all = [...new Set(items)];
  const shown = all.length > most + 1 ? [...all.slice(0, most), `${all.length - most} more`] : all;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)!}`;
}

export const networkName = ({ name }: NetworkRow): string => (name === 'bridge' ? 'the default bridge' : name);
