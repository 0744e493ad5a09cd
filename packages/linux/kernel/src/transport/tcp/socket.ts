// A connection as a program sees it. RFC 9293 section 3.9.1, socket(7).

import type { SimTime } from '@netreel/sim';
import type { Address } from '@netreel/wire';
import {
  DEFAULT_TCP_SETTINGS, type Errno, type KeepaliveTimes, type PortReuse, type StreamSocket, type TcpSendFlags,
  type TcpSettings, type TcpSocket,
} from '../../sockets.js';
import { abort, finish, release } from './close.js';
import { type CongestionName, defaultCongestionControl } from './congestion/all.js';
import type { Connection, Owner } from './connection.js';
import { acknowledgeRead, setQuickAck } from './delayed-ack.js';
import { type GatedSocket, HttpGate } from './http-gate.js';
import { ImpairedStream } from './impairment.js';
import { type TcpInfo, infoOf } from './info.js';
import { startKeepalive, stopKeepalive } from './keepalive.js';
import { offerRoom, pushOut } from './send.js';
import type { Tcp } from './tcp.js';
import { flush, write } from './write.js';

const PORT_MAX = 65535;
/** EPIPE is a reset that follows the peer's FIN. */
const REBUFFS: ReadonlySet<Errno | undefined> = new Set<Errno>(['ECONNREFUSED', 'ECONNRESET', 'EPIPE']);
const NOTHING = new Uint8Array(0);

export class BoundTcpSocket implements TcpSocket, Owner, GatedSocket {
  onReadable: (() => void) | undefined = undefined;
  onWritable: (() => void) | undefined = undefined;
  onSend: (() => void) | undefined = undefined;
  localAddress: Address = 0;
  v6only = false;
  localPort = 0;
  sharesPort = false;
  isAccepted = false;
  reuse: PortReuse | undefined = undefined;
  settings = DEFAULT_TCP_SETTINGS;
  private connection: Connection | undefined = undefined;
  private error: Errno | undefined = undefined;
  /** When the program called connect; -1 if it did not. */
  private openedAt: SimTime = -1;
  private closed = false;
  private impaired: ImpairedStream | undefined = undefined;
  /** Only a server's end has one. */
  private gate: HttpGate | undefined = undefined;

  constructor(private readonly tcp: Tcp, readonly id: number) {}

  /** The socket for a connection that came in. */
  static accepted(tcp: Tcp, connection: Connection): BoundTcpSocket {
    const socket = new BoundTcpSocket(tcp, connection.id);
    socket.isAccepted = true;
    socket.localAddress = connection.local;
    socket.localPort = connection.localPort;
    socket.settings = connection.settings;
    socket.gate = new HttpGate(connection, socket);
    socket.adopt(connection);
    // It may have ended while it waited.
    if (connection.state.name === 'CLOSED') socket.error = connection.state.error;
    return socket;
  }

  get remoteAddress(): Address { return this.connection?.remote ?? 0; }

  get remotePort(): number { return this.connection?.remotePort ?? 0; }

  get state(): string { return this.connection?.state.name ?? 'CLOSED'; }

  get connected(): boolean {
    const { state } = this;
    return state !== 'CLOSED' && state !== 'SYN-SENT' && state !== 'SYN-RECEIVED';
  }

  get noDelay(): boolean { return this.settings.noDelay; }

  set noDelay(noDelay: boolean) { this.configure({ noDelay }); }

  get keepalive(): boolean { return this.settings.keepalive; }

  set keepalive(keepalive: boolean) { this.configure({ keepalive }); }

  get keepaliveTimes(): Partial<KeepaliveTimes> { return this.settings.keepaliveTimes; }

  set keepaliveTimes(keepaliveTimes: Partial<KeepaliveTimes>) { this.configure({ keepaliveTimes }); }

  get quickAck(): boolean { return this.connection?.delayedAck.isInteractive !== true; }

  set quickAck(value: boolean) {
    if (this.connection !== undefined) setQuickAck(this.connection, value);
  }

  get congestionControl(): CongestionName {
    return this.connection?.congestionName ?? this.settings.congestionControl
      ?? defaultCongestionControl(this.tcp.tunables);
  }

  configure(changes: Partial<TcpSettings>): void {
    const { connection, settings: before } = this;
    const settings = this.settings = { ...before, ...changes };
    if (connection === undefined || connection.state.name === 'CLOSED') return;
    connection.settings = settings;
    if (changes.congestionControl !== undefined) connection.useCongestionControl(changes.congestionControl);
    if (changes.keepalive === false) stopKeepalive(connection);
    else if (settings.keepalive && ('keepalive' in changes || 'keepaliveTimes' in changes)) startKeepalive(connection);
    if (changes.noDelay === true) flush(connection);
    else if (changes.cork === false) pushOut(connection);
    if ('sendBufferBytes' in changes || 'unsentLimitBytes' in changes) offerRoom(connection);
  }

