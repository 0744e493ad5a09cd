// Connections from programs of the lab to this machine's loopback. Only ports named with `--open` can be reached.

import { type Socket, connect } from 'node:net';
import type { OutsideNews } from '@netreel/host';
import { outsideInputs } from '@netreel/host/records';
import { type AnyRecord, recordOf } from '@netreel/sim';
import type { RealConnections } from './connections.js';

/** A server that listens for `localhost` may have either address. */
const LOOPBACK = ['127.0.0.1', '::1'] as const;

type Connected = Extract<OutsideNews, { kind: 'connected' }>;

export class UserPorts {
  /** Messages for connections that the real server has not accepted yet. */
  private readonly early = new Map<number, OutsideNews[]>();

  constructor(
    private readonly ports: ReadonlySet<number>,
    private readonly connections: RealConnections,
    private readonly order: (node: number, body: AnyRecord) => void,
  ) {}

  async connected(node: number, { connection, port }: Connected): Promise<void> {
    if (this.early.has(connection)) return;
    const early: OutsideNews[] = [];
    this.early.set(connection, early);
    const socket = this.ports.has(port) ? await connectLoopback(port) : undefined;
    this.early.delete(connection);
    if (socket === undefined) {
      this.order(node, recordOf(outsideInputs, { type: 'OutsideClosed', connection, reset: true }));
      return;
    }
    const stream = this.connections.adopt(connection, node, socket);
    for (const news of early) stream.hear(news);
  }

  /** Buffers a message for a connection that is still being opened. Returns false for any other connection. */
  keeps(news: Extract<OutsideNews, { readonly connection: number }>): boolean {
    const early = this.early.get(news.connection);
    early?.push(news);
    return early !== undefined;
  }
}

async function connectLoopback(port: number): Promise<Socket | undefined> {
  for (const host of LOOPBACK) {
    const socket = await new Promise<Socket | undefined>((resolve) => {
      const attempt = connect({ port, host, allowHalfOpen: true });
      attempt.once('connect', () => {
        attempt.removeAllListeners('error');
        // Reading starts once a `RealStream` listens.
        attempt.pause();
        resolve(attempt);
      });
      attempt.once('error', () => resolve(undefined));
    });
    if (socket !== undefined) return socket;
  }
  return undefined;
}
