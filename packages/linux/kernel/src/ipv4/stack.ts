// The protocols of one network namespace, put together. Devices hand frames in, programs open sockets,
// tunnels bind ports.

import type { SimTime } from '@netreel/sim';
import { ETHERNET, ETHERTYPE, ICMP_TYPE, ICMP_UNREACHABLE, IPV4, PROTOCOL, read16, read32, type Frame,
  ICMPV6_UNREACHABLE, type Address, type Ipv4, type Ipv6 } from '@netreel/wire';
import type { Device, KernelCore, MarkedDatagram, Stack, TunnelReceiver, TunnelSender } from '../contract.js';
import type { ListeningSocket, SocketFactory } from '../sockets.js';
import { Conntrack, type FlowSelector } from '../filter/conntrack.js';
import { FAMILY4 } from '../filter/family.js';
import { Filter } from '../filter/filter.js';
import type { LinkRow } from '../tables.js';
import { Pings } from '../transport/icmp-socket.js';
import { Security } from '../xfrm/security.js';
import { type NetworkLayers, layerOf } from '../network/layer.js';
import { sendMarked } from '../transport/marked-datagram.js';
import { Payloads } from '../transport/payloads.js';
import { RawSockets } from '../transport/raw-socket.js';
import { type TcpDiagnostics, diagnoseTcp } from '../transport/tcp-diagnostics.js';
import { Tcp } from '../transport/tcp/tcp.js';
import { Udp } from '../transport/udp.js';
import { Arp, isIgnoredAnnouncement, sendAnnouncement } from './arp.js';
import { Forwarding } from './forward.js';
import { Balancer } from '../ipvs/balancer.js';
import { Internet6 } from '../ipv6/internet.js';
import { ECHO_FORM, Icmp } from './icmp.js';
import { Input } from './input.js';
import { Ipv4Layer } from './layer.js';
import { Neighbours, placeOf } from '../network/neighbour.js';
import { Output } from './output.js';
import { Reassemblies } from './reassembly.js';
import { Routes } from './route.js';

/** A namespace's stack as the kernel holds it: what devices see, and what programs do. */
export interface NamespaceStack extends Stack {
  readonly sockets: SocketFactory;
  readonly raw: RawSockets;
  /** Undefined while the namespace sleeps. */
  readonly filter: Filter | undefined;
  readonly filter6: Filter | undefined;
  readonly routes: Routes | undefined;
  /** Wakes the namespace. */
  internet6(): Internet6;
  /** Whether anybody has sent, listened or looked in this namespace. */
  readonly isAwake: boolean;
  hasPort(protocol: 'tcp' | 'udp' | 'icmp', port: number): boolean;
  listeners(): ListeningSocket[];
  diagnoseTcp(): ReadonlyMap<number, TcpDiagnostics>;
  /** Resets its open TCP connections with one of these ports at either end; all, if there are none. Counts them. */
  resetConnections(ports: readonly number[]): number;
  /** Rules of this namespace were written or deleted. */
  rulesChanged(): void;
  /** Virtual services of this namespace, and what they gave to whom. */
  readonly balancer: Balancer;
  forgetFlows(selector: FlowSelector): void;
  /** RFC 5227 section 2.3: announces `address` to everybody on `link`. */
  sendGratuitousArp(link: LinkRow, address: Ipv4): void;
  /** RFC 4861 section 7.2.6: the same for an IPv6 address. */
  sendUnsolicitedAdvertisement(link: LinkRow, address: Ipv6): void;
  /** An upper protocol heard from `address`, so the neighbour it is behind works (RFC 1122 section 2.3.2.1). */
  confirmNeighbour(address: Ipv4): void;
  /** Writes a STALE row, as a DHCP server does for a client that cannot answer ARP yet. */
  learnNeighbour(link: LinkRow, address: Ipv4, mac: number): void;
}

/** The protocols of the namespace `netns`. */
export function createStack(core: KernelCore, netns: string): NamespaceStack {
  return new Ipv4Stack(core, netns);
}

