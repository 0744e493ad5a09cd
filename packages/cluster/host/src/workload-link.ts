// Connects the checked workloads of a node with the scenario, whose end their final reads wait for.

import type { WorkloadLink } from '@netreel/process';
import type { AnyRecord, Machine, SimTime } from '@netreel/sim';
import type { FaultRules } from './fault/tables.js';

export class NodeWorkloads implements WorkloadLink {
  private readonly due = new Set<string>();

  constructor(
    private readonly machine: Machine,
    private readonly faults: FaultRules,
  ) {}

  /** Acts on an input; false if it is not about workloads. */
  takes(input: AnyRecord): boolean {
    if (input.type !== 'FinalReadsOrdered') return false;
    this.due.add((input as unknown as { workload: string }).workload);
    return true;
  }

  faultEnds(): readonly SimTime[] {
    return [...this.faults.values()].map(({ until }) => until);
  }

  takeOrder(workload: string): boolean {
    return this.due.delete(workload);
  }

  keepInterim(workload: string, history: string): void {
    this.machine.emit({ type: 'InterimHistoryKept', workload, history } as AnyRecord);
  }
}
