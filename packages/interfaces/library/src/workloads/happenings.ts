// Collects the circumstances of a lab's workloads. It reads the history, which also has the faults that a search adds.

import { type Span, type TypedCommand, disturbs } from '@netreel/checkers';
import { engineEvents } from '@netreel/engine/events';
import { hasTrait, hostEvents, hostInputs, ruleOf } from '@netreel/host';
import { type Commit, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { STEP_CALLS_FROM } from '@netreel/world';

export class Happenings {
  readonly faults: (Span & { readonly id: string; until: SimTime })[] = [];
  readonly commands: TypedCommand[] = [];
  /** When containers started for a second time. */
  readonly crashes: SimTime[] = [];
  /** By a workload's link: takes the parts of its history. */
  readonly receivers = new Map<string, (part: string) => void>();
  private readonly started = new Set<string>();

  see({ records }: Commit, node: number): void {
    for (const { at, body } of records) {
      if (isRecord(hostEvents, body, 'InterimHistoryKept')) this.receivers.get(body.workload)?.(body.history);
      // Every node records every fault.
      else if (isRecord(hostEvents, body, 'FaultAdded') && node === 0) {
        const rule = ruleOf(body.rule);
        const isBrief = rule.until === NEVER && hasTrait(rule, 'isMomentary');
        this.faults.push({ id: rule.id, from: at, until: isBrief ? at : rule.until });
      } else if (isRecord(hostEvents, body, 'FaultRemoved') && node === 0) {
        for (const fault of this.faults) if (fault.id === body.id) fault.until = Math.min(fault.until, at);
      } else if (isRecord(engineEvents, body, 'ContainerStarted')) {
        const { id } = body;
        if (this.started.has(id)) this.crashes.push(at);
        this.started.add(id);
      } else if (isRecord(hostInputs, body, 'ApiCalled')) {
        const { call, line } = body;
        if (call < STEP_CALLS_FROM) continue;
        this.commands.push({ line, label: 'a command of the search', isInjected: true, from: at, until: at });
      }
    }
  }

  /** Whether a fault, or something that acts like one, was in force at some time since then. */
  isDisturbedSince(at: SimTime): boolean {
    return (
      this.faults.some(({ until }) => until >= at)
      || this.crashes.some((crash) => crash >= at)
      || this.commands.some(({ until, line }) => until >= at && disturbs(line))
    );
  }
}
