// The times in which faults rest: while a test command runs alone, and when a program has asked for it.

import { NEVER, type SimTime } from '@netreel/sim';
import type { FaultStep } from '../scenario/spec.js';

export interface HeldFault {
  readonly step: FaultStep;
  readonly index: number;
  readonly endsAt: SimTime;
}

export class QuietPeriods {
  /** The rules that a quiet period lifts, each with its end. */
  private readonly inForce = new Map<string, SimTime>();
  /** The faults that have fallen due in a quiet period. */
  private held: HeldFault[] = [];
  /** The number of workloads that want quiet. */
  private holds = 0;
  private until: SimTime = 0;

  /** When the held faults begin; NEVER for none, or while that is open. */
  get releaseAt(): SimTime {
    return this.held.length === 0 || this.holds > 0 ? NEVER : this.until;
  }

  get hasHeldFaults(): boolean {
    return this.held.length > 0;
  }

  hold(): void {
    this.holds++;
  }

  release(now: SimTime): void {
    this.holds--;
    this.extendTo(now);
  }

  /** Requests that overlap merge. */
  extendTo(until: SimTime): void {
    this.until = Math.max(this.until, until);
  }

  /** A fault without an end that is in force by now belongs to the set-up, and stays. */
  endSetUp(): void {
    for (const [id, endsAt] of this.inForce) if (endsAt === NEVER) this.inForce.delete(id);
  }

  /** Whether the fault begins now. If not, it is held. */
  admits(step: FaultStep, index: number, at: SimTime): boolean {
    const endsAt = step.forNs === undefined ? NEVER : at + step.forNs;
    const isQuiet = this.holds > 0 || at < this.until;
    if (isQuiet) this.held.push({ step, index, endsAt });
    else for (const { id } of step.rules) this.inForce.set(id, endsAt);
    return !isQuiet;
  }

  /** A `lift` also ends a fault that is held. */
  lifted(ids: readonly string[], at: SimTime): void {
    for (const id of ids) this.inForce.delete(id);
    const isLifted = ({ step }: HeldFault): boolean => step.rules.some(({ id }) => ids.includes(id.split('/')[0]!));
    this.held = this.held.map((each) => (isLifted(each) ? { ...each, endsAt: at } : each));
  }

  /** The rules to lift at this time. */
  takeInForce(at: SimTime): string[] {
    const ids = [...this.inForce].flatMap(([id, endsAt]) => (endsAt > at ? id : []));
    this.inForce.clear();
    return ids;
  }

  takeHeld(): HeldFault[] {
    return this.held.splice(0);
  }
}
