// The balancer of an overlay on one host: a sandbox of its own on the network, with the host's hidden address there and
// the virtual addresses of all services, and IPVS in it. That of the ingress network stands on docker_gwbridge too:
// what comes to published ports enters there. Steps and rules are libnetwork's.

import { type NetworkRow, INGRESS_SANDBOX, ingressSandboxMac, ownAddress6 } from '@netreel/engine';
import type { Kernel, VirtualServiceRow } from '@netreel/kernel';
import { type GossipTables, type LoadBalancer, LoadBalancers, type RecordValue, type AnnouncedRecord, type TableEntry,
  isLive, liveNames, serviceRecordOf, weightOf } from '@netreel/networkdb';
import { type EngineProfile, HOUR, MINUTE, type MachinePort, isFixed } from '@netreel/sim';
import { type Ipv4, formatIpv4, macFromIpv4, networkOf } from '@netreel/wire';
import type { BridgeDriver } from './bridge.js';
import type { Firewall } from './firewall/firewall.js';
import { FirstWords } from './first-words.js';
import type { IngressPorts, MeshGateway } from './ingress-ports.js';
import { linkOf, made } from './links.js';
import { meshPorts } from './mesh-port.js';
import type { OverlayDriver } from './overlay.js';

/** What libnetwork counts firewall marks from. */
const FIRST_MARK = 256;
const GATEWAY_MTU = 1500;
export const INGRESS_NETNS = 'ingress_sbox';
/** IPVS stands in for the balancer of the nftables backend, whose connections last as long as their tracked flows. */
const CONNTRACK_TIMEOUTS = { tcpNs: 5 * 24 * HOUR, tcpFinNs: 2 * MINUTE, udpNs: 2 * MINUTE };

interface Sandbox {
  readonly network: NetworkRow;
  readonly netns: string;
  readonly address: Ipv4;
  readonly prefix: number;
  /** The endpoint by which it is on the network. */
  readonly endpoint: string;
  readonly inner: number;
  /** Only the mesh's has one. */
  readonly gateway: MeshGateway | undefined;
}

export interface BalancerParts {
  readonly overlay: OverlayDriver;
  readonly bridge: BridgeDriver;
  readonly ingress: IngressPorts;
  readonly firewall: Pick<Firewall, 'usesNftables'>;
  mtuOf(network: NetworkRow): number;
  profile(): EngineProfile;
  /** Whether an attempt to add something to IPVS fails now. */
  isBroken(): boolean;
}

export class BalancerDriver {
  /** Both by network. */
  private readonly sandboxes = new Map<string, Sandbox>();
  private readonly services = new Map<string, LoadBalancers>();
  /** The marks of services that wait for a port in use. Their tasks wait with them. */
  private readonly unpublished = new Set<number>();
  private lastMark = FIRST_MARK - 1;
  private readonly firstWords: FirstWords | undefined;

  constructor(private readonly kernel: Kernel, private readonly machine: MachinePort,
    private readonly tables: GossipTables, private readonly parts: BalancerParts) {
    this.firstWords = isFixed(machine.lab, 'stopping-tasks-let-in') ? undefined : new FirstWords();
  }

  /** The engine has its own address on an overlay. `gateway`: docker_gwbridge, for the mesh. */
  opened(network: NetworkRow, address: Ipv4, prefix: number, gateway: NetworkRow | undefined): void {
    const { kernel, parts } = this;
    const netns = balancerSandboxOf(network);
    made(kernel.addNetns(netns));
    made(kernel.setUp(linkOf(kernel, netns, 'lo')));
    made(kernel.setForwarding(netns, true));
    const endpoint = this.machine.newId('balancer');
    const inner = parts.overlay.join(netns, network, { id: endpoint, interface: 'eth0', mac: macFromIpv4(address),
      address, prefix, mtu: parts.mtuOf(network), ...ownAddress6(network) }, undefined);
    const joined = network.ingress && gateway !== undefined ? this.joinGateway(netns, gateway) : undefined;
    const sandbox = { network, netns, address, prefix, endpoint, inner, gateway: joined };
    if (parts.firewall.usesNftables) kernel.setBalancerTimeouts(netns, CONNTRACK_TIMEOUTS);
    this.sandboxes.set(network.id, sandbox);
    for (const balancer of this.services.get(network.id)?.all() ?? []) this.addService(sandbox, balancer);
  }

  /** An address is free again; when it was the host's own, it leaves the network. */
  released(network: string, address: Ipv4): void {
    const sandbox = this.sandboxes.get(network);
    if (sandbox?.address !== address) return;
    for (const balancer of this.services.get(network)?.all() ?? []) {
      this.parts.ingress.withdraw(meshPorts(balancer.ports));
    }
    this.sandboxes.delete(network);
    this.parts.overlay.leave(sandbox.network, sandbox.endpoint, sandbox.inner);
    this.services.delete(network);
    this.kernel.deleteNetns(sandbox.netns);
  }

