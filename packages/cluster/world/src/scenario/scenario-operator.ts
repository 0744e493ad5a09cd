// A scenario as an operator: takes one step after the other, carries calls to hosts and answers back, judges what came.
// It sits one hop of the underlay away from every host: whatever it orders arrives no sooner than that.

import { NEVER, type HistoryRecord, type SimTime, Underlay, assert, isRecord,
  recordOf } from '@netreel/sim';
import { hostFileChange, lineWith } from '@netreel/host';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { Tester, commandsOf } from '../commands/tester.js';
import { HostEngines } from '../host-engines.js';
import { type Operator, type Order, isLastAnswer, isOfHostFiles } from '../operator.js';
import { ResumedClients } from '../workloads/resumed-clients.js';
import { WorkloadRun, WorkloadRunner } from '../workloads/runner.js';
import { complaintsAbout } from './expect.js';
import { FinalReadOrders, endOfSteps, mustEnd } from './final-read-orders.js';
import { LeaderFaults } from './leader-faults.js';
import { OrderQueue } from './order-queue.js';
import { Retries } from './retries.js';
import { type Running, earliestLimitOf, limitOf, noteSkipped } from './running-command.js';
import { type CommandResult, type Session, openSession } from './session.js';
import { type CommandStep, type FaultStep, type Scenario, type Step, type StepResult, isWorkload } from './spec.js';
import { inputsOf } from './step-inputs.js';
import { awaits, isQuiet } from './step-traits.js';
import { TypistFiles } from './typist-files.js';

/** Hosts boot at 0, after the inputs of that moment. */
const BOOTED_AT = 1;

const NO_INPUT = recordOf(hostInputs, { type: 'FaultLifted', id: '' });

export class ScenarioOperator implements Operator {
  /** In the order in which the steps ended. */
  readonly results: StepResult[] = [];
  /** Told of each result as soon as it is known. */
  onResult: ((result: StepResult) => void) | undefined;
  /** Whether a failed set-up or a reconnect storm ends the run. An operator beside another one takes all its steps. */
  endsEarly: boolean;
  /** Set by either: no further step starts. */
  isCutShort = false;
  readonly finalReads: FinalReadOrders;
  /** Until the first workload, or until something under `meanwhile` can have disturbed the steps. */
  private isSettingUp: boolean;
  private readonly workloads: WorkloadRunner;
  private readonly files: TypistFiles;
  private readonly leaderFaults: LeaderFaults;
  private readonly distanceNs: number;
  private readonly orders = new OrderQueue();
  /** Outputs that steps saved, by name. */
  private readonly saved: Map<string, string>;
  private readonly running = new Map<number, Running>();
  private readonly sessionOfCall = new Map<number, Running>();
  private calls: number;
  private next = 0;
  /** Of what happens beside the steps. */
  private nextMeanwhile = 0;
  /** When the next step may start; NEVER while a foreground step runs. */
  private freeAt: SimTime = 0;
  /** Until when the last wait lasts: a scenario that ends with one is lived to its end. */
  private restUntil: SimTime = 0;
  /** How much later than their `at` the steps start by now. */
  private delayNs = 0;
  private livedUntil: SimTime = 0;
  private readonly retries = new Retries();
  private readonly engines: HostEngines;
  private readonly nodeIndexes: ReadonlyMap<string, number>;
  private readonly tester: Tester;

  /**
   * `callsBefore`: its calls are numbered from behind that on, for an operator that acts beside another one. `beside`:
   * whose files, saved outputs and workloads it shares.
   */
  constructor(readonly scenario: Scenario, callsBefore = 0, private readonly beside?: ScenarioOperator) {
    const { lab } = scenario;
    this.files = beside?.files ?? new TypistFiles(scenario.files,
      scenario.lab.sharedFolders !== undefined);
    this.saved = beside?.saved ?? new Map();
    this.engines = beside?.engines ?? new HostEngines(lab);
    this.calls = callsBefore;
    this.workloads = beside?.workloads ?? new WorkloadRunner(lab);
    this.finalReads = new FinalReadOrders(scenario, { stepsEndAt: () => this.stepsEndAt(),
      upcoming: () => [scenario.steps[this.next], this.freeForNextAt()] });
    this.leaderFaults = new LeaderFaults(lab);
    this.endsEarly = callsBefore === 0;
    this.isSettingUp = scenario.steps.some(isWorkload);
    this.distanceNs = Underlay.of(lab).lookaheadNs;
    this.nodeIndexes = new Map(lab.nodes.map((node, index) => [node.name, index]));
    const nodeOf = (host: string): number => this.nodeIndexes.get(host)!;
    this.tester = new Tester(lab, this.results, { running: this.running, nextCall: () => ++this.calls, nodeOf,
      open: (host, line) => this.open(nodeOf(host), this.withSaved(line)), resume: this.resume.bind(this),
      orderEverybody: this.orderEverybody.bind(this), beginFault: this.carryOut.bind(this) });
    // Hosts boot at 0 and get a moment to do so.
    this.freeAt = scenario.thinkTimeNs;
  }

