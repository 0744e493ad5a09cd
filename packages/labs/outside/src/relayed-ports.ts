// The conductor's side of `agent-ports.ts`: the clients of one agent's published ports, as connections of the lab.

import type { outsideInputs } from '@netreel/host/records';
import type { RecordOf } from '@netreel/sim';
import type { ConnectionNews, PortReport } from './agent-ports.js';
import type { RealConnections } from './connections.js';
import type { ForwardedPort } from './port-forwards.js';

type Input = RecordOf<typeof outsideInputs>;

/** An agent can submit no other inputs. */
const STREAM_INPUTS: readonly Input['type'][] = ['OutsideSent', 'OutsideRead', 'OutsideClosed'];

export class RelayedPorts {
  ports: readonly ForwardedPort[] = [];
  /** The lab's number of each connection, by the agent's number. */
  private readonly numbers = new Map<number, number>();

  constructor(
    private readonly connections: RealConnections,
    private readonly tell: (news: ConnectionNews) => void,
  ) {}

  hear(report: PortReport): void {
    if (report.kind === 'ports') this.ports = report.ports;
    else if (report.kind === 'ended') this.forget(report.connection);
    else {
      const fields = Object.entries(report).filter(([key]) => key !== 'kind' && key !== 'node');
      this.submit(report.node, Object.fromEntries(fields) as unknown as Input);
    }
  }

  /** The agent's process has ended, and its sockets with it. */
  restart(): void {
    for (const connection of this.numbers.values()) this.connections.close(connection, true);
    this.numbers.clear();
    this.ports = [];
  }

  private submit(node: number, input: Input): void {
    const { type, connection } = input;
    const known = this.numbers.get(connection);
    if (known !== undefined && STREAM_INPUTS.includes(type))
      return this.connections.give({ ...input, connection: known });
    if (known !== undefined || type !== 'OutsideConnected') return;
    const { protocol, address, port } = input;
    const number = this.connections.connect(protocol, { node, address, port }, (news) =>
      this.tell({ ...(news as ConnectionNews), connection }),
    );
    if (number === undefined) this.tell({ kind: 'reset', connection });
    else this.numbers.set(connection, number);
  }

  private forget(connection: number): void {
    const known = this.numbers.get(connection);
    this.numbers.delete(connection);
    if (known !== undefined) this.connections.forget(known);
  }
}