/**
 * Most namespaces of a large host sleep: the protocols of one are put together when the first packet, socket or
 * neighbour needs them. Until then there is nothing that they would have to remember.
 */
class Ipv4Stack implements NamespaceStack {
  private protocols: Protocols | undefined = undefined;
  private closed = false;

  constructor(private readonly core: KernelCore, private readonly netns: string) {}

  get sockets(): SocketFactory {
    return this.awake().sockets;
  }

  get raw(): RawSockets {
    return this.awake().raw;
  }

  get isAwake(): boolean {
    return this.protocols !== undefined;
  }

  hasPort(protocol: 'tcp' | 'udp' | 'icmp', port: number): boolean {
    return this.protocols?.[protocol].hasPort(port) === true;
  }

  listeners(): ListeningSocket[] {
    return this.protocols === undefined ? [] : [...this.protocols.tcp.listeners(), ...this.protocols.udp.listeners()];
  }

  diagnoseTcp(): ReadonlyMap<number, TcpDiagnostics> {
    return this.protocols === undefined ? new Map() : diagnoseTcp(this.protocols.tcp);
  }

  resetConnections(ports: readonly number[]): number {
    return this.protocols?.tcp.resetConnections(ports) ?? 0;
  }

  receive(device: Device, frame: Frame): void {
    if (this.closed) this.core.drop(this.netns, 'device-gone', frame);
    else if (isIpv6(frame)) this.receiveIpv6(device, frame);
    else if (this.protocols !== undefined) this.protocols.input.receive(device, frame);
    else if (isIgnoredAnnouncement(this.core, device.row, frame)) this.core.pool.release(frame);
    else this.awake().input.receive(device, frame);
  }

  /** A namespace that does not speak it is not woken by what its neighbours say among themselves. */
  private receiveIpv6(device: Device, frame: Frame): void {
    if (device.row.ipv6) this.awake().internet6().receive(device, frame);
    else this.core.drop(placeOf(device.row), 'ipv6-off', frame);
  }

  forgetOld(before: SimTime, most: number): number {
    return this.protocols?.neighbours.forgetOld(before, most) ?? 0;
  }

  learnMtu(target: Ipv4, mtu: number): void {
    this.awake().routes.learnMtu(target, mtu);
  }

  sendUdpInPlace(frame: Frame, source: Ipv4, sourcePort: number, target: Address, targetPort: number,
    sender: TunnelSender): void {
    if (this.closed) this.core.drop(this.netns, 'device-gone', frame);
    else (this.protocols ?? this.awake()).udp.sendInPlace(frame, source, sourcePort, target, targetPort, sender);
  }

  sendMarked(payload: Uint8Array, datagram: MarkedDatagram): void {
    sendMarked(this.core, this.netns, layerOf(this.awake().layers, datagram.target), payload, datagram);
  }

  reportUnreachable(frame: Frame): void {
    const isIpv4 = frame.buffer[frame.start]! >> 4 === 4;
    const { answers } = isIpv4 ? this.awake().filter : this.awake().internet6().filter;
    answers!.unreachable(frame, isIpv4 ? ICMP_UNREACHABLE.host : ICMPV6_UNREACHABLE.address, undefined);
  }

  sendThrough(link: LinkRow, frame: Frame): void {
    const protocols = this.awake();
    const type = read16(frame.buffer, frame.start + ETHERNET.TYPE);
    frame.start += ETHERNET.LENGTH;
    if (type === ETHERTYPE.ipv6) return protocols.internet6().send(frame);
    if (type !== ETHERTYPE.ipv4) return this.core.drop(placeOf(link), 'unknown-ethertype', frame);
    const path = protocols.routes.findThrough(link, read32(frame.buffer, frame.start + IPV4.TARGET));
    if (path.kind === 'unicast' || path.kind === 'local') protocols.output.send(path, frame);
    else this.core.drop(this.netns, 'no-route', frame);
  }