  nextAt(): SimTime {
    let at = this.orders.nextAt;
    // What gives no order is no reason for a window.
    const stepAt = isQuiet(this.scenario.steps[this.next]) ? NEVER : this.nextStepAt();
    if (stepAt < at) at = stepAt;
    if (this.meanwhileAt() < at) at = this.meanwhileAt();
    return Math.min(at, this.finalReads.nextAt(), this.retries.nextAt);
  }

  wakeAt(): SimTime {
    let at = Math.min(earliestLimitOf(this.running, this.scenario), this.tester.timerAt());
    if (isQuiet(this.scenario.steps[this.next]) && this.nextStepAt() < at) at = this.nextStepAt();
    return this.restUntil > this.livedUntil && this.restUntil < at ? this.restUntil : at;
  }

  quietUntil(): SimTime {
    return this.done() ? 0 : Math.min(this.nextAt(), this.wakeAt());
  }

  wake(now: SimTime): void {
    this.windowEnded(now);
    this.giveUpOn(now + 1);
    while (isQuiet(this.scenario.steps[this.next]) && this.nextStepAt() <= now) {
      this.startStep(this.scenario.steps[this.next]!, this.nextStepAt());
    }
    this.tester.fireTimers(now + 1);
  }

  take(until: SimTime): readonly Order[] {
    const dueAt = this.nextAt();
    this.giveUpOn(until);
    while (this.retries.nextAt < until) {
      const { step, index, at, firstAt } = this.retries.takeNext();
      this.finalReads.holdUntil(at);
      this.begin(step, index, at, firstAt);
    }
    // Instant steps (faults) free the way for the next one within the same window.
    while (this.nextStepAt() < until) this.startStep(this.scenario.steps[this.next]!, this.nextStepAt());
    // A seed or a fault comes before a timer of the same moment.
    while (this.meanwhileAt() < until) {
      this.tester.fireTimers(this.meanwhileAt());
      this.startMeanwhile();
    }
    this.tester.fireTimers(until);
    for (const order of this.finalReads.take(until)) this.orders.add(order);
    const orders = this.orders.take(until);
    // The moment may have begun a window, which a re-execution has only if it finds an order there.
    return dueAt < until && orders[0]?.at !== dueAt ? [{ node: 0, at: dueAt, body: NO_INPUT }, ...orders] : orders;
  }

  observe(node: number, record: HistoryRecord): void {
    this.engines.observe(node, record.body);
    this.tester.observe(node, record);
    if (isOfHostFiles(record.body)) {
      this.files.changed(node, hostFileChange(record.body)!);
      return;
    }
    if (record.body.type === 'ReconnectStormSeen') return this.endsEarly ? this.dropAll() : undefined;
    if (record.body.type === 'LeaderReported') return this.hitLeader(node, record);
    if (isRecord(hostEvents, record.body, 'ProgramSkipped'))
      return noteSkipped(this.running.values(), node, record.body.process, record.body.program);
    if (this.beside === undefined) this.workloads.observe(node, record);
    this.finalReads.observe(node, record);
    const { call } = record.body as unknown as { call: number };
    const running = this.sessionOfCall.get(call);
    if (running === undefined) return;
    if (isLastAnswer(record)) this.sessionOfCall.delete(call);
    const at = record.at + this.distanceNs;
    this.goOn(running, running.session.answered(record.body, at), at);
    const { checked, session: { result } } = running;
    if (result === undefined) return;
    // A later step may end the clients of a workload, as by the removal of their container.
    const stdout = result.exit === 0 ? undefined : checked?.run.historyText(true);
    this.ended(running, stdout === undefined ? result : { exit: 0, stdout, stderr: '' }, record.at);
  }

