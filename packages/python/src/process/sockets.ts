// Sockets of a program, over those of the simulated kernel. To that a server and a client are different sockets; a
// program says only later which one it wants.

import type { Datagram, StreamSocket, TcpListener, TcpSocket, UdpSocket } from '@netreel/kernel';
import type { UnixListener } from '@netreel/process';
import type { Address } from '@netreel/wire';
import { failed, ERRORS } from '../calls/errors.js';
import type { Open } from './descriptors.js';
import type { PythonProcess } from './python-process.js';

export interface Place { readonly address: Address; readonly port: number }
/** Where a socket is: an address and a port, or a file's name. */
export type Name = Place | { readonly path: string };

type Below = { onReadable: (() => void) | undefined; onWritable?: (() => void) | undefined; close(): void };

const INET6 = 10;

export abstract class ProgramSocket implements Open {
  readonly kind = 'socket';
  isNonblocking = false;
  /** Options that nobody here heeds, as they were set. */
  readonly options = new Map<string, number>();
  /** An error that was not told yet, by its number. */
  protected error = 0;

  constructor(protected readonly process: PythonProcess, readonly family: number, readonly type: number) {}

  get isIpv6(): boolean { return this.family === INET6; }

  protected watch<S extends Below>(below: S): S {
    below.onReadable = () => this.process.wake();
    if ('onWritable' in below) below.onWritable = () => this.process.wake();
    return below;
  }

  takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }

  setOption(level: number, option: number, value: number): void { this.options.set(`${level}/${option}`, value); }

  abstract bind(name: Name): number;
  abstract listen(backlog: number): number;
  abstract accept(): ProgramSocket | undefined;
  /** Undefined while it is under way. */
  abstract connect(name: Name): number | undefined;
  abstract shutdown(how: number): number;
  abstract readonly isListening: boolean;
  abstract readonly near: Name;
  abstract readonly far: Name | undefined;
  abstract read(size: number): Uint8Array | number | undefined;
  abstract write(bytes: Uint8Array): number | undefined;
  abstract readable(): boolean;
  abstract writable(): boolean;
  abstract close(): void;
}

const SHUT_RD = 0;
const TCP = 6;
const SOCKET = 1;
const NO_DELAY = 1;
const KEEPALIVE = 9;
const IPV6 = 41;
const IPV6_ONLY = 26;

/** What TCP and Unix sockets have in common. */
abstract class StreamOpen extends ProgramSocket {
  protected stream: StreamSocket | undefined = undefined;
  private isShut = false;

  read(size: number): Uint8Array | number | undefined {
    const { stream } = this;
    if (stream === undefined) return -ERRORS.ENOTCONN;
    if (this.isShut) return new Uint8Array(0);
    const piece = stream.receive(size);
    if (piece !== undefined) return piece;
    const error = stream.takeError();
    return error === undefined ? undefined : failed(error);
  }

  write(bytes: Uint8Array): number | undefined {
    if (this.stream === undefined) return -ERRORS.ENOTCONN;
    const count = this.stream.send(bytes);
    if (typeof count === 'string') return failed(count);
    if (count > 0) this.process.heard(bytes.subarray(0, count));
    return count === 0 && bytes.length > 0 ? undefined : count;
  }

  shutdown(how: number): number {
    if (this.stream === undefined) return -ERRORS.ENOTCONN;
    if (how !== 1) this.isShut = true;
    const error = how === SHUT_RD ? undefined : this.stream.shutdown();
    return error === undefined ? 0 : failed(error);
  }

  readable(): boolean { return this.isShut || this.stream?.readable() === true; }
  writable(): boolean { return this.stream?.writable() === true; }
}

export class TcpOpen extends StreamOpen {
  private listener: TcpListener | undefined = undefined;
  private bound: Place | undefined = undefined;
  private connecting = false;

