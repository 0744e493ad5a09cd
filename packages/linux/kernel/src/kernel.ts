// One host's kernel: its namespaces, devices and tables. The words an administrator has for them (iproute2's) are the
// methods here; what each does stands in control/. A refusal is a value with the line that `ip` would print.

import { assert } from '@netreel/sim';
import { type Address, type Frame, FramePool, type Ipv4, type Ipv6, type Mac } from '@netreel/wire';
import { PacketSocket, TapFan, showDrop } from './capture.js';
import type { Crossing, DeviceCounters, KernelCore, KernelHabits, KernelPort, Tap } from './contract.js';
import type { FormerConnections } from './control/restore.js';
import { addAddress, deleteAddress } from './control/address.js';
import { type BridgeSpec, type NicSpec, type VethEnd, type VxlanSpec, addBridge, addNic, addVeth,
  addVxlan, startDevice } from './control/create.js';
import { type DummySpec, type IpvlanSpec, type MacvlanSpec, type VlanSpec, addDummy, addIpvlan, addMacvlan,
  addVlan } from './control/create-stacked.js';
import { appendRule, createChain, deleteChain, deleteRule, forgetFlows, insertRule,
  setPolicy } from './control/filter.js';
import { addFdb, addNeighbour, deleteFdb, deleteNeighbour, flushNeighbours } from './control/forwarding.js';
import { deleteLink, noMaster, setFeatures, setMac, setMaster, setMtu, setNetns, setOffload } from './control/links.js';
import { type Route6Spec, addAddress6, addNeighbour6, addRoute6, deleteAddress6, deleteRoute6, setForwarding6, setIpv6,
  setLinkIpv6 } from './control/ipv6.js';
import { type RealServerSpec, type Scheduler, type ServiceKey, addRealServer, addVirtualService, deleteRealServer,
  deleteVirtualService, editRealServer, setBalancerTimeouts } from './control/ipvs.js';
import type { BalancerTimeouts } from './ipvs/tables.js';
import { addAssociation, deleteAssociation, sendWith } from './control/xfrm.js';
import { addNetns, deleteNetns, setForwarding } from './control/netns.js';
import { type RouteSpec, addRoute, deleteRoute } from './control/routes.js';
import { setCarrier, setDown, setUp } from './control/state.js';
import { setSysctl } from './control/sysctl.js';
import { TrafficControl } from './control/traffic.js';
import { TypedCommands } from './control/typed.js';
import type { NetDevice } from './device/device.js';
import { Unheard } from './device/unheard.js';
import type { VxlanPort } from './device/vxlan-port.js';
import type { Decider } from './decider.js';
import { type DropCount, DropCounts, type DropReason } from './drop.js';
import type { KernelMeter } from './meter.js';
import type { KernelEvent } from './events.js';
import type { FlowSelector } from './filter/conntrack.js';
import type { TableKey } from './filter/tables.js';
import { FlowCache } from './flow-cache/flow-cache.js';
import { createStack } from './ipv4/stack.js';
import type { Refused } from './refusal.js';
import { placeOf } from './network/neighbour.js';
import { NeighbourRoom } from './network/neighbour-room.js';
import { PACKET_HEADROOM } from './network/packet.js';
import { SnmpCounters } from './network/snmp.js';
import type { Errno, SocketFactory } from './sockets.js';
import { KernelLog } from './log.js';
import type { AssociationRow } from './xfrm/tables.js';
import { type KernelTables, type LinkRow, emptyKernelTables, linkNamed } from './tables.js';

export type NetnsStack = ReturnType<typeof createStack>;
/** A link by its row or its interface index. */
export type LinkReference = LinkRow | number;

/** Where the numbers of loopback links begin, far above those of all others. */
const LOOPBACK_INDEXES = 1_000_000;
/** Where the losses are counted of links and namespaces that are gone. */
const GONE = 'gone';

