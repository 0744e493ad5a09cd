// Sends a small message and then a full-sized one, and waits for the echo of each.

import type { Errno, IcmpSocket, SocketFactory } from '@netreel/kernel';
import { type Address, ICMPV6_TYPE, ICMP_TYPE } from '@netreel/wire';
import type { Loss } from '../explain/cause.js';
import { messageOf } from './echo-server.js';

/** Of the IP header and that of UDP or ICMP. */
const HEADER_BYTES = { ipv4: 28, ipv6: 48 };

export class EchoClient {
  /** How many messages have come back. */
  echoes = 0;
  error: Errno | 'closed' | undefined = undefined;
  close: () => void = () => {};

  /** `mtu` is that of the client's interface. `source` is the local address, unless the route chooses it. */
  constructor(
    private readonly sockets: SocketFactory,
    private readonly asked: Loss['asked'],
    private readonly mtu: number,
    private readonly source: Address | undefined,
  ) {}

  get isDone(): boolean {
    return this.echoes === 2;
  }

  start(): void {
    const { protocol, target } = this.asked;
    const datagramBytes = this.mtu - HEADER_BYTES[typeof target === 'number' ? 'ipv4' : 'ipv6'];
    if (protocol === 'tcp') this.connect(2 * this.mtu);
    else if (protocol === 'udp') this.sendDatagrams(datagramBytes);
    else this.ping(datagramBytes);
  }

  private connect(largeBytes: number): void {
    const socket = this.sockets.tcp();
    this.close = () => socket.abort();
    this.error = this.bind(socket) ?? socket.connect(this.asked.target, this.asked.targetPort);
    let hasBegun = false;
    let receivedBytes = 0;
    socket.onWritable = socket.onReadable = () => {
      this.error ??= socket.takeError();
      if (socket.connected && !hasBegun) hasBegun = socket.send(messageOf(1)) === 1;
      for (let bytes = socket.receive(); bytes !== undefined && this.error === undefined; bytes = socket.receive()) {
        if (bytes.length === 0) this.error = 'closed';
        receivedBytes += bytes.length;
      }
      if (this.echoes === 0 && receivedBytes > 0) socket.send(messageOf(largeBytes));
      this.echoes = receivedBytes > largeBytes ? 2 : Math.min(receivedBytes, 1);
    };
  }

  private sendDatagrams(largeBytes: number): void {
    const { target, targetPort } = this.asked;
    const socket = this.sockets.udp();
    this.close = () => socket.close();
    socket.onReadable = () => {
      this.error ??= socket.takeError();
      while (socket.receive() !== undefined) {
        if (this.echoes === 0) this.error ??= socket.sendTo(target, targetPort, messageOf(largeBytes));
        this.echoes = Math.min(this.echoes + 1, 2);
      }
    };
    this.error =
      this.bind(socket) ?? socket.connect(target, targetPort) ?? socket.sendTo(target, targetPort, messageOf(1));
  }

  private ping(largeBytes: number): void {
    const { target } = this.asked;
    const socket = (typeof target === 'number' ? this.sockets.icmp() : this.sockets.icmp6()) as IcmpSocket<Address>;
    const replyType = typeof target === 'number' ? ICMP_TYPE.echoReply : ICMPV6_TYPE.echoReply;
    this.close = () => socket.close();
    if (this.source !== undefined) socket.source = this.source;
    socket.onReadable = () => {
      for (let notice = socket.receive(); notice !== undefined; notice = socket.receive()) {
        if (notice.type !== replyType || notice.sequence !== this.echoes) continue;
        if (++this.echoes === 1) this.error ??= socket.sendEcho(target, 1, messageOf(largeBytes));
      }
    };
    this.error = socket.sendEcho(target, 0, messageOf(1));
  }

  private bind(socket: { bind(address: Address, port: number): Errno | undefined }): Errno | undefined {
    return this.source === undefined ? undefined : socket.bind(this.source, 0);
  }
}
