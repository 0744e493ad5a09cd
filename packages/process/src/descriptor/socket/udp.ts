// A UDP socket, udp(7).

import type { UdpSocket } from '@netreel/kernel';
import type { Address } from '@netreel/wire';
import type { Errno } from '../../errno.js';
import { POLL } from '../description.js';
import { type InternetAddress, type SocketAddress, SocketDescription, type SocketFamily,
  type SocketSys } from './socket.js';

export class UdpDescription extends SocketDescription {
  readonly type = 'datagram';
  readonly isListening = false;
  peerAddress: InternetAddress | undefined = undefined;
  /** Where the datagram that was read last came from. */
  lastSender: InternetAddress | undefined = undefined;
  private readonly socket: UdpSocket;
  private bound: Address | undefined = undefined;

  constructor(sys: SocketSys, family: SocketFamily) {
    super(sys, family);
    this.socket = this.adopt(sys.udpSocket());
  }

  bind(address: SocketAddress): Errno | undefined {
    if ('path' in address) return 'EINVAL';
    this.socket.v6only = this.options.v6only;
    const error = this.socket.bind(address.address, address.port);
    if (error === undefined) this.bound = address.address;
    return error;
  }

  connect(address: SocketAddress): Errno | undefined {
    if ('path' in address) return 'EINVAL';
    const error = this.socket.connect(address.address, address.port);
    if (error === undefined) this.peerAddress = address;
    return error;
  }

  /** sendto(2); without an address, to the peer. */
  sendTo(bytes: Uint8Array, address: SocketAddress | undefined): number | Errno {
    const target = address ?? this.peerAddress;
    if (target === undefined) return 'EDESTADDRREQ';
    return 'path' in target ? 'EINVAL' : this.socket.sendTo(target.address, target.port, bytes) ?? bytes.length;
  }

  listen(): Errno { return 'ENOTSUP'; }
  accept(): Errno { return 'ENOTSUP'; }
  shutdown(): Errno | undefined { return this.peerAddress === undefined ? 'ENOTCONN' : undefined; }
  takeError(): Errno | undefined { return this.socket.takeError(); }

  get localAddress(): SocketAddress {
    return { address: this.bound ?? this.anyAddress, port: this.socket.localPort };
  }

  /** The rest of a longer datagram is lost. */
  protected receive(mostBytes: number): Uint8Array | Errno {
    const error = this.takeError();
    if (error !== undefined) return error;
    const datagram = this.socket.receive();
    if (datagram === undefined) return 'EAGAIN';
    this.lastSender = { address: datagram.source, port: datagram.sourcePort };
    return datagram.payload.subarray(0, mostBytes);
  }

  protected send(bytes: Uint8Array): number | Errno { return this.sendTo(bytes, undefined); }
  protected readiness(): number { return POLL.OUT | (this.socket.readable() ? POLL.IN : 0); }
  protected close(): void { this.socket.close(); }
}
