// UDP of one namespace: which socket a datagram is for. RFC 768, RFC 1122 section 4.1; over IPv6 RFC 8200 section 8.

import type { RandomStream } from '@netreel/sim';
import {
  ECN, VXLAN, ecnOfFrame,
  PROTOCOL, UDP, UDP_NO_CHECKSUM, checkUdp, checkUdpLength, read16, sealedRoom, splitTrain, write16, udpChecksum,
  writeUdpHeader, type Address, type Frame, type Ipv4,
} from '@netreel/wire';
import type { KernelCore, TunnelReceiver, TunnelSender } from '../contract.js';
import type { SnmpCounters } from '../network/snmp.js';
import {
  layerOf, noticeOf, type NetworkError, type NetworkErrorReceiver, type NetworkLayers,
} from '../network/layer.js';
import { DEFAULT_TTL } from '../network/packet.js';
import type { Errno } from '../sockets.js';
import type { Security } from '../xfrm/security.js';
import type { Payloads } from './payloads.js';
import { Ports, bindRefusal, tunablesOf, chosenFor, takes, takesEvery } from './ports.js';
import { UdpOutput } from './udp-output.js';
import { BoundUdpSocket } from './udp-socket.js';

/** `link`: an index, or 0 for all links. */
interface Membership { readonly socket: BoundUdpSocket; readonly group: Ipv4; readonly link: number }

const NO_MEMBERSHIPS = [] as const;

/** The sockets and tunnels of one namespace. */
export class Udp implements NetworkErrorReceiver {
  readonly output: UdpOutput;
  private readonly ports: Ports<BoundUdpSocket>;
  private readonly counters: SnmpCounters;
  private readonly tunnels = new Map<number, TunnelReceiver>();
  private readonly open = new Set<BoundUdpSocket>();
  /** Multicast memberships; most namespaces have none. */
  private memberships: readonly Membership[] = NO_MEMBERSHIPS;
  /** The one socket that gets what is sent to another port: the name server that Docker puts into a container. */
  redirected: BoundUdpSocket | undefined = undefined;
  /** Counts what changes the socket that a datagram is for: binding, connecting, redirecting, closing. */
  bindings = 0;

  constructor(readonly core: KernelCore, readonly netns: string, private readonly layers: NetworkLayers,
    random: RandomStream, readonly payloads: Payloads,
    private readonly security: Security) {
    this.ports = new Ports(core, netns, random);
    this.counters = core.snmp(netns);
    this.output = new UdpOutput(core, layers, this.counters, this);
  }

  hasPort(port: number): boolean {
    return this.ports.at(port) !== undefined;
  }

  /** The sockets that take datagrams from anybody. */
  listeners(): BoundUdpSocket[] {
    return this.ports.all().filter(({ remotePort }) => remotePort === 0);
  }

  socket(id: number): BoundUdpSocket {
    const socket = new BoundUdpSocket(this, id, this.core.port);
    this.open.add(socket);
    return socket;
  }

  /** Gives `socket` an address and a port (0: a free one). RFC 1122 section 4.1.3.5. */
  bind(socket: BoundUdpSocket, address: Address, wanted: number): Errno | undefined {
    const layer = layerOf(this.layers, address);
    const kind = address === layer.unspecified ? undefined : layer.find(address).kind;
    const refusal = bindRefusal(tunablesOf(this.core, this.netns), socket, address, kind, wanted);
    if (refusal !== undefined) return refusal;
    const { v6only } = socket;
    const port = wanted === 0 ? this.ports.ephemeral(address, v6only) : wanted;
    if (port === undefined || this.tunnels.has(port)) return 'EADDRINUSE';
    const shares = (rival: BoundUdpSocket): boolean =>
      (socket.reuseAddress && rival.reuseAddress) || (socket.reusePort && rival.reusePort);
    if (!this.ports.rivals(address, port, v6only).every(shares)) return 'EADDRINUSE';
    socket.bound(address, port);
    this.bindings++;
    this.ports.add(port, socket);
    const { netns } = this;
    if (typeof address === 'number') {
      this.core.port.emit({ type: 'SocketBound', netns, socket: socket.id, protocol: 'udp', address, port });
    } else {
      this.core.port.emit({ type: 'Socket6Bound', netns, socket: socket.id, protocol: 'udp', address, port, v6only });
    }
    return undefined;
  }

