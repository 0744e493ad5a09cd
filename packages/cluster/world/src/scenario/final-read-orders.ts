// Orders the final reads of a scenario's checked workloads, once its steps and its counted faults are over.
// Reads around the commands before that show whether a command or a fault has changed the data.

import { disturbs } from '@netreel/checkers';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, MINUTE, NEVER, type SimTime, Underlay, isRecord, recordOf } from '@netreel/sim';
import { CountedRules } from '../counted-rules.js';
import { type Order, isCrash } from '../operator.js';
import type { CommandStep, FaultStep, Scenario, Step, StepResult } from './spec.js';

/** The final reads wait this long for a fault that ends after so many messages. */
const COUNTED_MAX_NS = 5 * MINUTE;

export interface RunningWorkload {
  readonly step: CommandStep;
  readonly node: number;
  readonly startedAt: SimTime;
  /** The parts of its history that it has handed over, and when the first one came. */
  parts?: string[];
  readAt?: SimTime;
  calibratedAt?: SimTime;
  /** When its final reads were ordered. */
  orderedAt?: SimTime;
}

interface Gap {
  readonly at: SimTime;
  readonly next: number;
}

export class FinalReadOrders {
  readonly workloads = new Set<RunningWorkload>();
  /** By a rule's id: when it had struck as often as its count says. */
  readonly spentAt: Record<string, SimTime> = {};
  /** The rules with a count that are in force, and those of their named senders that still count. */
  private readonly counted = new Map<string, { readonly senders: Set<number>; readonly isTimed: boolean }>();
  private readonly unspent: CountedRules;
  /** When containers ended that their restart policies started again. */
  readonly crashes: SimTime[] = [];
  /** The coming moments between steps, each with the index of the step that follows it. */
  private gaps: Gap[] = [];
  private readonly calibrating: RunningWorkload[] = [];
  private busyUntil: SimTime = 0;
  private parent: { readonly orders: FinalReadOrders; readonly at: SimTime } | undefined;
  /** From then on a fork gives the orders. */
  private forkedAt: SimTime = NEVER;

