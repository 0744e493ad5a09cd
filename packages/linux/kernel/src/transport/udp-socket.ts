// One UDP socket: its addresses, its queue, its pending error. RFC 768 "User Interface", RFC 1122 section 4.1.4.

import { DNS_PORT, IPV6_UNSPECIFIED, isMulticastIpv4, type Address, type Ipv4 } from '@netreel/wire';
import type { KernelPort } from '../contract.js';
import type { Datagram, DatagramOptions, Errno, UdpNotice, UdpSocket } from '../sockets.js';
import type { SocketFlows } from '../flow-cache/socket-flows.js';
import { DEFAULT_TTL } from '../network/packet.js';
import { SendAccount } from './send-account.js';
import { type QueuedDatagram, countJoinable, joinSegments } from './udp-segments.js';
import type { Udp } from './udp.js';

const NOTICES_MAX = 256;
/** What Linux charges to the receive buffer for the smallest datagram. */
const DATAGRAM_BYTES_LEAST = 832;
/** net.core.rmem_default and wmem_default. */
const BUFFER_BYTES = 212_992;
/** 127.0.0.11. */
const EMBEDDED_DNS = 0x7f00_000b;
const PORT_MAX = 65535;

const wakeWriter = (socket: UdpSocket): void => socket.onWritable?.();

/** A socket of {@link Udp}. */
export class BoundUdpSocket implements UdpSocket {
  onSend: UdpSocket['onSend'] = undefined;
  onReadable: (() => void) | undefined = undefined;
  onWritable: (() => void) | undefined = undefined;
  dontFragment = false;
  v6only = false;
  reuseAddress = false;
  reusePort = false;
  multicastLoop = true;
  ttl = DEFAULT_TTL;
  /** RFC 1112 section 6.1: what is sent to a group stays on the link unless told otherwise. */
  multicastTtl = 1;
  broadcast = true;
  groupLink = 0;
  mark = 0;
  joinsSegments = false;
  receiveBufferBytes = BUFFER_BYTES;
  sendBufferBytes = BUFFER_BYTES;
  readonly account: SendAccount<UdpSocket>;
  localAddress: Address = 0;
  localPort = 0;
  /** Where its datagrams seem to come from: the local port, or the one that is redirected here. */
  shownPort = 0;
  /** 0 with port 0: not connected. */
  remoteAddress: Address = 0;
  remotePort = 0;
  noticesWanted = false;
  refusingMtu = 0;
  /** Datagrams sent before it had `flows`. */
  sent = 0;
  flows: SocketFlows | undefined = undefined;
  /** The head of the queue stands apart: an array that runs empty gives up its room each time. */
  private first: QueuedDatagram | undefined = undefined;
  private readonly queue: QueuedDatagram[] = [];
  private readonly notices: UdpNotice[] = [];
  private queuedBytes = 0;
  private drops = 0;
  private error: Errno | undefined = undefined;
  private closed = false;

  constructor(private readonly udp: Udp, readonly id: number, port: KernelPort) {
    this.account = new SendAccount<UdpSocket>(port, this, wakeWriter);
  }

  bind(address: Address, port: number): Errno | undefined {
    if (this.closed) return 'EBADF';
    if (this.localPort !== 0 || !Number.isInteger(port) || port < 0 || port > PORT_MAX) return 'EINVAL';
    return this.udp.bind(this, address, port);
  }

  setMembership(group: Ipv4, isMember: boolean, link = 0): Errno | undefined {
    if (this.closed) return 'EBADF';
    return isMulticastIpv4(group) ? this.udp.setMembership(this, group, isMember, link) : 'EINVAL';
  }

  redirect(port: number): void {
    this.shownPort = port;
    this.udp.redirected = this;
    this.udp.bindings++;
  }

  connect(address: Address, port: number): Errno | undefined {
    if (this.closed) return 'EBADF';
    if (!Number.isInteger(port) || port < 1 || port > PORT_MAX) return 'EINVAL';
    const found = this.udp.output.sourceFor(address, this.mark);
    if (typeof found === 'string') return found;
    if (this.localPort === 0) {
      const refusal = this.udp.bind(this, found.source, 0);
      if (refusal !== undefined) return refusal;
    }
    this.remoteAddress = address;
    this.remotePort = port;
    this.udp.bindings++;
    return undefined;
  }

