// A scenario as an operator: takes one step after the other, and judges how its commands end.

import { lineWith } from '@netreel/host';
import { type HistoryRecord, NEVER, type SimTime } from '@netreel/sim';
import { complaintsAbout, mismatchesOf } from './expect.js';
import { type Progress, endOfSteps, mustEnd } from './final-read-orders.js';
import { Retries } from './retries.js';
import type { Running } from './running-command.js';
import { type CommandStep, type Scenario, type Step, type StepResult, isWorkload } from './spec.js';
import { StepOperator } from './step-operator.js';
import { awaits, isQuiet } from './step-traits.js';

export class ScenarioOperator extends StepOperator {
  /** Whether a failed set-up or a reconnect storm ends the run. An operator beside another one takes all its steps. */
  endsEarly: boolean;
  /** Set by either: no further step starts. */
  isCutShort = false;
  /** Until the first workload, or until something under `meanwhile` can have disturbed the steps. */
  private isSettingUp: boolean;
  /** A drawn step has begun. */
  private isDisturbed = false;
  /** Outputs that steps saved, by name. */
  private readonly saved: Map<string, string>;
  private next = 0;
  /** Of what happens beside the steps. */
  private nextMeanwhile = 0;
  /** When the next step may start; NEVER while a foreground step runs. */
  private freeAt: SimTime;
  /** Until when the last wait lasts: a scenario that ends with one is lived to its end. */
  private restUntil: SimTime = 0;
  /** How much later than their `at` the steps start by now. */
  private delayNs = 0;
  private readonly retries = new Retries();

  /**
   * `callsBefore`: its calls are numbered from behind that on, for an operator that acts beside another one. `beside`:
   * whose files, saved outputs and workloads it shares.
   */
  constructor(scenario: Scenario, callsBefore = 0, beside?: ScenarioOperator) {
    super(scenario, callsBefore, beside);
    this.saved = beside?.saved ?? new Map();
    this.endsEarly = callsBefore === 0;
    this.isSettingUp = scenario.steps.some(isWorkload);
    // Hosts boot at 0 and get a moment to do so.
    this.freeAt = scenario.thinkTimeNs;
  }

  override nextAt(): SimTime {
    // What gives no order is no reason for a window.
    const stepAt = isQuiet(this.scenario.steps[this.next]) ? NEVER : this.nextStepAt();
    return Math.min(super.nextAt(), stepAt, this.meanwhileAt(), this.retries.nextAt);
  }

  override wakeAt(): SimTime {
    const stepAt = isQuiet(this.scenario.steps[this.next]) ? this.nextStepAt() : NEVER;
    return Math.min(super.wakeAt(), stepAt, this.restUntil > this.livedUntil ? this.restUntil : NEVER);
  }

  quietUntil(): SimTime {
    return this.done() ? 0 : Math.min(this.nextAt(), this.wakeAt());
  }

  override observe(node: number, record: HistoryRecord): void {
    if (record.body.type !== 'ReconnectStormSeen') super.observe(node, record);
    else if (this.endsEarly) this.dropAll();
  }

  done(): boolean {
    return (
      !this.hasStepsLeft()
      && this.retries.nextAt === NEVER
      && this.orders.nextAt === NEVER
      && this.freeAt !== NEVER
      && this.livedUntil >= this.restUntil
      && !this.leaderFaults.isWaiting
      && ![...this.running.values()].some((running) => mustEnd(running.step))
      && this.finalReads.all.length === 0
      && !this.tester.quiet.hasHeldFaults
    );
  }

  /** NEVER while a step is still to come, or a command has to end. */
  stepsEndAt(): SimTime {
    const isOpen =
      this.hasStepsLeft()
      || this.retries.nextAt < NEVER
      || this.meanwhileAt() < NEVER
      || [...this.running.values()].some(({ step }) => mustEnd(step) && step.workload === undefined);
    return isOpen ? NEVER : this.freeAt;
  }