  /** `stepsEndAt` says when the last step is over, and NEVER until that is known. */
  constructor(
    private readonly scenario: Scenario,
    private readonly stepsEndAt: () => SimTime,
  ) {
    this.unspent = new CountedRules(scenario.lab.nodes);
  }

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
    if (workload.step.workload!.calibrates) this.calibrating.push(workload);
    return orderOf('FinalReadsDeferred', workload, workload.startedAt);
  }

  /** A fault, or a wait that may time one, starts no sooner. NEVER while a workload calibrates its clients. */
  earliestStartOf(step: Step): SimTime {
    if (this.calibrating.length === 0 || !(step.kind === 'wait' || isFault(step))) return 0;
    const latest = Math.max(...this.calibrating.map(({ calibratedAt = NEVER }) => calibratedAt));
    return Math.min(NEVER, latest + Underlay.of(this.scenario.lab).lookaheadNs);
  }

  /** No step runs at this time, and the one with the index `next` follows. */
  noteGap(at: SimTime, next: number): void {
    if (this.idleAt(at).length > 0) this.gaps.push({ at, next });
  }

  /** Whether an order would be due before `at` if the scenario had other later steps or faults. */
  mayOrderBefore(at: SimTime): boolean {
    return this.nextAt() < at || this.gaps.some((gap) => gap.at < at);
  }

  /** No order is given before this time. */
  holdUntil(at: SimTime): void {
    this.busyUntil = Math.max(this.busyUntil, at);
  }

  faultBegan({ rules, forNs }: FaultStep): void {
    for (const rule of rules.filter(({ count }) => count > 0)) {
      const { id, from } = rule;
      const senders = this.scenario.lab.nodes.flatMap(({ name }, node) => (from.includes(name) ? node : []));
      this.unspent.add(rule);
      this.counted.set(id, { senders: new Set(senders), isTimed: forNs !== undefined });
    }
  }

  observe(node: number, { body, at }: HistoryRecord): void {
    if (isRecord(hostEvents, body, 'InterimHistoryKept')) {
      const { workload, history } = body;
      for (const each of [...this.workloads].filter(({ step }) => step.workload!.name === workload)) {
        each.calibratedAt ??= at;
        if (history === '') continue;
        (each.parts ??= []).push(history);
        each.readAt ??= at;
      }
    }
    if (this.workloads.size > 0 && isCrash(body)) this.crashes.push(at);
    if (isRecord(hostEvents, body, 'FaultRemoved')) this.faultRemoved(node, body.id, at);
  }

  private faultRemoved(node: number, id: string, at: SimTime): void {
    if (this.unspent.removeOn(node, id)) this.spentAt[id] = at;
    // Where the rule names no sender, some hosts may never send such a message.
    const senders = this.counted.get(id)?.senders;
    senders?.delete(node);
    if (senders?.size !== 0) return;
    this.counted.delete(id);
    this.holdUntil(at + Underlay.of(this.scenario.lab).lookaheadNs);
  }

  /** NEVER while no workload waits, or the time is not known. */
  nextAt(): SimTime {
    if (this.workloads.size === 0 && this.parent === undefined) return NEVER;
    const gap = this.gaps.find((each) => this.needsReads(each) && this.idleAt(each.at).length > 0);
    return gap?.at ?? this.finalAt();
  }

  take(until: SimTime): Order[] {
    if (this.workloads.size === 0 && this.parent === undefined) return [];
    const repeated = this.gaps
      .filter((gap) => gap.at < until && this.needsReads(gap))
      .flatMap(({ at }) => this.idleAt(at).map((each) => orderOf('FinalReadsDeferred', each, at)));
    this.gaps = this.gaps.filter(({ at }) => at >= until);
    const at = this.finalAt();
    const waiting = at < until ? this.all.filter(({ orderedAt }) => orderedAt === undefined) : [];
    for (const each of waiting) each.orderedAt = at;
    return [...repeated, ...waiting.map((each) => orderOf('FinalReadsOrdered', each, at))];
  }

  /** The workloads whose clients have done their work by then, and which wait for their final reads. */
  private idleAt(at: SimTime): RunningWorkload[] {
    return this.all.filter(
      ({ orderedAt, startedAt, step }) => orderedAt === undefined && startedAt + step.workload!.lastsNs <= at,
    );
  }

  /** The final reads follow the last step anyway. Without a fault, there is nothing to tell a command from. */
  private needsReads({ next }: Gap): boolean {
    const { steps, meanwhile = [] } = this.scenario;
    const adjoinsCommand = next < steps.length && [next - 1, next].some((index) => steps[index]?.kind === 'command');
    return adjoinsCommand && (this.parent !== undefined || meanwhile.length > 0 || hasFault(steps));
  }

  private finalAt(): SimTime {
    const at = this.all.some(({ orderedAt }) => orderedAt === undefined) ? this.dueAt() : NEVER;
    return at < this.forkedAt ? at : NEVER;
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

/** When the scenario's steps had ended, if final reads have made the run last longer; else NEVER. */
export function endOfSteps(
  { lab }: Pick<Scenario, 'lab'>,
  results: readonly Pick<StepResult, 'step' | 'endedAt' | 'readAt'>[],
): SimTime {
  if (!results.some(({ readAt }) => readAt !== undefined)) return NEVER;
  const last = results
    .filter(({ step }) => step.kind !== 'command' || mustEnd(step))
    .reduce((latest, { endedAt, readAt = endedAt }) => Math.max(latest, readAt), 0);
  return last + Underlay.of(lab).lookaheadNs;
}

/** A background command of which nobody expects anything may run for ever. */
export const mustEnd = (step: CommandStep): boolean => !step.background || step.expect !== undefined;

const isFault = (step: Step): boolean =>
  step.kind === 'fault' || (step.kind === 'command' && !step.workload && disturbs(step.command));

const knownFaults = new WeakMap<readonly Step[], boolean>();

/** It is asked in every window, so the answer is cached. */
function hasFault(steps: readonly Step[]): boolean {
  if (!knownFaults.has(steps)) knownFaults.set(steps, steps.some(isFault));
  return knownFaults.get(steps)!;
}

function orderOf(
  type: 'FinalReadsDeferred' | 'FinalReadsOrdered',
  { node, step }: RunningWorkload,
  at: SimTime,
): Order {
  const body = recordOf(hostInputs, { type, workload: step.workload!.name });
  return { node, at, body };
}