  private get tcp(): TcpSocket | undefined { return this.stream as TcpSocket | undefined; }
  get isListening(): boolean { return this.listener !== undefined; }

  static of(process: PythonProcess, family: number, type: number, socket: TcpSocket): TcpOpen {
    const open = new TcpOpen(process, family, type);
    open.stream = open.watch(process.sys.own(socket));
    return open;
  }

  /** Bound as a server, which most are that want a port of their own; a client takes it from there. */
  bind(name: Name): number {
    if ('path' in name || this.stream !== undefined || this.bound !== undefined) return -ERRORS.EINVAL;
    const listener = this.process.sys.tcpListener();
    listener.v6only = this.options.get(`${IPV6}/${IPV6_ONLY}`) === 1;
    const error = listener.bind(name.address, name.port);
    if (error !== undefined) {
      listener.close();
      return failed(error);
    }
    this.bound = { address: name.address, port: listener.localPort };
    this.listener = this.watch(listener);
    return 0;
  }

  listen(backlog: number): number {
    if (this.stream !== undefined) return -ERRORS.EINVAL;
    this.listener ??= this.watch(this.process.sys.tcpListener());
    const error = this.listener.listen(Math.max(backlog, 1));
    return error === undefined ? 0 : failed(error);
  }

  accept(): TcpOpen | undefined {
    const socket = this.listener?.accept();
    return socket === undefined ? undefined : TcpOpen.of(this.process, this.family, this.type, socket);
  }

  connect(name: Name): number | undefined {
    if ('path' in name) return -ERRORS.EINVAL;
    if (this.stream === undefined) {
      this.listener?.close();
      this.listener = undefined;
      const socket = this.watch(this.process.sys.tcpSocket());
      this.stream = socket;
      this.applyOptions(socket);
      const error = (this.bound === undefined ? undefined : socket.bind(this.bound.address, this.bound.port))
        ?? socket.connect(name.address, name.port);
      if (error !== undefined) return this.fail(failed(error));
      this.connecting = true;
    } else if (!this.connecting) {
      return -ERRORS.EISCONN;
    }
    return this.finish();
  }

  /** How connecting ended; undefined while it is under way. */
  private finish(): number | undefined {
    const tcp = this.tcp!;
    if (!tcp.writable()) return undefined;
    this.connecting = false;
    const error = tcp.takeError();
    return error === undefined ? 0 : this.fail(failed(error));
  }

  /** It can be tried anew. */
  private fail(error: number): number {
    this.stream?.close();
    this.stream = undefined;
    this.connecting = false;
    return error;
  }

  override takeError(): number {
    if (this.connecting && this.tcp?.writable() === true) this.error = -(this.finish() ?? 0);
    return super.takeError() || -failedOr(this.stream?.takeError());
  }

  override setOption(level: number, option: number, value: number): void {
    super.setOption(level, option, value);
    if (this.tcp !== undefined) this.applyOptions(this.tcp);
  }

  private applyOptions(socket: TcpSocket): void {
    socket.noDelay = (this.options.get(`${TCP}/${NO_DELAY}`) ?? 0) !== 0;
    socket.keepalive = (this.options.get(`${SOCKET}/${KEEPALIVE}`) ?? 0) !== 0;
  }

  get near(): Name {
    const at = this.tcp ?? this.listener;
    return at === undefined ? { address: this.isIpv6 ? '::' as Address : 0 as Address, port: 0 }
      : { address: at.localAddress, port: at.localPort };
  }

  get far(): Name | undefined {
    const { tcp } = this;
    return tcp?.connected === true ? { address: tcp.remoteAddress, port: tcp.remotePort } : undefined;
  }

  override readable(): boolean { return this.listener?.readable() === true || super.readable(); }

  close(): void {
    this.listener?.close();
    this.stream?.close();
  }
}

const failedOr = (error: string | undefined): number => (error === undefined ? 0 : failed(error));

