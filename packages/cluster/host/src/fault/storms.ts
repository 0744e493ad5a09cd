// Notices reconnect storms: a container's connections, or its lookups of one name, fail as fast as it can make them.

import { type LabSpec, type Machine, type SimTime, recordOf } from '@netreel/sim';
import { type Address, formatAddress } from '@netreel/wire';
import type { HostNode } from '../host.js';
import { type HostEvent, hostEvents } from '../records.js';
import { describeFault } from './describe.js';

export type Storm = Omit<Extract<HostEvent, { type: 'ReconnectStormSeen' }>, 'type' | 'faults'>;

export interface StormObserver {
  readonly limit: NonNullable<LabSpec['stormLimit']>;
  /** While it is false, nothing is counted. */
  isWatching(): boolean;
  seen(storm: Storm): void;
}

interface FailedConnection {
  readonly openedAt: SimTime;
  readonly address: string;
  readonly port: number;
}

/** The recent failures of one network namespace, in their order. */
interface Failures {
  readonly connections: FailedConnection[];
  /** By name, the least recently failed first. Each name counts alone, so that search domains multiply nothing. */
  readonly lookups: Map<string, SimTime[]>;
}

const NAMES_MAX = 64;

export class StormWatch {
  private readonly failures = new Map<string, Failures>();

  constructor(
    private readonly machine: Machine,
    private readonly host: () => HostNode,
    private readonly observer: StormObserver,
  ) {}

  private get since(): SimTime {
    return this.machine.now() - this.observer.limit.withinNs;
  }

  readonly rebuffed = (netns: string, remote: Address, port: number, openedAt: SimTime): void => {
    // A large pool of old connections that is reset at once has not reconnected yet.
    if (netns === 'host' || openedAt < this.since || !this.observer.isWatching()) return;
    this.failuresOf(netns).connections.push({ openedAt, address: formatAddress(remote), port });
    this.judge(netns, '');
  };

  /** Many names have no address of IPv6, so only a lookup of the type A can fail. */
  readonly answered = (netns: string, name: string, type: string, hasRecords: boolean): void => {
    if (hasRecords) return this.forgive(netns, name);
    if (type !== 'A' || !this.observer.isWatching()) return;
    const { lookups } = this.failuresOf(netns);
    const times = lookups.get(name) ?? [];
    times.push(this.machine.now());
    lookups.delete(name);
    lookups.set(name, times);
    if (lookups.size > NAMES_MAX) lookups.delete(lookups.keys().next().value!);
    this.judge(netns, name);
  };

  /** A resolver that finds a name has not failed, whichever search domains it has tried before. */
  private forgive(netns: string, found: string): void {
    const lookups = this.failures.get(netns)?.lookups;
    for (const name of lookups?.keys() ?? []) if (firstLabelOf(name) === firstLabelOf(found)) lookups!.delete(name);
  }

  private failuresOf(netns: string): Failures {
    if (!this.failures.has(netns)) this.failures.set(netns, { connections: [], lookups: new Map() });
    return this.failures.get(netns)!;
  }

  private judge(netns: string, name: string): void {
    const { since } = this;
    const { connections, lookups } = this.failuresOf(netns);
    const times = lookups.get(name) ?? [];
    while ((connections[0]?.openedAt ?? since) < since) connections.shift();
    while ((times[0] ?? since) < since) times.shift();
    if (connections.length + times.length < this.observer.limit.connections) return;
    this.failures.delete(netns);
    const client = this.host()
      .tables.engine.containers.values()
      .find((row) => row.netns === netns);
    if (client === undefined) return;
    const firstAt = connections.reduce((first, { openedAt }) => Math.min(first, openedAt), times[0] ?? Infinity);
    this.observer.seen({
      container: client.name,
      connections: connections.length,
      spanNs: this.machine.now() - firstAt,
      ...mostAskedServerOf(connections),
      lookups: times.length,
      name,
    });
  }
}

/** Records a host's first storm during a fault, in a lab that has a limit for them. */
export function stormRecorder(machine: Machine, host: () => HostNode): StormObserver {
  let hasSeenOne = false;
  return {
    limit: machine.lab.stormLimit!,
    isWatching: () => !hasSeenOne && host().tables.faults.size > 0,
    seen(storm) {
      hasSeenOne = true;
      const faults = [...host().tables.faults.values()].map(describeFault).join('; ');
      machine.emit(recordOf(hostEvents, { type: 'ReconnectStormSeen', ...storm, faults }));
    },
  };
}

const firstLabelOf = (name: string): string => name.split('.', 1)[0]!;

function mostAskedServerOf(connections: readonly FailedConnection[]): Pick<Storm, 'address' | 'port' | 'toServer'> {
  const counts = new Map<string, number>();
  let server = { address: '', port: 0, toServer: 0 };
  for (const { address, port } of connections) {
    const toServer = (counts.get(`${address} ${port}`) ?? 0) + 1;
    counts.set(`${address} ${port}`, toServer);
    if (toServer > server.toServer) server = { address, port, toServer };
  }
  return server;
}
