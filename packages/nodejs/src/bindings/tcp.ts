// TCP servers and connections, over the simulated kernel.

import type { TcpListener, TcpSocket } from '@netreel/kernel';
import { parseAddress } from '@netreel/wire';
import type { NodeProcess } from '../process/node-process.js';
import { describeAddress, readAddress } from './addresses.js';
import type { BindingMaker } from './maker.js';
import { type Pending, StreamHandle, type StreamRequest } from './stream.js';

const SERVER = 1;
const IPV6_ONLY = 1;
const SECOND_NS = 1e9;
const KEEPALIVE = { intervalNs: SECOND_NS, probes: 10 };

class Tcp extends StreamHandle {
  readonly #node: NodeProcess;
  readonly #kind: number;
  readonly #another: () => Tcp;
  /** Set by the library, on a server. */
  onconnection: ((status: number, client?: Tcp) => void) | undefined = undefined;
  #listener: TcpListener | undefined = undefined;
  #socket: TcpSocket | undefined = undefined;
  #connecting: Pending | undefined = undefined;
  #isIpv6 = false;

  /** `another`: one as the library makes them, for a connection that is accepted. */
  constructor(node: NodeProcess, kind: number, another: () => Tcp) {
    super(node, () => this.#socket);
    this.#node = node;
    this.#kind = kind;
    this.#another = another;
  }

  override get isActive(): boolean {
    return super.isActive || this.#listener !== undefined || this.#connecting !== undefined;
  }

  get fd(): number { return this.#socket?.id ?? this.#listener?.id ?? -1; }

  // A server and a client are different sockets to the kernel, and the library says at once which one it wants.
  get #server(): TcpListener { return this.#listener ??= StreamHandle.hold(this, this.#node.sys.tcpListener()); }
  get #client(): TcpSocket { return this.#socket ??= StreamHandle.hold(this, this.#node.sys.tcpSocket()); }

  bind(address: string, port: number): number {
    const parsed = parseAddress(address);
    if (parsed === undefined) return this.codeOf('EINVAL');
    return this.statusOf((this.#kind === SERVER ? this.#server : this.#client).bind(parsed, port));
  }

  bind6(address: string, port: number, flags: number): number {
    this.#isIpv6 = true;
    if (this.#kind === SERVER) this.#server.v6only = (flags & IPV6_ONLY) !== 0;
    return this.bind(address, port);
  }

  open(): number { return this.codeOf('EINVAL'); }

  listen(backlog: number): number {
    const error = this.#server.listen(backlog);
    this.#node.digest.number(this.#server.localPort);
    if (error === undefined) this.watch();
    if (this.#server.readable()) this.#node.loop.mark(this);
    return this.statusOf(error);
  }

  connect(request: StreamRequest, address: string, port: number): number {
    const target = readAddress(address);
    const error = target === undefined ? 'EINVAL' : this.#client.connect(target, port);
    this.#node.digest.number(port);
    if (error !== undefined) return this.codeOf(error);
    this.#connecting = { request, context: this.#node.contexts.capture('TCPCONNECTWRAP') };
    this.watch();
    if (this.#client.writable()) this.#node.loop.mark(this);
    return 0;
  }

  connect6(request: StreamRequest, address: string, port: number): number {
    this.#isIpv6 = true;
    return this.connect(request, address, port);
  }

  getsockname(target: object): number {
    const { localAddress, localPort } = this.#socket ?? this.#server;
    return describeAddress(target, localAddress, localPort, this.#isIpv6);
  }

  getpeername(target: object): number {
    const socket = this.#socket;
    if (socket?.connected !== true) return this.codeOf('ENOTCONN');
    return describeAddress(target, socket.remoteAddress, socket.remotePort, this.#isIpv6);
  }

  setNoDelay(isOn: boolean): number {
    this.#client.noDelay = isOn;
    return 0;
  }

  /** Without a time the system's own count, as with libuv. */
  setKeepAlive(isOn: boolean, seconds: number): number {
    this.#client.keepalive = isOn;
    if (isOn && seconds > 0) this.#client.keepaliveTimes = { ...KEEPALIVE, idleNs: seconds * SECOND_NS };
    return 0;
  }

  reset(callback?: () => void): number {
    this.#socket?.abort();
    this.close(callback);
    return 0;
  }

  protected override copyFor({ realm }: NodeProcess): Tcp {
    const copy = new (realm.internalBinding('tcp_wrap')['TCP']!)(this.#kind) as unknown as Tcp;
    copy.#listener = this.#listener;
    copy.#socket = this.#socket;
    copy.#isIpv6 = this.#isIpv6;
    return copy;
  }

  protected override received(): void {
    if (this.#socket !== undefined) this.watch();
  }

  protected override isReady(): boolean {
    return this.#listener !== undefined || this.#connecting !== undefined || this.mayTransfer();
  }

  poll(): void {
    if (this.#listener !== undefined) return this.#accept(this.#listener);
    if (this.#connecting !== undefined && !this.#finishConnecting(this.#client)) return;
    this.transfer();
  }

  /** False as long as it is under way. */
  #finishConnecting(socket: TcpSocket): boolean {
    const { request, context } = this.#connecting!;
    if (!socket.writable()) return false;
    this.#connecting = undefined;
    const error = socket.takeError();
    this.#node.loop.call(() => request.oncomplete(this.statusOf(error), this, request, true, true), context);
    return true;
  }

  #accept(listener: TcpListener): void {
    while (!this.isClosed) {
      const socket = listener.accept();
      if (socket === undefined) return;
      const client = this.#another();
      client.#socket = StreamHandle.hold(client, socket);
      client.#isIpv6 = this.#isIpv6;
      client.watch();
      this.#node.digest.effect();
      this.call(() => this.onconnection!(0, client));
    }
  }
}

export const tcpWrap: BindingMaker = (node) => ({
  TCP: class TCP extends Tcp {
    constructor(kind: number) { super(node, kind, () => new TCP(0)); }
  },
  TCPConnectWrap: class TCPConnectWrap {},
  constants: { SOCKET: 0, SERVER, UV_TCP_IPV6ONLY: IPV6_ONLY, UV_TCP_REUSEPORT: 2 },
});

export const streamWrap: BindingMaker = (node) => ({
  ...node.native('stream_wrap'),
  streamBaseState: node.streams.fields,
  WriteWrap: class WriteWrap {}, ShutdownWrap: class ShutdownWrap {},
});
