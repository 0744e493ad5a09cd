// Notices reconnect storms: during a fault, a container's connections fail as fast as it can open them.

import { type LabSpec, type Machine, type SimTime, recordOf } from '@netreel/sim';
import { type Address, formatAddress } from '@netreel/wire';
import type { HostNode } from '../host.js';
import { hostEvents } from '../records.js';
import { describeFault } from './describe.js';

interface FailedConnection {
  readonly openedAt: SimTime;
  readonly address: string;
  readonly port: number;
}

export class StormWatch {
  /** The recent ones of each network namespace, in the order in which they failed. */
  private readonly failed = new Map<string, FailedConnection[]>();
  private hasSeenOne = false;

  constructor(
    private readonly machine: Machine,
    private readonly host: () => HostNode,
    private readonly limit: NonNullable<LabSpec['stormLimit']>,
  ) {}

  readonly rebuffed = (netns: string, remote: Address, port: number, openedAt: SimTime): void => {
    const since = this.machine.now() - this.limit.withinNs;
    // A large pool of old connections that is reset at once has not reconnected yet.
    if (this.hasSeenOne || netns === 'host' || openedAt < since || this.host().tables.faults.size === 0) return;
    const failed = this.failed.get(netns) ?? [];
    this.failed.set(netns, failed);
    failed.push({ openedAt, address: formatAddress(remote), port });
    while (failed[0]!.openedAt < since) failed.shift();
    if (failed.length >= this.limit.connections) this.report(netns, failed);
  };

  private report(netns: string, failed: readonly FailedConnection[]): void {
    const { engine, faults } = this.host().tables;
    const client = [...engine.containers.values()].find((row) => row.netns === netns);
    if (client === undefined) return;
    const counts = new Map<string, number>();
    let server = { address: '', port: 0, toServer: 0 };
    for (const { address, port } of failed) {
      const toServer = (counts.get(`${address} ${port}`) ?? 0) + 1;
      counts.set(`${address} ${port}`, toServer);
      if (toServer > server.toServer) server = { address, port, toServer };
    }
    this.hasSeenOne = true;
    this.machine.emit(
      recordOf(hostEvents, {
        type: 'ReconnectStormSeen',
        container: client.name,
        connections: failed.length,
        spanNs: this.machine.now() - failed.reduce((first, { openedAt }) => Math.min(first, openedAt), Infinity),
        ...server,
        faults: [...faults.values()].map(describeFault).join('; '),
      }),
    );
  }
}