export class Kernel implements KernelCore {
  tap: Tap | undefined = undefined;
  meter: KernelMeter | undefined = undefined;
  crossing: Crossing | undefined = undefined;
  limitsIcmp = true;
  transitMacOf: KernelCore['transitMacOf'] = undefined;
  streams: KernelCore['streams'] = undefined;
  socketFaults: KernelCore['socketFaults'] = undefined;
  onRebuffed: KernelCore['onRebuffed'] = undefined;
  neighboursMost = Infinity;
  /** Only a kernel that was restored from tables has them. */
  formerConnections: FormerConnections | undefined = undefined;
  keepsAnnouncements = false;
  filtersDecrypted = false;
  onAwake: ((netns: string) => void) | undefined = undefined;
  /** For the files of control/ alone. Only of links and namespaces that have been needed. */
  readonly devices = new Map<number, NetDevice>();
  readonly stacks = new Map<string, NetnsStack>();
  readonly vxlanPorts = new Map<string, VxlanPort>();
  readonly unheard = new Unheard(this, this.devices);
  private readonly taps: Tap[] = [];
  /** For the files of control/ alone. */
  readonly counted = new Map<string, SnmpCounters>();
  private lastIndex = 0;
  private lastLoopbackIndex = LOOPBACK_INDEXES;
  readonly dropCounts = new DropCounts();
  readonly log: KernelLog;
  readonly neighbourRoom: NeighbourRoom;
  readonly flowCache: FlowCache = new FlowCache(this);
  readonly port: KernelPort;
  readonly traffic: TrafficControl = new TrafficControl(this);
  readonly typed: TypedCommands = new TypedCommands(this);
  /** Each is called before its namespace is deleted. */
  readonly netnsWatchers = new Set<{ readonly netns: string; readonly ending: () => void }>();
  /** Each is called after an event has changed the tables. */
  readonly eventWatchers = new Set<(event: KernelEvent) => void>();

  constructor(port: KernelPort, readonly pool: FramePool = new FramePool(),
    readonly tables: KernelTables = emptyKernelTables(), readonly habits: KernelHabits = {}) {
    this.port = this.flowCache.watching({ ...port, emit: (event) => {
      port.emit(event);
      if (this.eventWatchers.size > 0) for (const watcher of this.eventWatchers) watcher(event);
    } });
    this.log = new KernelLog(port.now());
    this.neighbourRoom = new NeighbourRoom(tables, habits.countsPermanentNeighbours ?? false, () => port.now(),
      () => this.awakeStacks());
  }

  /** In the order in which their namespaces were made. */
  private *awakeStacks(): Iterable<NetnsStack> {
    for (const netns of this.tables.netns.keys()) {
      const stack = this.stacks.get(netns);
      if (stack !== undefined) yield stack;
    }
  }

  // --- what devices and stacks ask ---

  device(index: number): NetDevice | undefined {
    return this.devices.get(index) ?? startDevice(this, index);
  }

  stack(netns: string): NetnsStack | undefined {
    let stack = this.stacks.get(netns);
    if (stack === undefined && this.tables.netns.has(netns)) this.stacks.set(netns, stack = createStack(this, netns));
    return stack;
  }

  snmp(netns: string): SnmpCounters {
    let counters = this.counted.get(netns);
    if (counters === undefined) this.counted.set(netns, counters = new SnmpCounters());
    return counters;
  }

  drop(where: string, reason: DropReason, frame: Frame | undefined, by?: Decider): void {
    // What is gone has no counts of its own: there would be more of them every day.
    this.dropCounts.add(reason === 'device-gone' ? GONE : where, reason, frame?.segments ?? 1);
    this.flowCache.abandonTrace();
    if (reason === 'queue-full') this.port.overflowed?.(by?.kind === 'underlay-link' ? by.text : where);
    if (this.tap !== undefined) showDrop(this.tap, where, reason, frame, by);
    if (frame === undefined) return;
    this.meter?.dropped(frame);
    this.pool.release(frame);
  }

  /** The next free interface index. */
  takeIndex(): number {
    return ++this.lastIndex;
  }

