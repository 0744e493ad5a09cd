// Orders the final reads of checked workloads, once the steps of a scenario or a test and its counted faults are over.
// Reads around the commands before that show whether a command or a fault has changed the data.

import { hostEvents } from '@netreel/host/records';
import { type HistoryRecord, MINUTE, NEVER, type SimTime, Underlay, isRecord } from '@netreel/sim';
import { CountedRules } from '../counted-rules.js';
import type { Order } from '../operator.js';
import type { WorkloadRun } from '../workloads/runner.js';
import type { CommandStep, FaultStep, Scenario, Step, StepResult } from './spec.js';

/** The final reads wait this long for a fault that ends after so many messages. */
const COUNTED_MAX_NS = 5 * MINUTE;

export interface RunningWorkload {
  readonly step: CommandStep;
  readonly run: WorkloadRun;
  /** When its final reads were ordered. */
  orderedAt?: SimTime;
}

/** How far the steps have come. */
export interface Progress {
  /** Further steps may follow those that are known, as in a test. */
  readonly isOpenEnded?: boolean;
  /** When the last step is over; NEVER until that is known. */
  stepsEndAt(): SimTime;
  /** The workloads that the next step resets, and when the one before lets it start: NEVER until that is known. */
  upcoming(): readonly [resets: readonly string[] | undefined, at: SimTime];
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
  /** The coming moments between steps, each with the index of the step that follows it. */
  private gaps: Gap[] = [];
  private readonly calibrating: WorkloadRun[] = [];
  private busyUntil: SimTime = 0;
  private parent: { readonly orders: FinalReadOrders; readonly at: SimTime } | undefined;
  /** From then on a fork orders the reads that follow the last step. */
  private forkedAt: SimTime = NEVER;

  constructor(
    private readonly scenario: Scenario,
    private readonly progress: Progress,
  ) {
    this.unspent = new CountedRules(scenario.lab.nodes);
  }

  /** Those of this scenario, and of the runs that it was forked off. */
  get all(): RunningWorkload[] {
    return [...(this.parent?.orders.all ?? []), ...this.workloads];
  }

  /** Whether a workload is at its final reads. */
  get hasOrdered(): boolean {
    return !this.all.every(isWaiting);
  }

  /** For the steps that a fork adds at `at`: the final reads of `orders` wait for them too. */
  continues(orders: FinalReadOrders, at: SimTime): void {
    this.parent = { orders, at };
    orders.forkedAt = at;
  }

  add(workload: RunningWorkload): void {
    this.workloads.add(workload);
    if (workload.step.workload!.calibrates) this.calibrating.push(workload.run);
  }

  end(workload: RunningWorkload, at: SimTime): void {
    this.workloads.delete(workload);
    workload.run.calibratedAt ??= at;
  }

  /** What the workload's result has beside its output and its side effects. */
  timesOf({ run, step }: RunningWorkload): Partial<StepResult> {
    return {
      spentAt: { ...this.spentAt },
      ...(step.workload!.calibrates && run.calibratedAt !== undefined && { calibratedAt: run.calibratedAt }),
      ...(run.isEmbedded && { isEmbedded: true }),
      ...(run.readAt !== undefined && { readAt: run.readAt }),
    };
  }

  /**
   * A fault, or a wait that may time one, starts after all calibrations, and a step with `resets` after the end of
   * those workloads. NEVER until then.
   */
  earliestStartOf(step: Step): SimTime {
    if (step.kind === 'command' && step.resets?.length)
      return this.named(step.resets).length > 0 ? NEVER : this.lastBusyAt();
    if (this.calibrating.length === 0 || !(step.kind === 'wait' || step.kind === 'fault')) return 0;
    const latest = Math.max(...this.calibrating.map(({ calibratedAt = NEVER }) => calibratedAt));
    return Math.min(NEVER, latest + Underlay.of(this.scenario.lab).lookaheadNs);
  }

  /** No step runs at this time, and the one with the index `next` follows. Returns the workloads that may read. */
  noteGap(at: SimTime, next: number): RunningWorkload[] {
    const idle = this.idleAt(at);
    if (idle.length > 0) this.gaps.push({ at, next });
    return idle;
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
    return Math.min(gap?.at ?? NEVER, this.resetAt(), this.finalAt());
  }

