// Connects the checked workloads of a node with the scenario, whose end their final reads wait for.

import type { WorkloadLink } from '@netreel/process';
import type { AnyRecord, Machine, SimTime } from '@netreel/sim';
import type { FaultRules } from './fault/tables.js';

export class NodeWorkloads implements WorkloadLink {
  private readonly deferred = new Set<string>();

  constructor(
    private readonly machine: Machine,
    private readonly faults: FaultRules,
  ) {}

  /** Acts on an input; false if it is not about workloads. */
  takes(input: AnyRecord): boolean {
    const { workload } = input as unknown as { workload: string };
    if (input.type === 'FinalReadsDeferred') this.deferred.add(workload);
    else if (input.type === 'FinalReadsOrdered') this.deferred.delete(workload);
    else return false;
    return true;
  }

  faultEnds(): readonly SimTime[] {
    return [...this.faults.values()].map(({ until }) => until);
  }

  isDeferred(workload: string): boolean {
    return this.deferred.has(workload);
  }

  keepInterim(workload: string, history: string): void {
    this.machine.emit({ type: 'InterimHistoryKept', workload, history } as AnyRecord);
  }
}