  setMembership(socket: BoundUdpSocket, group: Ipv4, isMember: boolean, link: number): Errno | undefined {
    const others = this.memberships.filter((each) =>
      each.socket !== socket || each.group !== group || each.link !== link);
    const wasMember = others.length < this.memberships.length;
    if (isMember === wasMember) return isMember ? 'EADDRINUSE' : 'EADDRNOTAVAIL';
    this.memberships = isMember ? [...others, { socket, group, link }] : others;
    return undefined;
  }

  hasMember(group: Address, link: number): boolean {
    return this.memberships.some((each) => each.group === group && (each.link === 0 || each.link === link));
  }

  close(socket: BoundUdpSocket): void {
    this.open.delete(socket);
    this.bindings++;
    if (this.memberships.length > 0) this.memberships = this.memberships.filter((each) => each.socket !== socket);
    if (this.redirected === socket) this.redirected = undefined;
    if (socket.localPort === 0) return;
    this.ports.remove(socket.localPort, socket);
    // With its namespace a socket's row may be gone already.
    if (this.core.tables.sockets.has(socket.id)) this.core.port.emit({ type: 'SocketClosed', socket: socket.id });
  }

  /** The namespace closes under its sockets: whoever waits is told. */
  closeAll(): void {
    this.tunnels.clear();
    for (const socket of [...this.open]) socket.abandon('ENETDOWN');
  }

  bindTunnel(port: number, receiver: TunnelReceiver): boolean {
    if (this.tunnels.has(port) || this.ports.at(port) !== undefined) return false;
    this.tunnels.set(port, receiver);
    return true;
  }

  unbindTunnel(port: number): void {
    this.tunnels.delete(port);
  }

  /** Tells an observer what a socket is about to send. */
  tellSent(localPort: number, port: number, payload: Uint8Array): void {
    this.core.socketFaults?.sent(this.netns, localPort, port, payload);
  }

  /** IP_MULTICAST_LOOP: gives the members in this namespace what was sent to their group by `link`. */
  loopBack(payload: Uint8Array, source: Address, sourcePort: number, group: Address, port: number, ttl: number,
    tos: number, link: number): void {
    if (this.hasMember(group, link)) this.deliverCopies(payload, source, sourcePort, group, port, ttl, tos, link);
  }

  /** A tunnel's datagram: headers are prepended to what stands in the frame. */
  sendInPlace(frame: Frame, source: Ipv4, sourcePort: number, target: Address, targetPort: number,
    sender: TunnelSender): void {
    if (typeof target === 'string') return this.sendTunnelled6(frame, sourcePort, target, targetPort, sender);
    const layer = this.layers.ipv4;
    const path = layer.find(target);
    if (path.device === undefined) return this.core.drop(this.netns, 'no-route', frame);
    const { headerBytes } = layer;
    const seals = sender.encrypted && this.security.seals(target);
    const mtu = seals ? sealedRoom(layer.mtu(path) - headerBytes) + headerBytes : layer.mtu(path);
    const tooLarge = frame.wireLength + UDP.LENGTH + headerBytes > mtu;
    if (frame.segments > 1 && (seals || tooLarge)) {
      for (const segment of splitTrain(frame, this.core.pool)) {
        this.sendInPlace(segment, source, sourcePort, target, targetPort, sender);
      }
      return;
    }
    if (seals || tooLarge) this.core.flowCache.abandonTrace();
    if (tooLarge && sender.doesNotFit(frame, mtu)) return;
    const ecn = outerEcnOf(frame);
    frame.start -= UDP.LENGTH;
    writeUdpHeader(frame.buffer, frame.start, sourcePort, targetPort, frame.end - frame.start, UDP_NO_CHECKSUM);
    const packet = seals ? this.security.seal(frame, target) : frame;
    packet.start -= headerBytes;
    layer.send(path, packet, seals ? PROTOCOL.esp : PROTOCOL.udp, source === 0 ? path.source : source, target,
      DEFAULT_TTL, false, 0, ecn);
  }