  /** That of a namespace's `lo`: Linux counts it as 1 in each, so that it takes none of the host's numbers. */
  takeLoopbackIndex(): number {
    return this.lastIndex === 0 ? this.takeIndex() : ++this.lastLoopbackIndex;
  }

  // --- looking on ---

  addTap(tap: Tap): void {
    this.taps.push(tap);
    this.tap = this.taps.length === 1 ? tap : new TapFan([...this.taps]);
  }

  removeTap(tap: Tap): void {
    const place = this.taps.indexOf(tap);
    if (place < 0) return;
    this.taps.splice(place, 1);
    this.tap = this.taps.length < 2 ? this.taps[0] : new TapFan([...this.taps]);
  }

  /** A packet socket on one link of a namespace, or on all of them (0). */
  packetSocket(netns: string, link = 0): PacketSocket {
    const socket = new PacketSocket(netns, link, () => this.port.now(), (bytes, out) => this.transmit(out, bytes),
      (closed) => this.removeTap(closed));
    this.addTap(socket);
    return socket;
  }

  private transmit(link: number, bytes: Uint8Array): Errno | undefined {
    const device = this.device(link);
    if (device === undefined) return 'EINVAL';
    if (!device.row.up) return 'ENETDOWN';
    const frame = this.pool.take(bytes.length, PACKET_HEADROOM);
    frame.buffer.set(bytes, frame.start);
    device.transmit(frame);
    return undefined;
  }

  // --- what the node around asks ---

  /** A frame from the underlay arrives at a NIC, which owns it from here on. */
  deliver(link: LinkReference, frame: Frame, lateNs = 0): void {
    const device = this.device(indexOf(link));
    if (device !== undefined) device.receive(frame, lateNs);
    else this.drop(typeof link === 'number' ? `link ${link}` : `${link.netns}/${link.name}`, 'device-gone', frame);
  }

  /** Whether a socket of the namespace has this local port; of ICMP: this identifier. */
  hasPort(netns: string, protocol: 'tcp' | 'udp' | 'icmp', port: number): boolean {
    return this.stacks.get(netns)?.hasPort(protocol, port) === true;
  }

  /** Opens sockets in a namespace. */
  sockets(netns: string): SocketFactory {
    const stack = this.stack(netns);
    assert(stack !== undefined, `no namespace ${netns}`);
    return stack.sockets;
  }

  /** Whether anybody has sent, listened or looked in a namespace; else {@link onAwake} will hear of it. */
  isAwake(netns: string): boolean {
    return this.stacks.get(netns)?.isAwake === true;
  }

  /** How often which loss happened where, sorted by place and reason. */
  drops(): readonly DropCount[] {
    const counts = this.dropCounts.all();
    for (const [link, count] of this.unheard.losses()) {
      counts.push({ where: placeOf(this.tables.links.get(link)!), reason: 'ipv6-off', count });
    }
    return counts.sort((a, b) => (a.where === b.where ? (a.reason < b.reason ? -1 : 1) : a.where < b.where ? -1 : 1));
  }

  counters(link: LinkReference): Readonly<DeviceCounters> | undefined {
    const index = indexOf(link);
    return this.devices.get(index)?.counters ?? (this.tables.links.has(index) ? this.unheard.of(index) : undefined);
  }

  linkByName(netns: string, name: string): LinkRow | undefined {
    return linkNamed(this.tables, netns, name);
  }

  /** The row of a link that exists. */
  link(link: LinkReference): LinkRow | undefined {
    return this.tables.links.get(indexOf(link));
  }

  // --- ip netns ---

  /** With its `lo`, which is down until it is set up. */
  addNetns(name: string): Refused | undefined { return addNetns(this, name); }
  /** Its links go with it, and the peers of its veths. */
  deleteNetns(name: string): Refused | undefined { return deleteNetns(this, name); }
  /** One of those that mean something here; a refusal in strerror(3)'s words. */
  setSysctl(netns: string, key: string, value: string): Refused | undefined {
    return setSysctl(this, netns, key, value);
  }

  /** net.ipv4.ip_forward. */
  setForwarding(netns: string, enabled: boolean): Refused | undefined { return setForwarding(this, netns, enabled); }