  upcoming(): ReturnType<Progress['upcoming']> {
    const step = this.scenario.steps[this.next];
    return [step?.kind === 'command' ? step.resets : undefined, this.freeForNextAt()];
  }

  /** `endOfSteps` as soon as it is known, and NEVER before. */
  settlesFrom(): SimTime {
    const { finalReads, leaderFaults } = this;
    if (finalReads.workloads.size === 0 || this.stepsEndAt() === NEVER || leaderFaults.isWaiting) return NEVER;
    const open = [...this.running.values()]
      .filter(({ step }) => mustEnd(step))
      .map(({ step, checked }) => ({ step, endedAt: NEVER, readAt: checked?.run.readAt ?? NEVER }));
    if (open.some(({ readAt }) => readAt === NEVER)) return NEVER;
    return endOfSteps(this.scenario, [...this.results, ...open]);
  }

  /** Background commands without an expectation that were still running when the scenario was over. */
  abandon(now: SimTime): void {
    for (const { step, index, startedAt } of [...this.running.values()]) {
      this.report({ step, index, startedAt, endedAt: now, exit: -1, stdout: '', stderr: '', complaints: [] });
    }
    this.running.clear();
    this.finalReads.workloads.clear();
  }

  /** A time before which this step does not start. NEVER while a step that outlasts its window has to start first. */
  earliestStartOf(index: number): SimTime {
    const outlastsWindow = (step: Step): boolean =>
      (step.kind === 'command' && !step.background) || (step.kind === 'wait' && step.ns >= this.distanceNs);
    return this.scenario.steps.slice(this.next, index).some(outlastsWindow) ? NEVER : this.nextStepAt();
  }

  protected override startSteps(until: SimTime): void {
    while (this.retries.nextAt < until) {
      const { step, index, at, firstAt } = this.retries.takeNext();
      this.finalReads.holdUntil(at);
      this.begin(step, index, at, firstAt);
    }
    // Instant steps (faults) free the way for the next one within the same window.
    while (this.nextStepAt() < until) this.startNext();
    // A seed or a fault comes before a timer of the same moment.
    while (this.meanwhileAt() < until) {
      this.tester.fireTimers(this.meanwhileAt());
      this.startMeanwhile();
    }
  }

  protected override startQuietSteps(now: SimTime): void {
    while (isQuiet(this.scenario.steps[this.next]) && this.nextStepAt() <= now) this.startNext();
  }

  protected override expand(line: string): string {
    return lineWith(line, (name) => this.saved.get(name));
  }

  protected commandEnded(running: Running, result: StepResult): void {
    const { step, index } = running;
    const heardAt = result.endedAt + this.distanceNs;
    const isBeside = index >= this.scenario.steps.length;
    const complaints = isBeside && this.isDisturbed && !step.expect ? [] : complaintsAbout(step.expect, result);
    if (complaints.length > 0 && this.retries.schedule(running, heardAt)) return;
    if (step.save !== undefined) this.saved.set(step.save, result.stdout.replace(/\n+$/, ''));
    const freeAt = heardAt + this.scenario.thinkTimeNs;
    // Whoever gathers goes on behind the last one.
    if (!step.background || (awaits(this.scenario.steps[this.next], step) && this.freeAt < freeAt)) {
      this.freeAt = freeAt;
      this.noteGaps(this.readsAfter(result));
    }
    const failsSetUp = complaints.length > 0 && this.isSettingUp && this.endsEarly && !this.isCutShort;
    this.isCutShort ||= failsSetUp;
    const unmet = complaints.length > 0 && { mismatches: mismatchesOf(step.expect, result) };
    const retried = unmet && running.startedAt > running.firstAt && { retriedAt: running.startedAt };
    this.report({ ...result, complaints, ...unmet, ...retried, ...(failsSetUp && { failsSetUp }) });
  }

  private hasStepsLeft(): boolean {
    return this.next < this.scenario.steps.length && !this.isCutShort;
  }