  /** Over IPv6 a tunnel's datagram has a checksum (RFC 8200 section 8.1) and a larger header, so it is copied. */
  private sendTunnelled6(frame: Frame, sourcePort: number, target: string, targetPort: number,
    sender: TunnelSender): void {
    const { pool, flowCache } = this.core;
    flowCache.abandonTrace();
    if (frame.segments > 1) {
      for (const each of splitTrain(frame, pool)) this.sendTunnelled6(each, sourcePort, target, targetPort, sender);
      return;
    }
    const layer = this.layers.ipv6;
    const path = layer.find(target);
    if (path.device === undefined) return this.core.drop(this.netns, 'no-route', frame);
    const sizeBytes = UDP.LENGTH + frame.length;
    const room = layer.mtu(path) - layer.headerBytes;
    if (sizeBytes > room && sender.doesNotFit(frame, room + this.layers.ipv4.headerBytes)) return;
    const packet = layer.packet(sizeBytes);
    const at = packet.start + layer.headerBytes;
    const ecn = outerEcnOf(frame);
    packet.buffer.set(frame.bytes(), at + UDP.LENGTH);
    pool.release(frame);
    writeUdpHeader(packet.buffer, at, sourcePort, targetPort, sizeBytes, UDP_NO_CHECKSUM);
    write16(packet.buffer, at + UDP.CHECKSUM, udpChecksum(packet.buffer, at, packet.end, path.source, target));
    layer.send(path, packet, PROTOCOL.udp, path.source, target, DEFAULT_TTL, false, 0, ecn);
  }

  /**
   * `frame` starts at its network header, UDP at `at`; `answerable` unless it was sent to a group. Owns the frame.
   */
  receive(frame: Frame, at: number, answerable: boolean, source: Address, target: Address, link?: number): void {
    const { buffer } = frame;
    // As Linux trusts what a veth brings (CHECKSUM_UNNECESSARY): a payload summed here is not summed again.
    const flaw = frame.summed ? checkUdpLength(buffer, at, frame.end)
      : checkUdp(buffer, at, frame.end, source, target);
    if (flaw !== undefined) {
      return this.core.drop(this.netns, flaw === 'bad-checksum' ? 'bad-checksum' : 'bad-udp', frame);
    }
    // A tunnel's train at a port that is no tunnel's: a socket gets the datagrams that a wire would carry.
    if (frame.segments > 1 && !this.tunnels.has(read16(buffer, at + UDP.TARGET_PORT))) {
      for (const segment of splitTrain(frame, this.core.pool)) this.receive(segment, at, answerable, source, target);
      return;
    }
    const payloadEnd = at + read16(buffer, at + UDP.DATAGRAM_LENGTH);
    const targetPort = read16(buffer, at + UDP.TARGET_PORT);
    const sourcePort = read16(buffer, at + UDP.SOURCE_PORT);
    const socket = this.find(target, targetPort, source, sourcePort);
    if (socket !== undefined) {
      this.core.flowCache.trace?.delivers(this, frame, answerable, source, target, this);
      const layer = layerOf(this.layers, target);
      const ttl = layer.ttlOf(frame);
      const tos = layer.tosOf(frame);
      if (!answerable && socket.reuseAddress) {
        this.deliverCopies(buffer.subarray(at + UDP.LENGTH, payloadEnd), source, sourcePort, target, targetPort, ttl,
          tos, link);
        return this.core.pool.release(frame);
      }
      return this.deliver(socket, frame, at + UDP.LENGTH, payloadEnd, source, sourcePort, target, ttl, tos,
        answerable ? undefined : link);
    }
    const tunnel = this.tunnels.get(targetPort);
    if (tunnel !== undefined) {
      const headerAt = frame.start;
      frame.start = at + UDP.LENGTH;
      frame.end = payloadEnd;
      return tunnel.receive(frame, source, this.security.opened, sourcePort, target, headerAt);
    }
    this.counters.udpNoPorts++;
    layerOf(this.layers, target).portUnreachable(frame, answerable);
    this.core.drop(this.netns, 'port-unreachable', frame);
  }