  // --- iptables: rules in its words, such as `-i docker0 ! -o docker0 -j ACCEPT` ---

  createChain(netns: string, table: TableKey, chain: string): Refused | undefined {
    return createChain(this, netns, table, chain);
  }

  /** One that is empty and that no rule jumps to. */
  deleteChain(netns: string, table: TableKey, chain: string): Refused | undefined {
    return deleteChain(this, netns, table, chain);
  }

  setPolicy(netns: string, table: TableKey, chain: string, policy: 'ACCEPT' | 'DROP'): Refused | undefined {
    return setPolicy(this, netns, table, chain, policy);
  }

  appendRule(netns: string, table: TableKey, chain: string, rule: string): Refused | undefined {
    return appendRule(this, netns, table, chain, rule);
  }

  /** At `place`, counted from 1. */
  insertRule(netns: string, table: TableKey, chain: string, rule: string, place = 1): Refused | undefined {
    return insertRule(this, netns, table, chain, rule, place);
  }

  /** The first that reads the same. */
  deleteRule(netns: string, table: TableKey, chain: string, rule: string): Refused | undefined {
    return deleteRule(this, netns, table, chain, rule);
  }

  /** `conntrack -D`. */
  forgetFlows(netns: string, selector: FlowSelector): void { forgetFlows(this, netns, selector); }

  // --- ipvsadm: services by firewall mark or by address, round robin, real servers behind NAT ---

  addVirtualService(netns: string, key: ServiceKey, scheduler: Scheduler = 'rr'): Refused | undefined {
    return addVirtualService(this, netns, key, scheduler);
  }

  deleteVirtualService(netns: string, key: ServiceKey): Refused | undefined {
    return deleteVirtualService(this, netns, key);
  }

  addRealServer(netns: string, key: ServiceKey, server: RealServerSpec): Refused | undefined {
    return addRealServer(this, netns, key, server);
  }

  /** Gives it another weight: with 0 it gets nothing new, and keeps what it has. */
  editRealServer(netns: string, key: ServiceKey, server: RealServerSpec): Refused | undefined {
    return editRealServer(this, netns, key, server);
  }

  /** A timeout of 0 stays as it is. */
  setBalancerTimeouts(netns: string, timeouts: BalancerTimeouts): void {
    setBalancerTimeouts(this, netns, timeouts);
  }

  deleteRealServer(netns: string, key: ServiceKey, server: RealServerSpec): Refused | undefined {
    return deleteRealServer(this, netns, key, server);
  }

  // --- ip xfrm: what encrypted tunnels are sealed with ---

  addAssociation(netns: string, row: AssociationRow): Refused | undefined { return addAssociation(this, netns, row); }
  deleteAssociation(netns: string, target: Ipv4, spi: number): Refused | undefined {
    return deleteAssociation(this, netns, target, spi);
  }

  /** Encrypted tunnels to `target` send with this one; 0: with none. */
  sendWith(netns: string, target: Ipv4, spi: number): Refused | undefined { return sendWith(this, netns, target, spi); }

  // --- ip link ---

