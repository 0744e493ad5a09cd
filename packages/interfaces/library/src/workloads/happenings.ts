// Collects the circumstances of a lab's workloads. It reads the history, which also has the faults that a search adds.

import { type ClientHistory, type Span, type TypedCommand, disturbs, workEndOf } from '@netreel/checkers';
import { engineEvents } from '@netreel/engine/events';
import { hasTrait, hostEvents, hostInputs, ruleOf } from '@netreel/host';
import { type Commit, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { CountedRules, STEP_CALLS_FROM } from '@netreel/world';

export class Happenings {
  readonly commands: TypedCommand[] = [];
  /** When containers started for a second time. */
  readonly crashes: SimTime[] = [];
  /** By a workload's link: takes the parts of its history. */
  readonly receivers = new Map<string, (part: string) => void>();
  private readonly started = new Set<string>();
  private readonly faults: (Span & { readonly id: string; readonly isLoad: boolean; until: SimTime })[] = [];
  private readonly counted: CountedRules;

  constructor({ nodes }: LabSpec) {
    this.counted = new CountedRules(nodes);
  }

  see({ records }: Commit, node: number): void {
    for (const { at, body } of records) {
      if (isRecord(hostEvents, body, 'InterimHistoryKept')) this.receivers.get(body.workload)?.(body.history);
      // Every node records every fault.
      else if (isRecord(hostEvents, body, 'FaultAdded') && node === 0) {
        const rule = ruleOf(body.rule);
        const isBrief = rule.until === NEVER && hasTrait(rule, 'isMomentary');
        this.faults.push({
          id: rule.id,
          isLoad: 'workload' in rule.effect,
          from: at,
          until: isBrief ? at : rule.until,
        });
        if (rule.count > 0) this.counted.add(rule);
      } else if (isRecord(hostEvents, body, 'FaultRemoved')) {
        const isOver = this.counted.has(body.id) ? this.counted.removeOn(node, body.id) : node === 0;
        if (!isOver) continue;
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

  /** When the faults were in force for the clients of this history. Added load ends with their work. */
  faultSpansOf(history: ClientHistory): Span[] {
    const workEndsAt = workEndOf(history);
    return this.faults.map(({ isLoad, from, until }) => ({
      from,
      until: isLoad ? Math.min(until, workEndsAt) : until,
    }));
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