  /** Ends the run at once. The commands that are under way get no result. */
  private dropAll(): void {
    this.isCutShort = true;
    for (const each of [this.running, this.finalReads.workloads, this.sessionOfCall, this.retries]) each.clear();
    this.tester.quiet.takeHeld();
    this.orders.take(NEVER);
    this.freeAt = this.restUntil = 0;
  }

  private nextStepAt(): SimTime {
    const at = this.freeForNextAt();
    return at === NEVER ? at : Math.max(at, this.finalReads.earliestStartOf(this.scenario.steps[this.next]!));
  }

  /** When the next step could start if no checked workload held it back. */
  private freeForNextAt(): SimTime {
    const step = this.scenario.steps[this.next];
    if (step === undefined || this.freeAt === NEVER || this.isCutShort) return NEVER;
    for (const { step: each } of this.running.values()) if (awaits(step, each)) return NEVER;
    if (this.retries.holdsBack(step)) return NEVER;
    return Math.max((step.at ?? 0) + this.delayNs, this.freeAt);
  }

  private meanwhileAt(): SimTime {
    return this.isCutShort ? NEVER : (this.scenario.meanwhile?.[this.nextMeanwhile]?.at ?? NEVER);
  }

  /** What happens beside the steps neither waits for them nor holds them up. */
  private startMeanwhile(): void {
    const index = this.scenario.steps.length + this.nextMeanwhile;
    const step = this.scenario.meanwhile![this.nextMeanwhile++]!;
    this.finalReads.holdUntil(step.at!);
    this.isSettingUp &&= step.kind === 'seed';
    this.isDisturbed ||= step.isDrawn === true;
    if (step.kind === 'command') this.begin(step, index, step.at!);
    else this.beginOther(step, index, step.at!);
  }

  private startNext(): void {
    const { steps, thinkTimeNs, keepsIntervals } = this.scenario;
    const at = this.nextStepAt();
    const index = this.next++;
    const step = steps[index]!;
    if (keepsIntervals && step.at !== undefined) this.delayNs = at - step.at;
    this.isSettingUp &&= !isWorkload(step);
    if (step.kind === 'command') {
      this.freeAt = !step.background ? NEVER : step.abreast === true ? at : at + thinkTimeNs;
      this.begin(step, index, at + this.tester.lagOf(step, at));
      if (step.background) this.noteGaps(NEVER);
      return;
    }
    if (step.kind === 'fault' && step.leader !== undefined) {
      this.freeAt = at + this.distanceNs + thinkTimeNs;
      return this.beginOther(step, index, at);
    }
    let endedAt = at;
    if (step.kind === 'wait' || step.kind === 'check') {
      endedAt = at + (step.kind === 'wait' ? step.ns : step.withinNs);
      this.restUntil = endedAt;
    }
    this.freeAt = endedAt + thinkTimeNs;
    // Reads right after a fault would use up its count of messages.
    this.noteGaps(endedAt > at ? endedAt : NEVER);
    this.carryOut(step, index, at, endedAt);
  }

  /** The next step may have a time of its own, long after the last one has ended at `endedAt`. */
  private noteGaps(endedAt: SimTime): void {
    const beforeNext = (this.scenario.steps[this.next]?.at ?? 0) - this.scenario.thinkTimeNs;
    if (endedAt !== NEVER) this.finalReads.noteGap(endedAt, this.next);
    if (beforeNext > this.freeAt) this.finalReads.noteGap(beforeNext, this.next);
  }

  private begin(step: CommandStep, index: number, startedAt: SimTime, firstAt = startedAt): void {
    const mayReset = index < this.scenario.steps.length && step.resets === undefined;
    const isLoad = step.workload !== undefined;
    const author = { ...(mayReset && { step: `step ${index + 1}` }), index, isLoad, startedAt };
    this.beginCommand({ step, index, startedAt, firstAt, author });
  }
}