  disconnect(): void {
    this.remoteAddress = this.remotePort = 0;
    this.udp.bindings++;
  }

  sendTo(address: Address, port: number, payload: Uint8Array, source?: Address,
    options?: DatagramOptions): Errno | undefined {
    if (this.closed) return 'EBADF';
    // As in Linux, the first call after an error reports it, unless there is something wrong with the call itself.
    if (this.error !== undefined) {
      return this.udp.output.fits(this, address, payload.length) ? this.takeError() : 'EMSGSIZE';
    }
    if (!Number.isInteger(port) || port < 1 || port > PORT_MAX) return 'EINVAL';
    if (this.localPort === 0) {
      const refusal = this.udp.bind(this, typeof address === 'number' ? 0 : IPV6_UNSPECIFIED, 0);
      if (refusal !== undefined) return refusal;
    }
    this.onSend?.(port, payload);
    // Docker's embedded DNS server has its sockets in the container's namespace.
    if (this.localAddress !== EMBEDDED_DNS) this.udp.tellSent(this.localPort, port, payload);
    this.observe(address, port, payload);
    return source === undefined && options === undefined && this.mark === 0
      ? this.udp.output.send(this, address, port, payload)
      : this.udp.output.sendSlowly(this, address, port, payload, source, options);
  }

  receive(): Datagram | undefined {
    const { first } = this;
    if (first === undefined) return undefined;
    const count = first.batch === 0 ? 0 : countJoinable(first, this.queue);
    const datagram = count === 0 ? first : joinSegments([first, ...this.queue.splice(0, count)]);
    this.first = this.queue.length === 0 ? undefined : this.queue.shift();
    this.queuedBytes -= datagram.payload.length;
    this.observe(datagram.source, datagram.sourcePort, datagram.payload);
    return datagram;
  }

  private observe(remote: Address, remotePort: number, payload: Uint8Array): void {
    const { core, netns } = this.udp;
    if (remotePort !== DNS_PORT || this.localAddress === EMBEDDED_DNS) return;
    core.streams?.resolving(netns, this, remote, payload);
  }

  receiveNotice(): UdpNotice | undefined {
    return this.notices.shift();
  }

  readable(): boolean {
    return this.first !== undefined || this.notices.length > 0 || this.error !== undefined;
  }

  writable(): boolean {
    return this.closed || !this.account.isFull(this.sendBufferBytes, this.sendBufferBytes >>> 1);
  }

  takeError(): Errno | undefined {
    const { error } = this;
    this.error = undefined;
    return error;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.first = this.flows = undefined;
    this.queue.length = 0;
    this.queuedBytes = 0;
    this.onReadable = this.onWritable = undefined;
    this.udp.core.streams?.datagramsEnded(this);
    this.udp.close(this);
  }

  // --- seen from the protocol ---

  bound(address: Address, port: number): void {
    this.localAddress = address;
    this.localPort = this.shownPort = port;
  }

  /** Queues a copy of a payload; false when there is no room. The caller calls `onReadable`. */
  deliver(buffer: Uint8Array, start: number, end: number, source: Address, sourcePort: number, target: Address,
    ttl: number, tos: number, link?: number, batch = 0): boolean {
    const neededBytes = Math.max(this.queuedBytes + end - start, (this.queue.length + 2) * DATAGRAM_BYTES_LEAST);
    if (this.first !== undefined && neededBytes > this.receiveBufferBytes) {
      this.drops++;
      return false;
    }
    this.queuedBytes += end - start;
    const datagram = { source, sourcePort, target, payload: this.udp.payloads.copy(buffer, start, end), ttl, link, tos,
      drops: this.drops, batch: this.joinsSegments ? batch : 0 };
    if (this.first === undefined) this.first = datagram;
    else this.queue.push(datagram);
    return true;
  }

  notice(notice: UdpNotice): void {
    if (this.notices.length < NOTICES_MAX) this.notices.push(notice);
    this.onReadable?.();
  }

  fail(error: Errno): void {
    this.error = error;
    this.onReadable?.();
  }

  /** Closed by the kernel, not by its owner: who waits for it learns why. */
  abandon(error: Errno): void {
    const wake = this.onReadable;
    this.close();
    this.error = error;
    wake?.();
  }
}
