// When gossip declares a host dead, the other hosts stop sending to its containers, so the fault that has cut it off
// meets no packet. The work has met that fault if it asks for a name or a service which has lost an endpoint that way.

import type { KernelEvent } from '@netreel/kernel';
import { type RecordValue, serviceRecordOf } from '@netreel/networkdb';
import { type Machine, type SimTime, recordOf } from '@netreel/sim';
import { INGRESS_NETNS } from '../drivers/balancer.js';
import { meshPorts } from '../drivers/mesh-port.js';
import { hostEvents } from '../records.js';

interface HostFailure {
  readonly node: number;
  readonly failedAt: SimTime;
  /** Those of its endpoints and their services, in lower case. */
  readonly names: ReadonlySet<string>;
  readonly virtualAddresses: ReadonlySet<number>;
  readonly publishedPorts: ReadonlySet<number>;
}

/** Records, for each failure of another host, the first time that this host misses one of its endpoints. */
export class LostEndpoints {
  /** By node: its latest failure, until it has been recorded. */
  private readonly failures = new Map<number, HostFailure>();

  constructor(private readonly machine: Machine) {}

  hostFailed(node: number, endpoints: readonly RecordValue[]): void {
    if (endpoints.length === 0) return;
    const names = endpoints.flatMap((endpoint) => [...endpoint.names, ...endpoint.vipNames]);
    const ports = endpoints.flatMap((endpoint) => meshPorts(serviceRecordOf(endpoint).ports));
    this.failures.set(node, {
      node,
      failedAt: this.machine.now(),
      names: new Set(names.map((name) => name.toLowerCase())),
      virtualAddresses: new Set(endpoints.map(({ vip }) => vip)),
      publishedPorts: new Set(ports.map(({ published }) => published)),
    });
  }

  /** A container asks its engine for a name, which a network's name may follow. */
  lookedUp(asked: string): void {
    if (this.failures.size === 0) return;
    const labels = asked.toLowerCase().split('.');
    this.recordMisses(({ names }) => labels.some((_, last) => names.has(labels.slice(0, last + 1).join('.'))));
  }

  kernelChanged(event: KernelEvent): void {
    if (this.failures.size === 0 || event.type !== 'ConnectionBalanced') return;
    this.recordMisses(({ virtualAddresses, publishedPorts }) =>
      event.netns === INGRESS_NETNS ? publishedPorts.has(event.virtualPort) : virtualAddresses.has(event.virtual),
    );
  }

  private recordMisses(isMissed: (failure: HostFailure) => boolean): void {
    for (const { node, failedAt } of this.failures.values().filter(isMissed)) {
      this.failures.delete(node);
      this.machine.emit(recordOf(hostEvents, { type: 'EndpointMissed', node, failedAt }));
    }
  }
}
