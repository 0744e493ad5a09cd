// Connections that programs of the lab begin to ports of this machine's loopback. Only those are reached that the user
// named.

import { type Socket, connect } from 'node:net';
import type { OutsideNews } from '@netreel/host';
import type { AnyRecord } from '@netreel/sim';
import type { RealConnections } from './connections.js';

/** A server that listens for `localhost` may have either address. */
const LOOPBACK = ['127.0.0.1', '::1'] as const;

type Connected = Extract<OutsideNews, { kind: 'connected' }>;

export class UserPorts {
  /** What came for servers that have not answered yet. */
  private readonly early = new Map<number, OutsideNews[]>();

  constructor(private readonly ports: ReadonlySet<number>, private readonly connections: RealConnections,
    private readonly order: (node: number, body: AnyRecord) => void) {}

  async connected(node: number, { connection, port }: Connected): Promise<void> {
    if (this.early.has(connection)) return;
    const early: OutsideNews[] = [];
    this.early.set(connection, early);
    const socket = this.ports.has(port) ? await reach(port) : undefined;
    this.early.delete(connection);
    if (socket === undefined) {
      this.order(node, { type: 'OutsideClosed', connection, reset: true } as AnyRecord);
      return;
    }
    const stream = this.connections.adopt(connection, node, socket);
    for (const news of early) stream.hear(news);
  }

  /** Keeps news of a connection whose server has not answered yet; false when it has. */
  keeps(news: Extract<OutsideNews, { readonly connection: number }>): boolean {
    const early = this.early.get(news.connection);
    early?.push(news);
    return early !== undefined;
  }
}

async function reach(port: number): Promise<Socket | undefined> {
  for (const host of LOOPBACK) {
    const socket = await new Promise<Socket | undefined>((resolve) => {
      const attempt = connect({ port, host, allowHalfOpen: true });
      attempt.once('connect', () => {
        attempt.removeAllListeners('error');
        // Read once somebody listens.
        attempt.pause();
        resolve(attempt);
      });
      attempt.once('error', () => resolve(undefined));
    });
    if (socket !== undefined) return socket;
  }
  return undefined;
}
