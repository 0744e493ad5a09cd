// The open connections between real programs and the lab, each with the node at which it enters.

import type { Socket } from 'node:net';
import type { OutsideNews } from '@netreel/host';
import { outsideInputs } from '@netreel/host/records';
import { type AnyRecord, type RecordOf, recordOf } from '@netreel/sim';
import { RealStream } from './real-stream.js';

/** The node at which a connection enters the lab, and its destination. */
export interface Target {
  readonly node: number;
  readonly address: number;
  readonly port: number;
}

/** Further clients are reset while this many connections are open. */
export const CONNECTIONS_MAX = 4_096;

interface Connected {
  readonly node: number;
  readonly hear: (news: OutsideNews) => void;
  readonly reset: () => void;
}

export class RealConnections {
  private readonly connected = new Map<number, Connected>();
  /** The number of the last connection. */
  last = 0;

  constructor(
    private readonly order: (node: number, body: AnyRecord) => void,
    private readonly onOverload: () => void,
    private readonly onEnded: (connection: number) => void = () => undefined,
  ) {}

  get count(): number {
    return this.connected.size;
  }

  /** Accepts a TCP client of a published port. */
  accept(socket: Socket, target: Target): void {
    const connection = this.begin('tcp', target);
    if (connection === undefined) socket.resetAndDestroy();
    else this.adopt(connection, target.node, socket);
  }

  /** Registers the socket of a connection that the lab knows already. */
  adopt(connection: number, node: number, socket: Socket): RealStream {
    const stream = new RealStream(
      connection,
      socket,
      (body) => this.order(node, body),
      () => this.forget(connection),
    );
    this.connected.set(connection, { node, hear: (news) => stream.hear(news), reset: () => stream.reset() });
    socket.resume();
    return stream;
  }

  /** Opens a connection without a socket of its own here. Returns undefined if there are too many. */
  connect(protocol: string, target: Target, hear: (news: OutsideNews) => void): number | undefined {
    const connection = this.begin(protocol, target);
    if (connection !== undefined) this.connected.set(connection, { node: target.node, hear, reset: () => undefined });
    return connection;
  }

  send(connection: number, payload: Uint8Array): void {
    this.give({ type: 'OutsideSent', connection, payload });
  }

  close(connection: number, reset = false): void {
    this.give({ type: 'OutsideClosed', connection, reset });
    this.forget(connection);
  }

  /** Submits an input of a connection, unless that has ended. */
  give(input: RecordOf<typeof outsideInputs>): void {
    const connected = this.connected.get(input.connection);
    if (connected !== undefined) this.order(connected.node, input);
  }

  forget(connection: number): void {
    if (this.connected.delete(connection)) this.onEnded(connection);
  }

  hear(news: Extract<OutsideNews, { readonly connection: number }>): void {
    this.connected.get(news.connection)?.hear(news);
  }

  resetAll(): void {
    for (const { reset } of [...this.connected.values()]) reset();
    this.connected.clear();
  }

  private begin(protocol: string, { node, address, port }: Target): number | undefined {
    if (this.connected.size >= CONNECTIONS_MAX) {
      this.onOverload();
      return undefined;
    }
    const connection = ++this.last;
    this.order(node, recordOf(outsideInputs, { type: 'OutsideConnected', connection, protocol, address, port }));
    return connection;
  }
}