export class UnixOpen extends StreamOpen {
  private listener: UnixListener | undefined = undefined;
  private path = '';
  get isListening(): boolean { return this.listener !== undefined; }

  static of(process: PythonProcess, type: number, socket: StreamSocket): UnixOpen {
    const open = new UnixOpen(process, 1, type);
    open.stream = open.watch(process.sys.own(socket));
    return open;
  }

  bind(name: Name): number {
    if (!('path' in name)) return -ERRORS.EINVAL;
    this.path = name.path;
    const listener = this.process.sys.unixListener(this.process.absolute(name.path));
    if (typeof listener === 'string') return failed(listener);
    this.listener = this.watch(listener);
    return 0;
  }

  listen(): number { return this.listener === undefined ? -ERRORS.EINVAL : 0; }

  accept(): UnixOpen | undefined {
    const socket = this.listener?.accept();
    return socket === undefined ? undefined : UnixOpen.of(this.process, this.type, socket);
  }

  connect(name: Name): number {
    if (!('path' in name)) return -ERRORS.EINVAL;
    if (this.stream !== undefined) return -ERRORS.EISCONN;
    const socket = this.process.sys.unixSocket(this.process.absolute(name.path));
    if (typeof socket === 'string') return failed(socket);
    this.stream = this.watch(socket);
    return 0;
  }

  get near(): Name { return { path: this.path }; }
  get far(): Name | undefined { return this.stream === undefined ? undefined : { path: '' }; }
  override readable(): boolean { return this.listener?.readable() === true || super.readable(); }

  close(): void {
    this.listener?.close();
    this.stream?.close();
  }
}

export class UdpOpen extends ProgramSocket {
  private readonly socket: UdpSocket;
  private target: Place | undefined = undefined;
  private bound: Address | undefined = undefined;
  /** Whence the last datagram came. */
  private source: Place | undefined = undefined;

  constructor(process: PythonProcess, family: number, type: number) {
    super(process, family, type);
    this.socket = this.watch(process.sys.udpSocket());
  }

  bind(name: Name): number {
    if ('path' in name) return -ERRORS.EINVAL;
    this.socket.v6only = this.options.get(`${IPV6}/${IPV6_ONLY}`) === 1;
    const error = this.socket.bind(name.address, name.port);
    if (error === undefined) this.bound = name.address;
    return failedOr(error);
  }

  connect(name: Name): number {
    if ('path' in name) return -ERRORS.EINVAL;
    const error = this.socket.connect(name.address, name.port);
    if (error === undefined) this.target = name;
    return failedOr(error);
  }

  sendTo(bytes: Uint8Array, name: Name | undefined): number {
    const to = name ?? this.target;
    if (to === undefined || 'path' in to) return -ERRORS.ENOTCONN;
    const error = this.socket.sendTo(to.address, to.port, bytes);
    this.process.heard(bytes);
    return error === undefined ? bytes.length : failed(error);
  }

  read(size: number): Uint8Array | number | undefined {
    const error = this.socket.takeError();
    if (error !== undefined) return failed(error);
    const datagram: Datagram | undefined = this.socket.receive();
    if (datagram === undefined) return undefined;
    this.source = { address: datagram.source, port: datagram.sourcePort };
    return datagram.payload.subarray(0, size);
  }

  readonly isListening = false;
  listen(): number { return -ERRORS.ENOTSUP; }
  accept(): undefined { return undefined; }
  shutdown(): number { return 0; }
  get from(): Place | undefined { return this.source; }
  write(bytes: Uint8Array): number { return this.sendTo(bytes, undefined); }

  get near(): Name {
    return { address: this.bound ?? (this.isIpv6 ? '::' as Address : 0 as Address), port: this.socket.localPort };
  }

  get far(): Name | undefined { return this.target; }
  readable(): boolean { return this.socket.readable(); }
  writable(): boolean { return true; }
  close(): void { this.socket.close(); }
}