  take(until: SimTime): Order[] {
    if (this.workloads.size === 0 && this.parent === undefined) return [];
    const repeated = this.gaps
      .filter((gap) => gap.at < until && this.needsReads(gap))
      .flatMap(({ at }) => this.idleAt(at).map(({ run }) => run.order('read', at)));
    this.gaps = this.gaps.filter(({ at }) => at >= until);
    const reset = this.settle(this.named(this.progress.upcoming()[0]), this.resetAt(), until);
    return [...repeated, ...reset, ...this.settle(this.all, this.finalAt(), until)];
  }

  private settle(workloads: readonly RunningWorkload[], at: SimTime, until: SimTime): Order[] {
    const waiting = at < until ? workloads.filter(isWaiting) : [];
    for (const each of waiting) each.orderedAt = at;
    return waiting.map(({ run }) => run.order('settle', at));
  }

  private named(names: readonly string[] | undefined): RunningWorkload[] {
    return names === undefined ? [] : this.all.filter(({ run }) => names.includes(run.recordName));
  }

  /** When the final reads are due of the workloads that the next step resets. */
  private resetAt(): SimTime {
    const [resets, freeAt] = this.progress.upcoming();
    const waiting = this.named(resets).filter(isWaiting);
    return waiting.length === 0 ? NEVER : Math.max(freeAt, this.lastBusyAt(), ...waiting.map(workEndOf));
  }

  private lastBusyAt(): SimTime {
    return Math.max(this.busyUntil, this.parent?.orders.lastBusyAt() ?? 0);
  }

  /** The workloads whose clients have done their work by then, and which wait for their final reads. */
  private idleAt(at: SimTime): RunningWorkload[] {
    return this.all.filter((each) => isWaiting(each) && workEndOf(each) <= at);
  }

  /** The final reads follow the last step anyway. No read follows a fault, so a command's read precedes its faults. */
  private needsReads({ next }: Gap): boolean {
    const { steps } = this.scenario;
    const nextLasting = steps.slice(next).find(({ kind }) => kind === 'command' || kind === 'wait' || kind === 'check');
    const isFollowed = next < steps.length || this.progress.isOpenEnded === true;
    return isFollowed && [steps[next - 1], nextLasting].some((step) => step?.kind === 'command');
  }

  private finalAt(): SimTime {
    const at = this.all.some(isWaiting) ? this.dueAt() : NEVER;
    return at < this.forkedAt ? at : NEVER;
  }

  private dueAt(): SimTime {
    const { parent } = this;
    const hasCounted = [...this.counted.values()].some(({ isTimed }) => !isTimed);
    return Math.max(
      Math.min(NEVER, this.progress.stepsEndAt() + (hasCounted ? COUNTED_MAX_NS : 0)),
      this.busyUntil,
      parent === undefined ? 0 : Math.max(parent.at, parent.orders.dueAt()),
      ...this.all.map(workEndOf),
    );
  }
}

/** When the scenario's steps had ended, if final reads have made the run last longer; else NEVER. */
export function endOfSteps(
  { lab }: Pick<Scenario, 'lab'>,
  results: readonly Pick<StepResult, 'step' | 'endedAt' | 'readAt'>[],
): SimTime {
  if (!results.some(({ readAt }) => readAt !== undefined)) return NEVER;
  return lastEndOf(results) + Underlay.of(lab).lookaheadNs;
}

/** When the last step had ended. A checked workload counts until its first read after the work. */
export const lastEndOf = (results: readonly Pick<StepResult, 'step' | 'endedAt' | 'readAt'>[]): SimTime =>
  results
    .filter(({ step }) => step.kind !== 'command' || mustEnd(step))
    .reduce((latest, { endedAt, readAt = endedAt }) => Math.max(latest, readAt), 0);

/** A background command of which nobody expects anything may run for ever. */
export const mustEnd = (step: CommandStep): boolean => !step.background || step.expect !== undefined;

const isWaiting = ({ orderedAt }: RunningWorkload): boolean => orderedAt === undefined;

const workEndOf = ({ run, step }: RunningWorkload): SimTime => run.startedAt + step.workload!.lastsNs;