  windowEnded(until: SimTime): void {
    if (until > this.livedUntil) this.livedUntil = until;
  }

  done(): boolean {
    return !this.hasStepsLeft() && this.retries.nextAt === NEVER && this.orders.nextAt === NEVER
      && this.freeAt !== NEVER && this.livedUntil >= this.restUntil && !this.leaderFaults.isWaiting
        && ![...this.running.values()].some((running) => mustEnd(running.step)) && this.finalReads.all.length === 0
          && !this.tester.quiet.hasHeldFaults;
  }

  /** `endOfSteps` as soon as it is known, and NEVER before. */
  settlesFrom(): SimTime {
    const { finalReads, leaderFaults } = this;
    if (finalReads.workloads.size === 0 || this.stepsEndAt() === NEVER || leaderFaults.isWaiting) return NEVER;
    const open = [...this.running.values()].filter(({ step }) => mustEnd(step))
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
    return this.isCutShort ? NEVER : this.scenario.meanwhile?.[this.nextMeanwhile]?.at ?? NEVER;
  }

  /** NEVER while a step is still to come, or a command has to end. */
  private stepsEndAt(): SimTime {
    const isOpen = this.hasStepsLeft() || this.retries.nextAt < NEVER || this.meanwhileAt() < NEVER
      || [...this.running.values()].some(({ step }) => mustEnd(step) && step.workload === undefined);
    return isOpen ? NEVER : this.freeAt;
  }

  /** What happens beside the steps neither waits for them nor holds them up. */
  private startMeanwhile(): void {
    const index = this.scenario.steps.length + this.nextMeanwhile;
    const step = this.scenario.meanwhile![this.nextMeanwhile++]!;
    this.finalReads.holdUntil(step.at!);
    this.isSettingUp &&= step.kind === 'seed';
    if (step.kind === 'command') return this.begin(step, index, step.at!, step.at!);
    if (step.kind === 'fault' && step.leader !== undefined) this.askForLeader(step, index, step.at!);
    else this.carryOut(step, index, step.at!);
  }

  private giveUpOn(until: SimTime): void {
    const limitAt = earliestLimitOf(this.running, this.scenario);
    if (limitAt >= until) return;
    for (const running of [...this.running.values()]) {
      if (!mustEnd(running.step) || limitOf(running, this.scenario) >= until) continue;
      for (const [call, owner] of this.sessionOfCall) if (owner === running) this.sessionOfCall.delete(call);
      this.ended(running, { exit: -1, stdout: '', stderr: 'the step did not end within its limit\n' }, limitAt);
    }
  }