  /** An entry of the gossip tables came, changed or went. */
  entryChanged(network: string, before: TableEntry | undefined, after: TableEntry | undefined): void {
    const entry = after ?? before;
    if (entry?.table !== 'endpoint_table') return;
    const row = this.tables.networks.get(network);
    const live = after !== undefined && row !== undefined && isLive(this.tables, row, after);
    this.recordChanged(network, entry.key, live ? after : undefined);
  }

  /** An entry is not expected for a while. */
  settled(network: string): void {
    this.services.get(network)?.share();
  }

  /** Hosts came or went: other entries count. */
  revise(network: string): void {
    const live = new Map(liveNames(this.tables, network).map((entry) => [entry.key, entry]));
    for (const endpoint of this.services.get(network)?.endpoints() ?? []) {
      if (!live.has(endpoint)) this.recordChanged(network, endpoint, undefined);
    }
    for (const [endpoint, entry] of live) {
      if (this.services.get(network)?.has(entry) !== true) this.recordChanged(network, endpoint, entry);
    }
  }

  /** Adds the services and tasks that failures have left out. A service that has lost one port gives up all. */
  catchUp(): void {
    for (const [network, sandbox] of this.sandboxes) {
      const balancers = [...this.services.get(network)?.all() ?? []];
      for (const balancer of sandbox.gateway ? balancers : []) {
        if (this.parts.ingress.hasLost(meshPorts(balancer.ports))) this.removeService(sandbox, balancer);
      }
      for (const balancer of balancers) {
        if (this.isKnown(sandbox, balancer)) {
          for (const { address } of balancer.backends) this.program(sandbox, balancer, address);
        } else if (this.isMended || !this.hasAddress(sandbox, balancer)) {
          this.addService(sandbox, balancer);
        }
      }
    }
  }

  /** The host has nothing to do with the network any more. */
  forget(network: string): void {
    this.services.delete(network);
  }

  /** What is known of an endpoint's service changed; undefined: it is in none. */
  private recordChanged(network: string, endpoint: string, entry: TableEntry | undefined): void {
    const said = entry && serviceRecordOf(entry.value as RecordValue);
    const record = this.firstWords === undefined ? said : this.firstWords.taken(endpoint, said);
    const sandbox = this.sandboxes.get(network);
    let services = this.services.get(network);
    if (services === undefined) {
      if (record === undefined) return;
      this.services.set(network, services = new LoadBalancers(() => ++this.lastMark));
    }
    const counts = record !== undefined && record.service !== '' && record.vip !== 0;
    const own = counts ? { key: endpoint, value: record } : undefined;
    // The entry itself, where nothing of it is changed: each host of the network keeps one for each endpoint.
    const saying = own && entry?.value === record ? entry as unknown as AnnouncedRecord : own;
    const { before, left, after } = services.change(endpoint, saying);
    if (sandbox === undefined) return;
    if (after !== undefined) {
      if (this.isKnown(sandbox, after)) this.program(sandbox, after, record!.address);
      // An attempt is for one task: those that a failure has left out stay so.
      else if (this.isMended) this.addService(sandbox, after, [record!]);
      // libnetwork gives up if another version of the service has brought the address, and tries again for a new task.
      else if (!this.hasAddress(sandbox, after) && !record!.disabled) this.addService(sandbox, after, [record!]);
    }
    if (before === undefined) return;
    if (this.isKnown(sandbox, before)) this.program(sandbox, before, left!);
    if (before.backends.length === 0) this.removeService(sandbox, before);
  }

  private get isMended(): boolean {
    return isFixed(this.machine.lab, 'changed-ports-stay-closed', this.parts.profile());
  }

  private hasAddress({ netns }: Sandbox, { vip }: LoadBalancer): boolean {
    return this.kernel.link(linkOf(this.kernel, netns, 'eth0'))!.addresses.some(({ address }) => address === vip);
  }

  private isKnown({ netns }: Sandbox, { mark }: LoadBalancer): boolean {
    return serviceRow(this.kernel, netns, mark) !== undefined;
  }

  private joinGateway(netns: string, gateway: NetworkRow): MeshGateway | undefined {
    const { kernel, parts } = this;
    const address = meshAddressOn(gateway);
    const pool = gateway.ipam.pools[0];
    if (address === undefined || pool === undefined) return undefined;
    const mac = parts.profile().has('random-macs') ? ingressSandboxMac(gateway.id) : macFromIpv4(address);
    const link = parts.bridge.join(netns, { interface: 'eth1', mac, address, prefix: pool.prefix, mtu: GATEWAY_MTU },
      parts.bridge.plug(gateway));
    made(kernel.addRoute({ netns, destination: 0, prefix: 0, gateway: pool.gateway, link }));
    return { network: gateway, address };
  }