  /** The row of the first end; its `peer` is the other's index. */
  addVeth(end: VethEnd, peer: VethEnd): LinkRow | Refused { return addVeth(this, end, peer); }
  addBridge(spec: BridgeSpec): LinkRow | Refused { return addBridge(this, spec); }
  addVxlan(spec: VxlanSpec): LinkRow | Refused { return addVxlan(this, spec); }
  addNic(spec: NicSpec): LinkRow | Refused { return addNic(this, spec); }
  addMacvlan(spec: MacvlanSpec): LinkRow | Refused { return addMacvlan(this, spec); }
  addIpvlan(spec: IpvlanSpec): LinkRow | Refused { return addIpvlan(this, spec); }
  addVlan(spec: VlanSpec): LinkRow | Refused { return addVlan(this, spec); }
  addDummy(spec: DummySpec): LinkRow | Refused { return addDummy(this, spec); }
  deleteLink(link: LinkReference): Refused | undefined { return deleteLink(this, link); }
  setUp(link: LinkReference): Refused | undefined { return setUp(this, link); }
  setDown(link: LinkReference): Refused | undefined { return setDown(this, link); }
  /** The cable of a NIC is plugged in or pulled. */
  setCarrier(link: LinkReference, carrier: boolean): Refused | undefined { return setCarrier(this, link, carrier); }
  setMaster(link: LinkReference, bridge: LinkReference): Refused | undefined { return setMaster(this, link, bridge); }
  noMaster(link: LinkReference): Refused | undefined { return noMaster(this, link); }
  /** The link arrives there down and without addresses. */
  setNetns(link: LinkReference, netns: string, name?: string): Refused | undefined {
    return setNetns(this, link, netns, name);
  }
  setMac(link: LinkReference, mac: Mac): Refused | undefined { return setMac(this, link, mac); }
  setMtu(link: LinkReference, mtu: number): Refused | undefined { return setMtu(this, link, mtu); }
  setFeatures(link: LinkReference, off: readonly string[]): Refused | undefined { return setFeatures(this, link, off); }
  setOffload(link: LinkReference, segments: number): Refused | undefined { return setOffload(this, link, segments); }

  // --- ip -6, net.ipv6.conf: links speak IPv6 only where it was switched on ---

  setIpv6(netns: string, enabled: boolean): Refused | undefined { return setIpv6(this, netns, enabled); }
  setLinkIpv6(link: LinkReference, enabled: boolean): Refused | undefined { return setLinkIpv6(this, link, enabled); }
  setForwarding6(netns: string, enabled: boolean): Refused | undefined { return setForwarding6(this, netns, enabled); }
  addAddress6(link: LinkReference, address: Ipv6, prefix: number, nodad = false, known = false): Refused | undefined {
    return addAddress6(this, link, address, prefix, nodad, known);
  }
  deleteAddress6(link: LinkReference, address: Ipv6): Refused | undefined { return deleteAddress6(this, link,
    address); }
  addRoute6(route: Route6Spec): Refused | undefined { return addRoute6(this, route); }
  deleteRoute6(route: Route6Spec): Refused | undefined { return deleteRoute6(this, route); }
  addNeighbour6(link: LinkReference, address: Ipv6, mac: Mac): Refused | undefined {
    return addNeighbour6(this, link, address, mac);
  }

  // --- ip address, ip route, ip neighbour, bridge fdb ---

  addAddress(link: LinkReference, address: Ipv4, prefix: number): Refused | undefined {
    return addAddress(this, link, address, prefix);
  }

  deleteAddress(link: LinkReference, address: Ipv4, prefix: number): Refused | undefined {
    return deleteAddress(this, link, address, prefix);
  }

  addRoute(route: RouteSpec): Refused | undefined { return addRoute(this, route); }
  /** The first route that has what `route` names: `gateway` 0 and `link` 0 match any. */
  deleteRoute(route: RouteSpec): Refused | undefined { return deleteRoute(this, route); }

  /** A PERMANENT row. One that exists is refused, as by `ip neigh add`, unless `replace`. */
  addNeighbour(link: LinkReference, address: Ipv4, mac: Mac, replace = false): Refused | undefined {
    return addNeighbour(this, link, address, mac, replace);
  }

  deleteNeighbour(link: LinkReference, address: Address): Refused | undefined {
    return deleteNeighbour(this, link, address);
  }

  flushNeighbours(): void { flushNeighbours(this); }

  /** `mac` 0 adds one more end to the flood list; a second row for any other MAC is refused, unless `replace`. */
  addFdb(link: LinkReference, mac: Mac, remote: Address, replace = false): Refused | undefined {
    return addFdb(this, link, mac, remote, replace);
  }

  deleteFdb(link: LinkReference, mac: Mac, remote: Address): Refused | undefined {
    return deleteFdb(this, link, mac, remote);
  }
}

function indexOf(link: LinkReference): number {
  return typeof link === 'number' ? link : link.index;
}