  private startStep(step: Step, at: SimTime): void {
    const index = this.next++;
    if (this.scenario.keepsIntervals && step.at !== undefined) this.delayNs = at - step.at;
    this.isSettingUp &&= !isWorkload(step);
    if (step.kind === 'command') {
      this.freeAt = !step.background ? NEVER : step.abreast === true ? at : at + this.scenario.thinkTimeNs;
      const beginsAt = at + this.tester.lagOf(step, at);
      this.begin(step, index, beginsAt, beginsAt);
      if (step.background) this.noteGaps(NEVER);
      return;
    }
    if (step.kind === 'fault' && step.leader !== undefined) {
      this.freeAt = at + this.distanceNs + this.scenario.thinkTimeNs;
      return this.askForLeader(step, index, at);
    }
    let endedAt = at;
    if (step.kind === 'wait' || step.kind === 'check') {
      endedAt = at + (step.kind === 'wait' ? step.ns : step.withinNs);
      this.restUntil = endedAt;
    }
    this.freeAt = endedAt + this.scenario.thinkTimeNs;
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

  private askForLeader(step: FaultStep, index: number, at: SimTime): void {
    this.finalReads.holdUntil(at + this.distanceNs);
    for (const order of this.leaderFaults.ask(step, index, at)) this.orders.add(order);
  }

  private hitLeader(node: number, { body, at }: HistoryRecord): void {
    const aimed = this.leaderFaults.take(node, body);
    if (aimed !== undefined) this.carryOut(aimed.step, aimed.index, at + this.distanceNs);
  }

  private carryOut(step: Step, index: number, at: SimTime, endedAt = at): void {
    if (step.kind === 'fault' && !this.tester.quiet.admits(step, index, at)) return;
    if (step.kind === 'fault') this.finalReads.faultBegan(step);
    if (step.kind === 'lift') this.tester.quiet.lifted(step.ids, at);
    this.orderEverybody(step, at);
    this.report({ step, index, startedAt: at, endedAt, exit: 0, stdout: '', stderr: '', complaints: [] });
  }

  private orderEverybody(step: Step, at: SimTime): void {
    const { nodes } = this.scenario.lab;
    for (const body of inputsOf(step, at)) nodes.forEach((_, node) => this.orders.add({ node, at, body }));
  }

  private resume(running: Running, at: SimTime): void {
    const { session } = running;
    this.goOn(running, session.wake!(at), at);
    if (session.result !== undefined) this.ended(running, session.result, at);
  }

  private withSaved(line: string): string {
    return lineWith(line, (name) => this.saved.get(name));
  }

  private open(node: number, line: string): Session {
    return openSession(line, () => ++this.calls, true, this.engines.profileOf(node).api, this.files.on(node));
  }

  private begin(step: CommandStep, index: number, at: SimTime, firstAt: SimTime): void {
    const node = this.nodeIndexes.get(step.host);
    assert(node !== undefined, `the scenario was read with a host that it does not have: ${step.host}`);
    const line = this.withSaved(step.command);
    const open = (): Session => this.open(node, line);
    const { workload } = step;
    const checked = workload?.finalReadsNs === undefined ? undefined
      : { step, run: new WorkloadRun(workload.name, node, at) };
    const session = this.tester.sessionOf(step, at) ?? (checked ? new ResumedClients(checked.run, open) : open());
    const mayReset = index < this.scenario.steps.length && step.resets === undefined;
    const author = { ...(mayReset && { step: `step ${index + 1}` }), index, isLoad: workload !== undefined,
      startedAt: at };
    const running: Running = { step, index, node, startedAt: at, firstAt, session, author, checked };
    this.running.set(index, running);
    if (checked !== undefined) {
      this.finalReads.add(checked);
      for (const order of this.workloads.start(checked.run, workload!.targets ?? [])) this.orders.add(order);
    }
    this.goOn(running, session.start(at), at);
    if (session.result !== undefined) this.ended(running, session.result, at);
  }

  private goOn(running: Running, calls: ReturnType<Session['start']>, at: SimTime): void {
    calls.forEach(({ call, body, afterNs = 0, node = running.node }, place) => {
      this.sessionOfCall.set(call, running);
      this.workloads.sideEffects.claim(call, running.author);
      // Calls that one client makes at one moment arrive one after the other, as over one socket.
      this.orders.add({ node, at: Math.max(at, BOOTED_AT) + place + afterNs, body });
    });
  }

  private ended(running: Running, result: CommandResult, at: SimTime): void {
    const { step, index, checked } = running;
    this.running.delete(index);
    running.author.endedAt = at;
    const ofWorkload = checked && { ...this.finalReads.end(checked, at),
      sideEffects: this.workloads.sideEffects.concerning(checked.run),
      reachedNodes: this.workloads.sideEffects.nodesReachedBy(checked.run) };
    this.finalReads.holdUntil(at + this.distanceNs);
    const isBeside = index >= this.scenario.steps.length;
    const complaints = isBeside && step.expect === undefined ? [] : complaintsAbout(step.expect, result);
    if (complaints.length > 0 && this.retries.schedule(running, at + this.distanceNs)) return;
    if (step.save !== undefined) this.saved.set(step.save, result.stdout.replace(/\n+$/, ''));
    const freeAt = at + this.distanceNs + this.scenario.thinkTimeNs;
    // Whoever gathers goes on behind the last one.
    const gathers = awaits(this.scenario.steps[this.next], step) && this.freeAt < freeAt;
    if (!step.background || gathers) this.freeAt = freeAt;
    // Half of the pause lets a command's change reach the replicas, and the other half is for the reads.
    if (!step.background || gathers) this.noteGaps(at + this.distanceNs + Math.floor(this.scenario.thinkTimeNs / 2));
    const failsSetUp = complaints.length > 0 && this.isSettingUp && this.endsEarly && !this.isCutShort;
    this.isCutShort ||= failsSetUp;
    this.report({ step, index, startedAt: running.firstAt, endedAt: at, ...result, complaints,
      ...ofWorkload, ...commandsOf(running.session), ...(failsSetUp && { failsSetUp }),
      ...(running.skipped && { skipped: [...running.skipped] }) });
  }

  private report(result: StepResult): void {
    this.results.push(result);
    this.onResult?.(result);
  }
}
