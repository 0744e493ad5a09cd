// The calls of a test as steps. A scenario knows its next step, and has a pause for the reads of its checked workloads.
// A test waits for those reads instead.

import { AsyncLocalStorage } from 'node:async_hooks';
import { NEVER, type SimTime } from '@netreel/sim';
import type { CommandStep, FaultStep, LiftStep, Step, StepResult } from '@netreel/world';
import type { Driver } from './driver.js';
import type { Call, LabOperator } from './lab-operator.js';

/** Set while the function of an operation runs. Its calls belong to the workload, and not to the test. */
export const insideOperation = new AsyncLocalStorage<true>();

/** A step of a test stands in no file. */
export const HEAD = { line: 0, title: '' } as const;

export class Steps {
  /** The test's own waits and commands that are under way. */
  openCount = 0;
  private readonly operator: LabOperator;
  /** When the reads after the last command were over. */
  private readUntil: SimTime = -1;
  private followsFault = false;

  constructor(private readonly driver: Driver) {
    this.operator = driver.operator;
  }

  /** Runs a command between two reads, which show what it has changed. Undefined if the lab has ended before it. */
  async command(step: CommandStep, limitNs: number | undefined): Promise<StepResult | undefined> {
    const { operator } = this;
    const isOwn = insideOperation.getStore() === undefined;
    const call = operator.add(step, isOwn);
    if (!isOwn) {
      operator.type(call, { isLoad: true, startedAt: 0 }, limitNs);
      return this.endOf(call);
    }
    // Reads right after a fault would use up its count of messages.
    const reads = this.followsFault || operator.now === this.readUntil ? undefined : this.readAt(0, call.index);
    if (reads !== undefined) await reads;
    const by = step.resets === undefined && { step: 'a command of the test' };
    operator.type(call, { ...by, index: call.index, startedAt: operator.soonest }, limitNs);
    const result = await this.during(this.endOf(call));
    if (result !== undefined) await this.readAt(operator.readsAfter(result), call.index + 1);
    this.readUntil = operator.now;
    return result;
  }

  async wait(ns: number): Promise<void> {
    if (insideOperation.getStore()) return this.driver.pass(ns);
    const call = this.operator.add({ ...HEAD, kind: 'wait', ns });
    const pass = (): Promise<void> => {
      call.startedAt = this.operator.now;
      return this.driver.pass(ns);
    };
    await this.during(this.turnOf(call.step)?.then(pass) ?? pass());
    this.operator.close(call, { exit: 0 });
  }

  /** Resolves when all nodes have it. `leaderOf` is asked for a fault on the leader of a group. */
  async order(
    step: FaultStep | LiftStep,
    leaderOf?: (group: string) => string | undefined,
  ): Promise<StepResult | undefined> {
    const call = this.operator.add(step);
    this.followsFault ||= step.kind === 'fault';
    const turn = this.turnOf(step);
    if (turn !== undefined) await turn;
    this.operator.begin(call, step.kind === 'fault' ? step.leader && leaderOf?.(step.leader.group) : undefined);
    return this.endOf(call);
  }

  /** Undefined if the lab has ended before the step. */
  async endOf(call: Call): Promise<StepResult | undefined> {
    await this.driver.waitFor(() => (call.result === undefined ? NEVER : call.result.endedAt + 1));
    return call.result;
  }

  /** Undefined if no checked workload holds the step back. */
  private turnOf(step: Step): Promise<void> | undefined {
    const { operator } = this;
    const dueAt = (): SimTime => operator.askAt(operator.finalReads.earliestStartOf(step));
    return dueAt() <= operator.now ? undefined : this.driver.waitFor(dueAt);
  }

  /** Waits for the reads in a gap between two steps, for one pause at most. Undefined if there are none. */
  private readAt(earliest: SimTime, next: number): Promise<void> | undefined {
    const { finalReads, scenario, soonest, now } = this.operator;
    const at = Math.max(earliest, soonest);
    const readers = finalReads.noteGap(at, next);
    const haveRead = (): boolean =>
      readers.every((each) => each.run.lastReadAt >= at || !finalReads.workloads.has(each));
    return readers.length === 0 ? undefined : this.driver.waitUntil(haveRead, at - now + scenario.thinkTimeNs);
  }

  private async during<T>(call: Promise<T>): Promise<T> {
    this.openCount++;
    try {
      return await call;
    } finally {
      this.openCount--;
      this.followsFault = false;
    }
  }
}
