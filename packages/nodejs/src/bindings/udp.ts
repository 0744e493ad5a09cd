// UDP sockets, over the simulated kernel.

import type { UdpSocket } from '@netreel/kernel';
import { parseAddress } from '@netreel/wire';
import type { NodeProcess } from '../process/node-process.js';
import { describeAddress, readAddress } from './addresses.js';
import { Handle } from './handle.js';
import type { BindingMaker } from './maker.js';

const IPV6_ONLY = 1;
const REUSE_ADDRESS = 4;

class Udp extends Handle {
  readonly #node: NodeProcess;
  /** Set by the library. */
  onmessage: ((sizeOrError: number, handle: Udp, bytes: unknown, from: object) => void) | undefined = undefined;
  #socket: UdpSocket | undefined = undefined;
  #remote: readonly [address: string, port: number] | undefined = undefined;
  #local = '0.0.0.0';
  #isIpv6 = false;

  constructor(node: NodeProcess) {
    super(node);
    this.#node = node;
  }

  get fd(): number { return this.#socket?.id ?? -1; }
  get #own(): UdpSocket { return this.#socket ??= Handle.hold(this, this.#node.sys.udpSocket()); }

  bind(address: string, port: number, flags = 0): number {
    this.#own.reuseAddress = (flags & REUSE_ADDRESS) !== 0;
    const parsed = parseAddress(address);
    if (parsed !== undefined) this.#local = address;
    return this.statusOf(parsed === undefined ? 'EINVAL' : this.#own.bind(parsed, port));
  }

  bind6(address: string, port: number, flags: number): number {
    this.#isIpv6 = true;
    this.#own.v6only = (flags & IPV6_ONLY) !== 0;
    return this.bind(address, port, flags);
  }

  open(): number { return this.statusOf('EINVAL'); }

  connect(address: string, port: number): number {
    const target = readAddress(address);
    this.#remote = [address, port];
    return this.statusOf(target === undefined ? 'EINVAL' : this.#own.connect(target, port));
  }

  connect6(address: string, port: number): number {
    this.#isIpv6 = true;
    return this.connect(address, port);
  }

  disconnect(): number { return this.statusOf('EINVAL'); }

  /** More than 0: so many bytes and one went out at once, and there will be no callback. */
  send(_request: object, pieces: readonly Uint8Array[], count: number, port: number | boolean,
    address?: string): number {
    const bytes = Buffer.concat(pieces.slice(0, count)
      .map((piece) => Buffer.from(piece.buffer, piece.byteOffset, piece.byteLength)));
    const [toAddress, toPort] = typeof address === 'string' ? [address, port as number] : this.#remote ?? ['', 0];
    const target = readAddress(toAddress);
    const error = target === undefined ? 'EINVAL' : this.#own.sendTo(target, toPort, bytes);
    this.#node.digest.bytes(bytes);
    return error === undefined ? bytes.length + 1 : this.statusOf(error);
  }

  send6(request: object, pieces: readonly Uint8Array[], count: number, port: number | boolean,
    address?: string): number {
    return this.send(request, pieces, count, port, address);
  }

  recvStart(): number {
    if (this.#own.readable()) this.#node.loop.mark(this);
    this.watch();
    return 0;
  }

  recvStop(): number {
    this.#node.loop.forget(this);
    return 0;
  }

  getsockname(target: object): number {
    return describeAddress(target, parseAddress(this.#local)!, this.#own.localPort, this.#isIpv6);
  }

  getpeername(target: object): number {
    if (this.#remote === undefined) return this.#node.realm.uv['UV_ENOTCONN']!;
    return describeAddress(target, readAddress(this.#remote[0])!, this.#remote[1], this.#isIpv6);
  }

  setBroadcast(): number { return 0; }
  setMulticastInterface(): number { return 0; }
  setMulticastTTL(): number { return 0; }
  addMembership(group: string): number { return this.#setMembership(group, true); }
  dropMembership(group: string): number { return this.#setMembership(group, false); }
  addSourceSpecificMembership(): number { return this.statusOf('ENOTSUP'); }
  dropSourceSpecificMembership(): number { return this.statusOf('ENOTSUP'); }
  bufferSize(): number { return 212_992; }
  getSendQueueSize(): number { return 0; }
  getSendQueueCount(): number { return 0; }

  setMulticastLoopback(isOn: number): number {
    this.#own.multicastLoop = isOn !== 0;
    return this.statusOf(undefined);
  }

  #setMembership(group: string, isMember: boolean): number {
    const address = readAddress(group);
    if (typeof address === 'string') return this.statusOf('ENOTSUP');
    return this.statusOf(address === undefined ? 'EINVAL' : this.#own.setMembership(address, isMember));
  }

  setTTL(ttl: number): number {
    this.#own.ttl = ttl;
    return 0;
  }

  protected override copyFor({ realm }: NodeProcess): Udp {
    const copy = new (realm.internalBinding('udp_wrap')['UDP']!)() as unknown as Udp;
    copy.#socket = this.#socket;
    copy.#local = this.#local;
    copy.#remote = this.#remote;
    copy.#isIpv6 = this.#isIpv6;
    return copy;
  }

  poll(): void {
    const { realm, digest } = this.#node;
    while (!this.isClosed) {
      const datagram = this.#own.receive();
      if (datagram === undefined) break;
      const { payload, source, sourcePort } = datagram;
      digest.bytes(payload);
      const from = realm.object();
      describeAddress(from, source, sourcePort, this.#isIpv6);
      Object.assign(from, { size: payload.length });
      this.call(() => this.onmessage!(payload.length, this, realm.buffer(payload), from));
    }
    const error = this.isClosed ? undefined : this.#own.takeError();
    if (error !== undefined) this.call(() => this.onmessage!(this.statusOf(error), this, undefined, realm.object()));
  }
}

export const udpWrap: BindingMaker = (node: NodeProcess) => ({
  UDP: class UDP extends Udp {
    constructor() { super(node); }
  },
  SendWrap: class SendWrap {},
  constants: { UV_UDP_IPV6ONLY: IPV6_ONLY, UV_UDP_REUSEADDR: REUSE_ADDRESS, UV_UDP_REUSEPORT: 8 },
});
