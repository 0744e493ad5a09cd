// The connections that containers keep open as clients, from looks at their sockets.

import { HOST_NETNS } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import type { Address } from '@netreel/wire';
import { unmapped } from '../explain/header.js';
import { type End, type Ends, keyOf } from './ends.js';

/** All connections from a container to one port of a service. */
export interface Held {
  readonly client: End;
  readonly server: End;
  readonly address: Address;
  readonly port: number;
  /** When the client's container had started. */
  readonly clientStartedAt: SimTime | undefined;
  /** The last look at which one was open. */
  readonly seenAt: SimTime;
}

export class HeldConnections {
  private readonly byEnds = new Map<string, Held>();
  /** The sockets of the last look. One that lasts for two looks is held. */
  private sockets = new Map<object, Omit<Held, 'seenAt'> | undefined>();
  private lookedAt = -1;

  constructor(private readonly ends: Ends) {}

  get all(): Held[] {
    return [...this.byEnds.values()];
  }

  isOpen({ seenAt }: Held): boolean {
    return seenAt === this.lookedAt;
  }

  look(hosts: ReturnType<Ends['scene']['fold']['hosts']>, now: SimTime): void {
    const sockets: typeof this.sockets = new Map();
    for (const { node, tables } of hosts) {
      const rows = [...tables.kernel.sockets.values()].filter(({ netns }) => netns !== HOST_NETNS);
      const served = new Set(rows.flatMap(({ state, netns, port }) => (state === 'LISTEN' ? `${netns} ${port}` : [])));
      for (const row of rows) {
        if (row.state !== 'ESTABLISHED' || served.has(`${row.netns} ${row.port}`)) continue;
        const [address, port] = [unmapped(row.remoteAddress!), row.remotePort!];
        const held = this.sockets.get(row) ?? this.heldAt({ node, netns: row.netns }, address, port);
        sockets.set(row, held);
        if (held === undefined || !(this.sockets.has(row) || this.byEnds.has(endsOf(held)))) continue;
        this.byEnds.set(endsOf(held), { ...held, seenAt: now });
      }
    }
    this.sockets = sockets;
    this.lookedAt = now;
  }

  private heldAt(place: End['place'] & object, address: Address, port: number): Omit<Held, 'seenAt'> | undefined {
    const [client, server] = [this.ends.at(place), this.ends.behind(place.node, address, port)];
    if (client.container === undefined || server === client) return undefined;
    return { client, server, address, port, clientStartedAt: client.container.startedAt };
  }
}

const endsOf = ({ client, server, port }: Omit<Held, 'seenAt'>): string =>
  `${keyOf(client.place!)} ${server.service} ${port}`;
