// The interfaces of one namespace as folded tables have them, for `ip`, `ifconfig`, `bridge` and the like.

import { HOST_NETNS } from '@netreel/host';
import {
  SnmpCounters, type DeviceCounters, type FilterRow, type Gauges, type KernelTables, type LinkRow,
  type NeighbourRow, type NetnsRow, type SocketRow,
} from '@netreel/kernel';
import type { NetView, NetnsDirectory } from '@netreel/process';
import { type Ipv6, compareIpv6 } from '@netreel/wire';

const NO_COUNTERS: DeviceCounters = { rxPackets: 0, rxBytes: 0, rxDropped: 0, txPackets: 0, txBytes: 0, txDropped: 0 };

export interface Looks {
  /** Somebody asked how many packets passed, which no table holds. */
  counted(): void;
  /** Somebody tried to change something. */
  changes(what: string): void;
}

export class PastInterfaces implements NetView {
  readonly filter: (() => FilterRow | undefined) | undefined;
  readonly balancer: NetView['balancer'];

  constructor(private readonly tables: KernelTables, readonly netns: string, privileged: boolean,
    private readonly looks: Looks, readonly others?: NetnsDirectory) {
    this.balancer = privileged ? () => tables.balancers.get(netns) : undefined;
    this.filter = privileged ? () => tables.filters.get(netns) : undefined;
  }

  /** No table holds what they show. */
  get gauges(): Gauges {
    const uncounted = <T>(value: T) => (): T => {
      this.looks.counted();
      return value;
    };
    return { qdisc: uncounted(undefined), rule: uncounted(undefined), learntMtu: () => undefined,
      restOfFlow: uncounted(0), restOfConnection: uncounted(0), wireguard: uncounted(undefined),
      tcp: uncounted(undefined), flows: uncounted(undefined), messages: uncounted(undefined),
      qdiscDetails: uncounted(undefined) };
  }

  get linkLocal(): boolean {
    return this.netns === HOST_NETNS;
  }

  links(): readonly LinkRow[] {
    const { tables } = this;
    return (tables.netns.get(this.netns)?.links ?? []).map((index) => tables.links.get(index)!);
  }

  link(index: number): LinkRow | undefined {
    return this.tables.links.get(index);
  }

  counters(): Readonly<DeviceCounters> {
    this.looks.counted();
    return NO_COUNTERS;
  }

  namespace(): NetnsRow {
    return this.tables.netns.get(this.netns)!;
  }

  snmp(): SnmpCounters {
    this.looks.counted();
    return new SnmpCounters();
  }

  neighbours(link: LinkRow): readonly NeighbourRow[] {
    return [...link.neighbours.values()].sort((a, b) => a.address - b.address);
  }

  neighbours6(link: LinkRow): readonly NeighbourRow<Ipv6>[] {
    return [...link.neighbours6.values()].sort((a, b) => compareIpv6(a.address, b.address));
  }

  sockets(): readonly SocketRow[] {
    return [...this.tables.sockets.values()].filter((socket) => socket.netns === this.netns);
  }

  /** Nothing of the past can be changed. */
  get control(): undefined {
    this.looks.changes('change the network');
    return undefined;
  }

  setSysctl(key: string): string {
    this.looks.changes(`set ${key}`);
    return 'Read-only file system';
  }
}