  bindTunnel(port: number, receiver: TunnelReceiver): boolean {
    return this.awake().udp.bindTunnel(port, receiver);
  }

  unbindTunnel(port: number): void {
    this.awake().udp.unbindTunnel(port);
  }

  learnNeighbour(link: LinkRow, address: Ipv4, mac: number): void {
    this.awake().neighbours.learn(link, this.core.device(link.index)!, address, mac, false, true, true);
  }

  sendGratuitousArp(link: LinkRow, address: Ipv4): void {
    const device = this.core.device(link.index);
    if (device !== undefined) sendAnnouncement(this.core, link, device, address);
  }

  sendUnsolicitedAdvertisement(link: LinkRow, address: Ipv6): void {
    const device = this.core.device(link.index);
    if (device !== undefined) this.awake().internet6().discovery.advertise(link, device, address);
  }

  confirmNeighbour(address: Ipv4): void {
    const { routes, neighbours } = this.awake();
    const path = routes.find(address);
    if (path.kind === 'unicast' && path.link !== undefined) neighbours.confirmed(path.link, path.nextHop);
  }

  /** One that sleeps has no rules: writing them wakes it. */
  get filter(): Filter | undefined {
    return this.protocols?.filter;
  }

  get routes(): Routes | undefined {
    return this.protocols?.routes;
  }

  internet6(): Internet6 {
    return this.awake().internet6();
  }

  get filter6(): Filter | undefined {
    return this.protocols?.six?.filter;
  }

  rulesChanged(): void {
    this.awake().filter.changed();
    this.filter6?.changed();
  }

  get balancer(): Balancer {
    return this.awake().balancer;
  }

  forgetFlows(selector: FlowSelector): void {
    this.protocols?.filter.flows.forget(selector);
  }

  linkChanged(link: LinkRow): void {
    // Asleep it has sent nothing; the rows of a link were written by hand, if there are any.
    if (this.protocols !== undefined || link.neighbours.size > 0) this.awake().neighbours.linkChanged(link);
    // A namespace with nothing but `lo` has nobody to ask for its addresses, and sleeps on.
    const isAlone = link.kind === 'loopback' && this.core.tables.netns.get(this.netns)?.links.length === 1;
    if ((link.ipv6 && !isAlone) || link.neighbours6.size > 0) this.awake().internet6().linkChanged(link);
    else this.protocols?.six?.linkChanged(link);
  }

  close(): void {
    this.closed = true;
    this.protocols?.close();
  }

  private awake(): Protocols {
    if (this.protocols !== undefined) return this.protocols;
    const protocols = new Protocols(this.core, this.netns);
    const { tables } = this.core;
    for (const index of tables.netns.get(this.netns)?.links ?? []) {
      const link = tables.links.get(index);
      if (link !== undefined && link.up) protocols.neighbours.linkChanged(link);
    }
    this.protocols = protocols;
    this.core.onAwake?.(this.netns);
    return protocols;
  }
}

class Protocols {
  readonly sockets: SocketFactory;
  readonly filter: Filter;
  readonly balancer: Balancer;
  readonly routes: Routes;
  readonly neighbours: Neighbours;
  readonly layers: NetworkLayers;
  readonly udp: Udp;
  readonly tcp: Tcp;
  readonly input: Input;
  readonly output: Output;
  readonly icmp: Pings;
  readonly raw: RawSockets;
  private readonly reassemblies: Reassemblies;

  six: Internet6 | undefined = undefined;