  /** Gives `socket` the payload from `start` to `end`. Owns the frame. */
  deliver(socket: BoundUdpSocket, frame: Frame, start: number, end: number, source: Address, sourcePort: number,
    target: Address, ttl: number, tos: number, link?: number): void {
    if (!socket.deliver(frame.buffer, start, end, source, sourcePort, target, ttl, tos, link, frame.batch)) {
      this.counters.udpRcvbufErrors++;
      return this.core.drop(this.netns, 'socket-queue-full', frame);
    }
    this.counters.udpInDatagrams++;
    this.core.pool.release(frame);
    socket.onReadable?.();
  }

  /** The socket for such datagrams, if only a change of `bindings` can make it another: `v6only` is not counted. */
  findLasting(target: Address, targetPort: number, source: Address, sourcePort: number): BoundUdpSocket | undefined {
    const isIpv4 = this.ports.at(targetPort)?.every(({ localAddress }) => typeof localAddress === 'number') ?? true;
    return isIpv4 ? this.find(target, targetPort, source, sourcePort) : undefined;
  }

  /** A broadcast or multicast is for every socket at its port. As with IP_MULTICAST_ALL, one member is enough. */
  private deliverCopies(payload: Uint8Array, source: Address, sourcePort: number, target: Address, targetPort: number,
    ttl: number, tos: number, link: number | undefined): void {
    const sockets = (this.ports.at(targetPort) ?? []).filter((socket) => accepts(socket, target, source, sourcePort));
    for (const socket of sockets) {
      if (socket.deliver(payload, 0, payload.length, source, sourcePort, target, ttl, tos, link)) {
        this.counters.udpInDatagrams++;
      } else {
        this.counters.udpRcvbufErrors++;
        this.core.drop(this.netns, 'socket-queue-full', undefined);
      }
    }
    for (const socket of sockets) socket.onReadable?.();
  }

  /** RFC 1122 section 4.1.3.3. Without IP_RECVERR Linux tells connected sockets of hard errors only. */
  networkError(error: NetworkError): void {
    const { buffer, quoted } = error;
    const socket = this.find(error.quotedSource, read16(buffer, quoted + UDP.SOURCE_PORT), error.quotedTarget,
      read16(buffer, quoted + UDP.TARGET_PORT));
    if (socket?.noticesWanted === true) {
      return socket.notice(noticeOf(error, read16(buffer, quoted + UDP.TARGET_PORT), quoted + UDP.LENGTH));
    }
    if (socket === undefined || socket.remotePort === 0) return;
    if (error.tooBig) {
      if (socket.dontFragment) socket.fail('EMSGSIZE');
      return;
    }
    if (error.hard && error.unreachable !== undefined) socket.fail(error.unreachable);
  }

  /** The socket that fits best: connected to that very peer, then bound to that address, then to any. */
  private find(target: Address, targetPort: number, source: Address, sourcePort: number): BoundUdpSocket | undefined {
    const { redirected } = this;
    if (redirected !== undefined && redirected.shownPort === targetPort && redirected.localAddress === target) {
      return redirected;
    }
    const held = this.ports.at(targetPort);
    if (held === undefined) return undefined;
    let best: BoundUdpSocket | undefined;
    for (let i = 0; i < held.length; i++) {
      const socket = held[i]!;
      if (!accepts(socket, target, source, sourcePort)) continue;
      if (best === undefined || fitOf(socket) > fitOf(best) || fitOf(best) === 0) best = socket;
    }
    if (best?.reusePort !== true || best.remotePort !== 0) return best;
    const { localAddress } = best;
    const group = held.filter((each) =>
      each.localAddress === localAddress && accepts(each, target, source, sourcePort));
    return chosenFor(group, source, sourcePort);
  }
}

function fitOf(socket: BoundUdpSocket): number {
  return (socket.remotePort === 0 ? 0 : 2) + (takesEvery(socket) ? 0 : 1);
}

function accepts(socket: BoundUdpSocket, target: Address, source: Address, sourcePort: number): boolean {
  return takes(socket, target)
    && (socket.remotePort === 0 || (socket.remotePort === sourcePort && socket.remoteAddress === source));
}

/** RFC 6040 section 4.1, for a frame that starts at its VXLAN header. Linux does not copy a mark outwards. */
function outerEcnOf(frame: Frame): number {
  const inner = ecnOfFrame(frame, frame.start + VXLAN.LENGTH);
  return inner === ECN.ce ? ECN.ect0 : inner;
}
