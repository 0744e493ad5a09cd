// What the descriptions of all sockets have in common. socket(7).

import type { Address } from '@netreel/wire';
import type { Sys } from '../../contract.js';
import type { Errno } from '../../errno.js';
import { Description } from '../description.js';

export type SocketFamily = 'unix' | 'ipv4' | 'ipv6';

export interface InternetAddress { readonly address: Address; readonly port: number }

/** An address and a port, or the name of a socket file. */
export type SocketAddress = InternetAddress | { readonly path: string };

/** The options of setsockopt(2) that have an effect. */
export interface SocketOptions {
  noDelay: boolean;
  keepalive: boolean;
  v6only: boolean;
}

/** The calls of a process that make the kernel's sockets. */
export type SocketSys = Pick<Sys, 'tcpSocket' | 'tcpListener' | 'udpSocket' | 'unixSocket' | 'unixListener' | 'disown'
  | 'cwd'>;

/** A socket of the simulated kernel. */
interface KernelSocket {
  onReadable: (() => void) | undefined;
  onWritable?: (() => void) | undefined;
  close(): void;
}

export abstract class SocketDescription extends Description {
  readonly kind = 'socket';
  abstract readonly type: 'stream' | 'datagram';
  abstract readonly isListening: boolean;
  /** getsockname(2). */
  abstract readonly localAddress: SocketAddress;
  /** getpeername(2); undefined while it is not connected. */
  abstract readonly peerAddress: SocketAddress | undefined;
  protected readonly options: SocketOptions = { noDelay: false, keepalive: false, v6only: false };

  constructor(protected readonly sys: SocketSys, readonly family: SocketFamily) { super(); }

  abstract bind(address: SocketAddress): Errno | undefined;
  abstract listen(backlog: number): Errno | undefined;
  /** EAGAIN while no connection waits. */
  abstract accept(): SocketDescription | Errno;
  /** EINPROGRESS while it is under way; a later call then says how it ended. */
  abstract connect(address: SocketAddress): Errno | undefined;
  abstract override shutdown(how: 'read' | 'write' | 'both'): Errno | undefined;
  /** SO_ERROR: the pending error, once. */
  abstract takeError(): Errno | undefined;

  setOption(name: keyof SocketOptions, value: boolean): void {
    this.options[name] = value;
  }

  /** Takes the socket from the process that made it: it is closed with this description, which may live longer. */
  protected adopt<S extends KernelSocket>(socket: S): S {
    this.sys.disown(socket);
    socket.onReadable = () => this.notify();
    if ('onWritable' in socket) socket.onWritable = socket.onReadable;
    return socket;
  }

  /** The address of a socket that is not bound. */
  protected get anyAddress(): Address {
    return (this.family === 'ipv6' ? '::' : 0) as Address;
  }
}
