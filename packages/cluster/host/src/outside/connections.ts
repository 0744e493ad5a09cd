// Connections between a lab and real programs, at the node where they enter or leave it.

import type { Kernel } from '@netreel/kernel';
import { type AnyRecord, assert, isRecordIn, unreachable } from '@netreel/sim';
import { HOST_NETNS } from '../drivers/bridge.js';
import type { TellOutside } from './news.js';
import { type OutsideInput, outsideInputs } from './records.js';
import { TcpConnection } from './tcp-connection.js';
import { UdpConnection } from './udp-connection.js';

/** Connections that programs of the lab begin are numbered behind this, those of real clients up to it. */
export const CLIENTS_MAX = 0x1_0000_0000;
const BACKLOG = 4096;

export class OutsideConnections {
  private readonly connections = new Map<number, TcpConnection | UdpConnection>();
  private last = CLIENTS_MAX;

  constructor(
    private readonly kernel: Kernel,
    private readonly tell: TellOutside,
  ) {}

  /** Takes an input that is about connections; false for any other. */
  takes(body: AnyRecord): boolean {
    if (!isRecordIn(outsideInputs, body)) return false;
    this.onInput(body);
    return true;
  }

  /** Programs that connect to this port here reach `userPort` of the user's machine. */
  listen(port: number, userPort: number): void {
    const listener = this.kernel.sockets(HOST_NETNS).tcpListener();
    assert((listener.bind(0, port) ?? listener.listen(BACKLOG)) === undefined, `port ${port} is taken`);
    listener.onReadable = () => {
      for (let socket = listener.accept(); socket !== undefined; socket = listener.accept()) {
        const connection = ++this.last;
        const stream = new TcpConnection(connection, socket, this.tell, () => this.connections.delete(connection));
        this.connections.set(connection, stream);
        this.tell({ kind: 'connected', connection, port: userPort });
        stream.read();
      }
    };
  }

  /** Numbers of all that have not ended. */
  open(): readonly number[] {
    return [...this.connections.keys()];
  }

  private onInput(input: OutsideInput): void {
    const { connection: id } = input;
    if (input.type === 'OutsideConnected') return this.connect(input);
    // For readers of the history alone.
    if (input.type === 'OutsideWaited') return;
    const connection = this.connections.get(id);
    if (connection === undefined) return;
    switch (input.type) {
      case 'OutsideSent':
        return connection.give(input.payload);
      case 'OutsideRead':
        return connection.allow(input.total);
      case 'OutsideClosed':
        if (input.reset) connection.abort();
        else connection.finish();
        if (connection instanceof UdpConnection) this.connections.delete(id);
        return;
      default:
        return unreachable(input);
    }
  }

  private connect({
    connection: id,
    protocol,
    address,
    port,
  }: Extract<OutsideInput, { type: 'OutsideConnected' }>): void {
    const sockets = this.kernel.sockets(HOST_NETNS);
    if (protocol === 'udp') {
      this.connections.set(id, new UdpConnection(id, sockets.udp(), this.tell, { address, port }));
      return;
    }
    const socket = sockets.tcp();
    this.connections.set(id, new TcpConnection(id, socket, this.tell, () => this.connections.delete(id)));
    if (socket.connect(address, port) === undefined) return;
    this.connections.delete(id);
    socket.close();
    this.tell({ kind: 'reset', connection: id });
  }
}
