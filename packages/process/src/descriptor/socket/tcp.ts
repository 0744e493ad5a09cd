// A TCP socket, tcp(7). The simulated kernel has different sockets for servers and clients; a program says only later
// which one it wants.

import type { KeepaliveTimes, TcpListener, TcpSocket } from '@netreel/kernel';
import type { Errno } from '../../errno.js';
import type { InternetAddress, SocketAddress, SocketFamily, SocketOptions, SocketSys } from './socket.js';
import { StreamDescription } from './stream.js';

export class TcpDescription extends StreamDescription<TcpSocket> {
  isListening = false;
  private keepaliveTimes: Partial<KeepaliveTimes> = {};
  protected listener: TcpListener | undefined = undefined;
  private bound: InternetAddress | undefined = undefined;
  private isConnecting = false;

  /** A description of a connection that exists. */
  static of(sys: SocketSys, family: SocketFamily, socket: TcpSocket): TcpDescription {
    const description = new TcpDescription(sys, family);
    description.stream = description.adopt(socket);
    return description;
  }

  /** Binds as a server, as most callers are; `connect` takes the port over from it. */
  bind(address: SocketAddress): Errno | undefined {
    if ('path' in address || this.stream !== undefined || this.listener !== undefined) return 'EINVAL';
    const listener = this.adopt(this.sys.tcpListener());
    listener.v6only = this.options.v6only;
    const error = listener.bind(address.address, address.port);
    if (error !== undefined) {
      listener.close();
      return error;
    }
    this.bound = { address: address.address, port: listener.localPort };
    this.listener = listener;
    return undefined;
  }

  listen(backlog: number): Errno | undefined {
    if (this.stream !== undefined) return 'EINVAL';
    this.listener ??= this.adopt(this.sys.tcpListener());
    const error = this.listener.listen(Math.max(backlog, 1));
    this.isListening ||= error === undefined;
    return error;
  }

  accept(): TcpDescription | Errno {
    if (!this.isListening) return 'EINVAL';
    const socket = this.listener!.accept();
    return socket === undefined ? 'EAGAIN' : TcpDescription.of(this.sys, this.family, socket);
  }

  connect(address: SocketAddress): Errno | undefined {
    if ('path' in address) return 'EINVAL';
    if (this.isConnecting) return this.finishConnecting();
    if (this.stream !== undefined || this.isListening) return 'EISCONN';
    this.listener?.close();
    this.listener = undefined;
    const socket = this.stream = this.adopt(this.sys.tcpSocket());
    this.applyOptions();
    const error = (this.bound === undefined ? undefined : socket.bind(this.bound.address, this.bound.port))
      ?? socket.connect(address.address, address.port);
    if (error !== undefined) return this.reset(error);
    this.isConnecting = true;
    return this.finishConnecting();
  }

  override takeError(): Errno | undefined {
    if (!this.isConnecting) return super.takeError();
    const error = this.finishConnecting();
    return error === 'EINPROGRESS' ? undefined : error;
  }

  /** TCP_KEEPIDLE, TCP_KEEPINTVL or TCP_KEEPCNT. */
  setKeepaliveTimes(times: Partial<KeepaliveTimes>): void {
    this.keepaliveTimes = { ...this.keepaliveTimes, ...times };
    this.applyOptions();
  }

  override setOption(name: keyof SocketOptions, value: boolean): void {
    super.setOption(name, value);
    this.applyOptions();
  }

  get localAddress(): SocketAddress {
    const socket = this.stream ?? this.listener;
    return { address: socket?.localAddress ?? this.anyAddress, port: socket?.localPort ?? 0 };
  }

  get peerAddress(): SocketAddress | undefined {
    const { stream } = this;
    return stream?.connected === true ? { address: stream.remoteAddress, port: stream.remotePort } : undefined;
  }

  private finishConnecting(): Errno | undefined {
    if (!this.stream!.writable()) return 'EINPROGRESS';
    this.isConnecting = false;
    const error = this.stream!.takeError();
    return error === undefined ? undefined : this.reset(error);
  }

  /** After a failure the socket can connect anew. */
  private reset(error: Errno): Errno {
    this.stream?.close();
    this.stream = undefined;
    return error;
  }

  private applyOptions(): void {
    if (this.stream === undefined) return;
    this.stream.noDelay = this.options.noDelay;
    this.stream.keepaliveTimes = this.keepaliveTimes;
    this.stream.keepalive = this.options.keepalive;
  }
}
