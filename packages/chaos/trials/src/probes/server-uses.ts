// Which containers have connected to which. Addresses change on the way, so the two ends are matched by their ports.

import { type AnyRecord, type HistoryRecord, SECOND, type SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import { referenceOf } from './inventory.js';

/** Both by their names in a fault. */
export interface ServerUse {
  readonly client: string;
  readonly server: string;
}

interface Socket {
  readonly netns: string;
  readonly port: number;
  readonly remotePort?: number;
  readonly state?: string;
}

interface End extends Pick<Socket, 'port' | 'remotePort'> {
  readonly container: string;
  readonly at: SimTime;
  /** The ports at which its host publishes this end's port. */
  readonly published: readonly number[];
}

/** The two ends of a connection are established within this time. */
const HANDSHAKE_NS = SECOND;
const ENDS_MAX = 20_000;

export const isConnecting = (event: AnyRecord): event is AnyRecord & Socket =>
  (event.type === 'TcpStateChanged' || event.type === 'Tcp6StateChanged')
  && 'state' in event
  && event.state === 'ESTABLISHED';

export class ServerUses {
  private readonly opened: End[] = [];
  private readonly accepted: End[] = [];

  /** The connections that are open now count too. */
  constructor(
    private readonly fold: LabFold,
    now: SimTime,
  ) {
    for (const { node, tables } of fold.hosts()) {
      for (const socket of tables.kernel.sockets.values())
        if (socket.state === 'ESTABLISHED') this.add(node, socket, now);
    }
  }

  see(node: number, { body, at }: HistoryRecord): void {
    if (isConnecting(body)) this.add(node, body, at);
  }

  all(): ServerUse[] {
    const byClientPort = Map.groupBy(this.accepted, ({ remotePort }) => remotePort);
    const uses = new Map<string, ServerUse>();
    for (const client of this.opened) {
      const isThen = ({ at }: End): boolean => Math.abs(at - client.at) <= HANDSHAKE_NS;
      // Docker's proxy of a published port opens a connection of its own.
      const server =
        byClientPort.get(client.port)?.find(isThen)
        ?? this.accepted.find((each) => each.published.includes(client.remotePort!) && isThen(each));
      if (server)
        uses.set(`${client.container} ${server.container}`, { client: client.container, server: server.container });
    }
    return [...uses.values()];
  }

  private add(node: number, { netns, port, remotePort = 0 }: Socket, at: SimTime): void {
    const tables = this.fold.host(this.fold.lab.nodes[node]!.name);
    const row = tables?.engine.containers.values().find((each) => each.netns === netns && !each.sharesNetns);
    if (row === undefined || this.opened.length + this.accepted.length >= ENDS_MAX) return;
    const listens = tables!.kernel.sockets
      .values()
      .some((each) => each.state === 'LISTEN' && each.netns === netns && each.port === port);
    const published = row.endpoints
      .flatMap((each) => each.published)
      .flatMap((each) => (each.port === port ? each.hostPort : []));
    (listens ? this.accepted : this.opened).push({ container: referenceOf(row), at, port, remotePort, published });
  }
}