  constructor(private readonly core: KernelCore, private readonly netns: string) {
    const routes = new Routes(core, netns);
    this.filter = new Filter(core, netns, FAMILY4, routes, new Conntrack(core, netns));
    const output = this.output = new Output(core, netns, routes, this.filter);
    const icmp = new Icmp(core, netns, routes, output);
    const arp = new Arp(core, routes);
    this.neighbours = new Neighbours(core, netns, {
      solicit: (link, device, address, target, waiting) => arp.solicit(link, device, address, target, waiting),
      undeliverable: (link, frame) => {
        icmp.sendError(frame, ICMP_TYPE.unreachable, ICMP_UNREACHABLE.host, 0);
        core.drop(placeOf(link), 'neighbour-failed', frame);
      },
    });
    output.use(this.neighbours);
    arp.use(this.neighbours);
    this.routes = routes;
    const layers = this.layers = { ipv4: new Ipv4Layer(routes, output, icmp), get ipv6() { return six().layer; } };
    this.filter.answers = { layer: layers.ipv4,
      unreachable: (frame, code) => icmp.sendError(frame, ICMP_TYPE.unreachable, code, 0) };
    const six = (): Internet6 => this.internet6();
    const { payloads } = sharedBy(core);
    const security = new Security(core, netns);
    this.udp = new Udp(core, netns, layers, core.port.random(`ports/udp/${netns}`), payloads, security);
    this.tcp = new Tcp(core, netns, layers, payloads, core.port.random(`isn/${netns}`),
      core.port.random(`ports/tcp/${netns}`), () => ++sharedBy(core).lastSocket);
    this.icmp = new Pings(core, netns, layers.ipv4, ECHO_FORM, core.port.random(`ports/icmp/${netns}`));
    this.reassemblies = new Reassemblies(core, netns, output, icmp);
    icmp.useErrors(PROTOCOL.udp, this.udp);
    icmp.useErrors(PROTOCOL.tcp, this.tcp);
    icmp.useEchoes(this.icmp);
    const forwarding = new Forwarding(core, netns, routes, output, icmp, this.filter);
    this.balancer = new Balancer(core, netns, routes, { filter: this.filter, forwarding, icmp });
    this.raw = icmp.raw = new RawSockets(core, layers, routes, output);
    this.input = new Input(core, netns, routes, { arp, icmp, udp: this.udp, tcp: this.tcp,
      reassemblies: this.reassemblies, filter: this.filter, forwarding,
      balancer: this.balancer, security, raw: this.raw });
    this.sockets = {
      udp: () => this.udp.socket(++sharedBy(core).lastSocket),
      icmp: () => this.icmp.socket(++sharedBy(core).lastSocket),
      icmp6: () => this.internet6().pings.socket(++sharedBy(core).lastSocket),
      tcp: () => this.tcp.socket(),
      tcpListener: () => this.tcp.listener(),
    };
  }

  close(): void {
    this.balancer.close();
    this.filter.flows.close();
    this.udp.closeAll();
    this.tcp.closeAll();
    this.icmp.closeAll();
    this.reassemblies.close();
    this.neighbours.close();
    this.six?.close();
  }

  /** IPv6, from when it is first needed. */
  internet6(): Internet6 {
    if (this.six !== undefined) return this.six;
    const six = this.six = new Internet6(this.core, this.netns, this.filter.flows);
    six.use(this.udp, this.tcp, this.raw);
    const { tables } = this.core;
    for (const index of tables.netns.get(this.netns)?.links ?? []) {
      const link = tables.links.get(index);
      if (link !== undefined && link.up) six.linkChanged(link);
    }
    return six;
  }
}

function isIpv6({ buffer, start, end }: Frame): boolean {
  return end - start >= ETHERNET.LENGTH && read16(buffer, start + ETHERNET.TYPE) === ETHERTYPE.ipv6;
}

/** What the stacks of one kernel have in common: socket numbers are unique across its namespaces. */
interface Shared { lastSocket: number; readonly payloads: Payloads }

const sharedByKernel = new WeakMap<KernelCore, Shared>();

function sharedBy(core: KernelCore): Shared {
  let shared = sharedByKernel.get(core);
  if (shared === undefined) {
    shared = { lastSocket: 0, payloads: new Payloads() };
    sharedByKernel.set(core, shared);
  }
  return shared;
}
