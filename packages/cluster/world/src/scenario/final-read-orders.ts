// Orders the final reads of a scenario's checked workloads, once its steps and its counted faults are over.

import { type HistoryRecord, type LabSpec, MINUTE, NEVER, type SimTime, Underlay } from '@netreel/sim';
import type { Order } from '../operator.js';
import type { CommandStep, FaultStep } from './spec.js';

/** The final reads wait this long for a fault that ends after so many messages. */
const COUNTED_MAX_NS = 5 * MINUTE;

export interface RunningWorkload {
  readonly step: CommandStep;
  readonly node: number;
  readonly startedAt: SimTime;
  /** Its history before the last step. */
  interim?: string;
  /** When its final reads were ordered. */
  orderedAt?: SimTime;
}

export class FinalReadOrders {
  readonly workloads = new Set<RunningWorkload>();
  /** By a rule's id: when it had struck as often as its count says. */
  readonly spentAt: Record<string, SimTime> = {};
  /** The rules with a count that are in force, and those of their named senders that still count. */
  private readonly counted = new Map<string, { readonly senders: Set<number>; readonly isTimed: boolean }>();
  private busyUntil: SimTime = 0;
  private parent: { readonly orders: FinalReadOrders; readonly at: SimTime } | undefined;
  /** From then on a fork gives the orders. */
  private forkedAt: SimTime = NEVER;

  /** `stepsEndAt` says when the last step is over, and NEVER until that is known. */
  constructor(
    private readonly lab: LabSpec,
    private readonly stepsEndAt: () => SimTime,
  ) {}

  /** Those of this scenario, and of the runs that it was forked off. */
  get all(): RunningWorkload[] {
    return [...(this.parent?.orders.all ?? []), ...this.workloads];
  }

  /** For the steps that a fork adds at `at`: the final reads of `orders` wait for them too. */
  continues(orders: FinalReadOrders, at: SimTime): void {
    this.parent = { orders, at };
    orders.forkedAt = at;
  }

  /** The order that goes before the start of a checked workload. */
  defer(workload: RunningWorkload): Order {
    this.workloads.add(workload);
    return orderOf('FinalReadsDeferred', workload, workload.startedAt);
  }

  /** No order is given before this time. */
  holdUntil(at: SimTime): void {
    this.busyUntil = Math.max(this.busyUntil, at);
  }

  faultBegan({ rules, forNs }: FaultStep): void {
    for (const { id, from } of rules.filter(({ count }) => count > 0)) {
      const senders = this.lab.nodes.flatMap(({ name }, node) => (from.includes(name) ? node : []));
      this.counted.set(id, { senders: new Set(senders), isTimed: forNs !== undefined });
    }
  }

  observe(node: number, { body, at }: HistoryRecord): void {
    const { id, workload, history } = body as unknown as { id: string; workload: string; history: string };
    if (body.type === 'InterimHistoryKept') {
      for (const each of this.workloads) if (each.step.workload!.name === workload) each.interim = history;
    }
    const senders = body.type === 'FaultRemoved' ? this.counted.get(id)?.senders : undefined;
    // Each sender has a count of its own. Where the rule names none, some may never send such a message.
    senders?.delete(node);
    if (senders?.size !== 0) return;
    this.counted.delete(id);
    this.spentAt[id] = at;
    this.holdUntil(at + Underlay.of(this.lab).lookaheadNs);
  }

  /** NEVER while no workload waits, or the time is not known. */
  nextAt(): SimTime {
    if (this.workloads.size === 0 && this.parent === undefined) return NEVER;
    const at = this.all.some(({ orderedAt }) => orderedAt === undefined) ? this.dueAt() : NEVER;
    return at < this.forkedAt ? at : NEVER;
  }

  take(until: SimTime): Order[] {
    const at = this.nextAt();
    const waiting = at < until ? this.all.filter(({ orderedAt }) => orderedAt === undefined) : [];
    for (const each of waiting) each.orderedAt = at;
    return waiting.map((each) => orderOf('FinalReadsOrdered', each, at));
  }

  private dueAt(): SimTime {
    const { parent } = this;
    const hasCounted = [...this.counted.values()].some(({ isTimed }) => !isTimed);
    return Math.max(
      Math.min(NEVER, this.stepsEndAt() + (hasCounted ? COUNTED_MAX_NS : 0)),
      this.busyUntil,
      parent === undefined ? 0 : Math.max(parent.at, parent.orders.dueAt()),
      ...this.all.map(({ startedAt, step }) => startedAt + step.workload!.lastsNs),
    );
  }
}

function orderOf(type: string, { node, step }: RunningWorkload, at: SimTime): Order {
  const body = { type, workload: step.workload!.name };
  return { node, at, body };
}