  get unreadBytes(): number { return this.gated(this.faulty?.visibleBytes()); }

  get hasPeerFinished(): boolean { return this.connection?.finReceived === true && !this.hidesBytes; }

  /** Undefined unless a fault or an observer is at the kernel's sockets. */
  private get faulty(): ImpairedStream | undefined {
    const { connection } = this;
    if (this.tcp.core.socketFaults === undefined || connection === undefined) return undefined;
    return this.impaired ??= new ImpairedStream(connection, this);
  }

  /** The unread bytes, but no more than `mostBytes`, and than the gate lets through. */
  private gated(mostBytes = Infinity): number {
    return Math.min(mostBytes, this.gate?.visibleBytes() ?? this.connection?.receiveRing.length ?? 0);
  }

  private get hidesBytes(): boolean { return this.unreadBytes < this.connection!.receiveRing.length; }

  get hasError(): boolean { return this.error !== undefined; }

  info(): TcpInfo | undefined {
    return this.connection && infoOf(this.connection);
  }

  bind(address: Address, port: number): Errno | undefined {
    if (this.closed) return 'EBADF';
    if (this.localPort !== 0) return 'EINVAL';
    return this.tcp.bind(this, address, port);
  }

  bound(address: Address, port: number): void {
    this.localAddress = address;
    this.localPort = port;
  }

  connect(address: Address, port: number): Errno | undefined {
    if (this.closed) return 'EBADF';
    if (this.connection !== undefined) return 'EISCONN';
    if (!Number.isInteger(port) || port < 1 || port > PORT_MAX) return 'EINVAL';
    const connection = this.tcp.open(this, address, port);
    const { streams } = this.tcp.core;
    if (typeof connection === 'string') {
      streams?.unrouted(this.tcp.netns, address, port, connection);
      return connection;
    }
    streams?.connecting(connection);
    this.openedAt = this.tcp.core.port.now();
    this.adopt(connection);
    return undefined;
  }

  repair(local: Address, localPort: number, remote: Address, remotePort: number): Errno | undefined {
    const connection = this.tcp.repair(this, { local, localPort, remote, remotePort });
    if (connection === undefined) return 'EADDRINUSE';
    this.bound(local, localPort);
    this.adopt(connection);
    return undefined;
  }

  send(bytes: Uint8Array, flags?: TcpSendFlags): number | Errno {
    const { connection } = this;
    if (this.closed) return 'EBADF';
    if (this.error !== undefined) return this.takeError()!;
    if (connection === undefined) return 'ENOTCONN';
    const { name } = connection.state;
    if (name === 'SYN-SENT' || name === 'SYN-RECEIVED') return 0;
    if (name !== 'ESTABLISHED' && name !== 'CLOSE-WAIT') return 'EPIPE';
    this.onSend?.();
    if (this.gate?.swallows(bytes) === true) return bytes.length;
    const impaired = this.faulty ?? this.impaired;
    const count = impaired === undefined ? write(connection, bytes, flags) : impaired.send(bytes, flags);
    if (count === 0) return impaired === undefined ? 0 : (this.takeError() ?? 0);
    this.gate?.wrote(bytes, count);
    this.tcp.core.streams?.wrote(connection, bytes.subarray(0, count));
    return count;
  }

  relays(client: StreamSocket): void {
    const served = client instanceof BoundTcpSocket ? client.connection : undefined;
    if (this.connection && served) this.tcp.core.streams?.relays(this.connection, served);
  }

  receive(mostBytes = 65_536): Uint8Array | undefined {
    const count = Math.min(this.gated(this.faulty?.readableBytes()), mostBytes);
    const bytes = count <= 0 || this.closed ? NOTHING : this.tcp.payloads.take(count);
    return this.receiveInto(bytes) === undefined ? undefined : bytes;
  }

  receiveInto(target: Uint8Array): number | undefined {
    const { connection } = this;
    if (connection === undefined || this.closed) return undefined;
    const { faulty } = this;
    const count = Math.min(this.gated(faulty?.readableBytes()), target.length);
    if (count === 0) {
      faulty?.read(0);
      if (!this.atEnd()) return undefined;
      this.tcp.core.streams?.ended(connection, 'eof');
      return 0;
    }
    connection.receiveRing.copy(0, count, target, 0);
    this.drop(target, count);
    this.gate?.read(target, count);
    faulty?.read(count);
    return count;
  }

