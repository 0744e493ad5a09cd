// A published UDP port of the lab on this machine's loopback. Each client is a connection of its own in the lab, for as
// long as it says something.

import { type Socket, createSocket } from 'node:dgram';
import type { OutsideNews } from '@netreel/host';
import { wallClock } from '@netreel/runtime';
import type { Bindable } from './loopback.js';

/** As Docker's proxy has it. */
const SILENT_MS_MAX = 90_000;

interface Client {
  readonly connection: number;
  heardMs: number;
}

/** What a client's datagrams become in the lab. */
export interface Datagrams {
  /** Connects a new client; undefined when there are too many. */
  connect(hear: (news: OutsideNews) => void): number | undefined;
  send(connection: number, payload: Uint8Array): void;
  close(connection: number): void;
}

export class UdpForward implements Bindable {
  private readonly clients = new Map<string, Client>();
  private socket: Socket | undefined;
  private readonly timer: NodeJS.Timeout;

  constructor(private readonly datagrams: Datagrams) {
    this.timer = setInterval(() => this.forget(wallClock.nowMs() - SILENT_MS_MAX), SILENT_MS_MAX / 3).unref();
  }

  bind(port: number, address: string): Promise<number> {
    const socket = this.socket = createSocket(address.includes(':') ? { type: 'udp6', ipv6Only: true }
      : { type: 'udp4' });
    return new Promise((resolve, reject) => {
      socket.once('error', reject);
      socket.bind(port, address, () => {
        socket.off('error', reject);
        socket.on('error', () => undefined);
        socket.on('message', (payload, { address: from, port: fromPort }) => this.take(payload, from, fromPort));
        resolve(socket.address().port);
      });
    });
  }

  close(): void {
    clearInterval(this.timer);
    this.forget(Infinity);
    this.socket?.close();
    this.socket = undefined;
  }

  private take(payload: Buffer, address: string, port: number): void {
    const key = `${address}:${port}`;
    const client = this.clients.get(key) ?? this.meet(key, address, port);
    if (client === undefined) return;
    client.heardMs = wallClock.nowMs();
    this.datagrams.send(client.connection, payload);
  }

  private meet(key: string, address: string, port: number): Client | undefined {
    const connection = this.datagrams.connect((news) => {
      if (news.kind === 'data') this.socket?.send(news.payload, port, address);
    });
    if (connection === undefined) return undefined;
    const client = { connection, heardMs: 0 };
    this.clients.set(key, client);
    return client;
  }

  private forget(beforeMs: number): void {
    for (const [key, { connection, heardMs }] of this.clients) {
      if (heardMs >= beforeMs) continue;
      this.clients.delete(key);
      this.datagrams.close(connection);
    }
  }
}