  private addService(sandbox: Sandbox, balancer: LoadBalancer, added = balancer.backends): void {
    if (this.parts.isBroken()) return;
    const { kernel } = this;
    const { netns, address, prefix } = sandbox;
    if (sandbox.gateway && !this.parts.ingress.publish(sandbox.gateway, meshPorts(balancer.ports))) {
      this.unpublished.add(balancer.mark);
      return;
    }
    const backends = this.unpublished.delete(balancer.mark) ? balancer.backends : added;
    // Another version of the service may have brought it.
    if (!this.hasAddress(sandbox, balancer)) made(kernel.addAddress(linkOf(kernel, netns, 'eth0'), balancer.vip, 32));
    if (!kernel.tables.filters.has(netns)) {
      const subnet = `${formatIpv4(networkOf(address, prefix))}/${prefix}`;
      made(kernel.appendRule(netns, 'nat', 'POSTROUTING',
        `-d ${subnet} -m ipvs --ipvs -j SNAT --to-source ${formatIpv4(address)}`));
    }
    for (const [chain, text] of marksOf(balancer)) made(kernel.appendRule(netns, 'mangle', chain, text));
    made(kernel.addVirtualService(netns, { mark: balancer.mark }, this.parts.firewall.usesNftables ? 'random' : 'rr'));
    for (const backend of new Set(backends.map((each) => each.address))) this.program(sandbox, balancer, backend);
  }

  private removeService(sandbox: Sandbox, balancer: LoadBalancer): void {
    const { kernel } = this;
    const { netns, network } = sandbox;
    const isKnown = this.isKnown(sandbox, balancer);
    this.unpublished.delete(balancer.mark);
    if (sandbox.gateway && (isKnown || !this.isMended)) this.parts.ingress.withdraw(meshPorts(balancer.ports));
    if (!isKnown) return;
    made(kernel.deleteVirtualService(netns, { mark: balancer.mark }));
    for (const [chain, text] of marksOf(balancer)) made(kernel.deleteRule(netns, 'mangle', chain, text));
    const stays = [...this.services.get(network.id)!.all()]
      .some((other) => other.vip === balancer.vip && this.isKnown(sandbox, other));
    if (!stays) made(kernel.deleteAddress(linkOf(kernel, netns, 'eth0'), balancer.vip, 32));
  }

  /** Brings one real server of a service in line with what is known of it. */
  private program({ netns }: Sandbox, balancer: LoadBalancer, address: Ipv4): void {
    const { kernel } = this;
    const service = { mark: balancer.mark };
    const weight = weightOf(balancer, address);
    const held = serviceRow(kernel, netns, balancer.mark)?.servers.find((server) => server.address === address);
    if (weight === undefined) {
      if (held !== undefined) made(kernel.deleteRealServer(netns, service, { address }));
    } else if (held === undefined) {
      if (!this.parts.isBroken()) made(kernel.addRealServer(netns, service, { address, weight }));
    } else if (held.weight !== weight) {
      made(kernel.editRealServer(netns, service, { address, weight }));
    }
  }
}

/** The address of the mesh's sandbox on docker_gwbridge. */
export const meshAddressOn = ({ addresses }: NetworkRow): Ipv4 | undefined =>
  [...addresses].find(([, owner]) => owner === INGRESS_SANDBOX)?.[0];

function serviceRow(kernel: Kernel, netns: string, mark: number): VirtualServiceRow | undefined {
  for (const row of kernel.tables.balancers.get(netns)?.services.values() ?? []) if (row.mark === mark) return row;
  return undefined;
}

/** What is for the service: by published port, where it came through the mesh, or by its virtual address. */
function marksOf({ vip, ports, mark }: LoadBalancer): readonly (readonly [chain: string, text: string])[] {
  const jump = `-j MARK --set-xmark 0x${mark.toString(16)}/0xffffffff`;
  return [
    ...meshPorts(ports).map(({ protocol, published }) =>
      ['PREROUTING', `-p ${protocol} -m ${protocol} --dport ${published} ${jump}`] as const),
    ['INPUT', `-d ${formatIpv4(vip)}/32 ${jump}`],
  ];
}

/** The namespace of a host's balancer on an overlay. */
export function balancerSandboxOf(network: { readonly id: string; readonly ingress?: boolean }): string {
  if (network.ingress === true) return INGRESS_NETNS;
  return `lb_${network.id.slice(0, 9)}`;
}