  /** `bytes` begins with what leaves the receive buffer. */
  private drop(bytes: Uint8Array, count: number): void {
    const connection = this.connection!;
    const ring = connection.receiveRing;
    ring.drop(count);
    if (ring.length === 0 && connection.finReceived) ring.clear();
    connection.receiveWindow.tune(count);
    if (connection.state.name !== 'CLOSED') acknowledgeRead(connection);
    this.tcp.core.streams?.read(connection, bytes.subarray(0, count));
    this.reportFailure();
  }

  /** A program still reads what has arrived before a reset. */
  private reportFailure(): void {
    const connection = this.connection!;
    const { state, receiveRing } = connection;
    if (state.name !== 'CLOSED' || state.error === undefined || receiveRing.length > 0) return;
    this.tcp.core.streams?.ended(connection, state.error);
  }

  peek(mostBytes: number): Uint8Array | undefined {
    const bytes = new Uint8Array(Math.min(this.unreadBytes, mostBytes));
    if (bytes.length === 0) return this.atEnd() ? bytes : undefined;
    this.connection!.receiveRing.copy(0, bytes.length, bytes, 0);
    return bytes;
  }

  readable(): boolean {
    if (this.error !== undefined) return true;
    const { connection } = this;
    return connection !== undefined && !this.closed && (this.unreadBytes > 0 || this.atEnd());
  }

  writable(): boolean {
    if (this.error !== undefined) return true;
    const { connection } = this;
    if (connection === undefined) return false;
    const { name } = connection.state;
    if (name === 'CLOSED' || name === 'SYN-SENT' || name === 'SYN-RECEIVED') return name === 'CLOSED';
    const isWritable = this.impaired?.isBlocked !== true && connection.sendBuffer.isWritable;
    if (!isWritable) connection.isWriterBlocked = true;
    return isWritable;
  }

  shutdown(): Errno | undefined {
    if (this.connection === undefined || !this.connected) return 'ENOTCONN';
    if (this.impaired?.endsEarly() !== true) finish(this.connection);
    return undefined;
  }

  close(): void {
    if (this.closed) return;
    this.leave();
    this.impaired?.endsEarly();
    if (this.connection === undefined) this.tcp.unbind(this);
    else if (this.connection.state.name !== 'CLOSED') release(this.connection);
  }

  abort(): void {
    if (this.closed) return;
    this.leave();
    if (this.connection === undefined) this.tcp.unbind(this);
    else {
      this.connection.owner = undefined;
      abort(this.connection);
    }
  }

  takeError(): Errno | undefined {
    const { error } = this;
    this.error = undefined;
    return error;
  }

  // --- seen from the gate ---

  discard(bytes: Uint8Array): void {
    this.drop(bytes, bytes.length);
  }

  inject(bytes: Uint8Array): void {
    if (this.state !== 'ESTABLISHED' && this.state !== 'CLOSE-WAIT') return;
    (this.impaired ??= new ImpairedStream(this.connection!, this)).inject(bytes);
    this.tcp.core.streams?.wrote(this.connection!, bytes);
  }

  cut(): void {
    (this.impaired ??= new ImpairedStream(this.connection!, this)).cut();
  }

  // --- seen from the protocol ---

  wakeReader(): void {
    if (this.unreadBytes > 0 || !this.hidesBytes) this.onReadable?.();
  }

  wasCut(): void {
    this.error = 'ECONNRESET';
    this.onReadable?.();
  }

  wakeWriter(): void {
    this.onWritable?.();
  }

  ended(): void {
    const { state, side, remote, remotePort } = this.connection!;
    if (state.name === 'CLOSED') this.error = state.error;
    this.reportFailure();
    const { openedAt } = this;
    if (openedAt >= 0 && REBUFFS.has(this.error)) side.core.onRebuffed?.(side.netns, remote, remotePort, openedAt);
    this.onReadable?.();
    this.onWritable?.();
  }

  /** Closed by the kernel, not by its owner. */
  abandon(error: Errno): void {
    if (this.connection !== undefined) return this.connection.end(error);
    this.error = error;
    this.onReadable?.();
  }

  private adopt(connection: Connection): void {
    this.connection = connection;
    connection.owner = this;
    if (this.settings.keepalive && connection.state.name !== 'CLOSED') startKeepalive(connection);
  }

  private atEnd(): boolean {
    const { connection } = this;
    return connection !== undefined && this.error === undefined
      && (connection.finReceived || connection.state.name === 'CLOSED') && !this.hidesBytes;
  }

  private leave(): void {
    this.closed = true;
    if (this.connection !== undefined) this.tcp.core.streams?.ended(this.connection, 'closed');
    this.onReadable = undefined;
    this.onWritable = undefined;
  }
}
