// A program acts on a lab: it types lines, orders faults and lets time pass, several at once if it likes. Each call is
// a step that begins at once. Time stands still while the program thinks.

import { hostInputs } from '@netreel/host';
import {
  type AnyRecord,
  type HistoryRecord,
  MILLISECOND,
  NEVER,
  type SimTime,
  hasRealImages,
  inCalendarOf,
  recordOf,
} from '@netreel/sim';
import {
  type Author,
  type CommandStep,
  type Heard,
  type RunningWorkload,
  type Scenario,
  type Step,
  StepOperator,
  type StepResult,
} from '@netreel/world';

/** A step of the program. */
export interface Call<Kind extends Step = Step> {
  readonly step: Kind;
  /** Negative for a command of a workload's function, which is not kept. */
  readonly index: number;
  startedAt: SimTime;
  result?: StepResult;
  /** Of a checked workload. */
  checked?: RunningWorkload | undefined;
  /** When a checked workload got its first verdict. Its clients stay. */
  judgedAt?: SimTime;
}

/** Somebody who waits for a moment, which may not be known yet. */
interface Waiter {
  readonly dueAt: () => SimTime;
  readonly end: () => void;
}

/** The author of the calls that a test makes with a Docker client of its own. */
const OWN_CLIENT: Author = { step: 'a call of the test', startedAt: 0 };

/** Hosts boot at 0 and get a moment to do so. */
const BOOT_NS = 100 * MILLISECOND;

export class LabOperator extends StepOperator {
  readonly isOpenEnded = true;
  /** The moment that the program has last waited for. The lab has lived one hop of the underlay longer at most. */
  now: SimTime = 0;
  /** A clock that time goes on with; none while only lines are typed here. */
  clock: () => SimTime = () => 0;
  /** Answers that belong to no line typed here, for clients with a socket; absent while there are none. */
  heard: Heard[] | undefined;
  /** By their names in records: the workloads whose final reads are wanted, and from when. */
  readonly resets = new Map<string, SimTime>();
  /** Set once the program has taken its last step. */
  endedAt: SimTime = NEVER;
  private readonly kept: Call[] = [];
  private readonly unended = new Map<number, Call>();
  private readonly waiters = new Set<Waiter>();
  /** Those whose waiting is over. They are told once the window is lived. */
  private due: Waiter[] = [];
  /** The first workload waits for `start-times-from`, and all later steps wait with it. */
  private workloadsFrom: SimTime = 0;
  private lastUnkept = 0;
  private lastAdmitted: SimTime = 0;

  constructor(
    planned: Scenario,
    private readonly steps: Step[] = [],
  ) {
    super({ ...planned, steps });
  }

  /** Whether anybody waits for time to pass. */
  get isAwaited(): boolean {
    return this.waiters.size > 0 || this.hasEnded;
  }

  /** Whether anybody is to be told something. */
  get hasEnded(): boolean {
    return this.due.length > 0;
  }

  /** When what is asked for now reaches a node. */
  get soonest(): SimTime {
    return Math.max(this.now + this.distanceNs, this.clock(), this.workloadsFrom, BOOT_NS);
  }

  /** Gives a step its place. It has yet to begin. */
  add<Kind extends Step>(step: Kind, isKept = true): Call<Kind> {
    const call = { step, index: isKept ? this.steps.push(step) - 1 : --this.lastUnkept, startedAt: NEVER };
    if (isKept) this.kept.push(call);
    this.unended.set(call.index, call);
    return call;
  }

  type(call: Call<CommandStep>, author: Author, limitNs?: number): void {
    const { step, index } = call;
    const { lab } = this.scenario;
    if (step.workload !== undefined) this.workloadsFrom = lab.startTimesFrom ?? 0;
    const at = (call.startedAt = this.soonest);
    const head = { step, index, startedAt: at, firstAt: at, author, limitNs };
    call.checked = inCalendarOf(lab, () => this.beginCommand(head)).checked;
  }

  /** Begins a checked workload whose clients are functions of the program. */
  announce(call: Call<CommandStep>): void {
    this.workloadsFrom = this.scenario.lab.startTimesFrom ?? 0;
    call.checked = this.beginWorkload(call.step, undefined, (call.startedAt = this.soonest));
  }

  /** Begins a fault or a lift. `leader` names a group's leader where no node has the group's clients. */
  begin(call: Call, leader?: string): void {
    this.beginOther(call.step, call.index, (call.startedAt = this.soonest), leader);
  }

  /** When a wait of `ns` that begins now is over. */
  endOfWait(ns: number): SimTime {
    return Math.max(this.now, this.clock(), this.askAt(this.workloadsFrom)) + ns;
  }

  /** The moment for the program to ask for a step that is to begin at `at`. */
  askAt(at: SimTime): SimTime {
    return at === NEVER ? at : at - this.distanceNs;
  }

  /** What a step has come to so far. One that goes on has no end, and a checked workload has its history until now. */
  resultOf({ step, index, startedAt, result, checked }: Call, isInterrupted = false): StepResult {
    if (result !== undefined) return result;
    const stdout = checked?.run.historyText(isInterrupted) ?? '';
    const head = { step, index, startedAt, stdout, stderr: '', complaints: [], exit: stdout === '' ? -1 : 0 };
    return checked ? { ...head, endedAt: this.now, ...this.circumstancesOf(checked) } : { ...head, endedAt: NEVER };
  }

  /** Those of all steps that have begun. */
  resultsSoFar(): StepResult[] {
    return this.kept.filter(({ startedAt }) => startedAt < NEVER).map((call) => this.resultOf(call));
  }

  /** Ends a wait, or a checked workload whose clients are not to read any more. */
  close(call: Call, result: Partial<StepResult> = {}, isInterrupted = false): void {
    if (call.checked !== undefined) this.finalReads.end(call.checked, this.now);
    this.report({ ...this.resultOf(call, isInterrupted), endedAt: this.now, ...result });
  }

  /** Numbers a call of a client with a socket. */
  nextClientCall(): number {
    const call = this.nextCall();
    this.workloads.sideEffects.claim(call, OWN_CLIENT);
    return call;
  }

  /** Admits what such a client does, each at a moment of its own. */
  admit(node: number, body: AnyRecord): void {
    this.lastAdmitted = Math.max(this.soonest, this.lastAdmitted + 1);
    this.orders.add({ node, at: this.lastAdmitted, body });
  }

  /** Gives every host the images of an archive, in base64, as `docker load` does. */
  loadImages(content: string): void {
    const { images, nodes } = this.scenario.lab;
    const query = { quiet: '1', ...(hasRealImages(images) ? { simulated: '1' } : {}) };
    const request = { method: 'POST', path: '/images/load', query, body: null, content };
    nodes.forEach(({ kind }, node) => {
      if (kind !== 'host') return;
      const body = recordOf(hostInputs, { type: 'ApiCalled', call: this.nextCall(), line: '', request });
      this.orders.add({ node, at: BOOT_NS, body });
    });
  }

  /** `dueAt` is asked after each window, and by `finishDue`. */
  waitFor(dueAt: Waiter['dueAt'], end: Waiter['end']): void {
    this.waiters.add({ dueAt, end });
  }

  finishDue(): void {
    for (const waiter of this.waiters) {
      const at = waiter.dueAt();
      if (at > this.livedUntil) continue;
      this.now = Math.max(this.now, at);
      this.waiters.delete(waiter);
      this.due.push(waiter);
    }
  }

  /** Nobody will live on: those who still wait are told so. */
  abandon(): void {
    this.due.push(...this.waiters);
    this.waiters.clear();
    this.tell();
  }

  /** Tells those whose waiting is over; whether there was anybody. */
  tell(): boolean {
    const { due } = this;
    this.due = [];
    for (const { end } of due) end();
    return due.length > 0;
  }

  override wakeAt(): SimTime {
    let at = super.wakeAt();
    for (const { dueAt } of this.waiters) at = Math.min(at, dueAt());
    return at;
  }

  override windowEnded(until: SimTime): void {
    super.windowEnded(until);
    this.now = Math.max(this.now, this.livedUntil - this.distanceNs);
    this.finishDue();
  }

  /** Whoever has been answered goes on before any more time passes. */
  done(): boolean {
    return this.hasEnded || this.waiters.size === 0;
  }

  stepsEndAt(): SimTime {
    return this.endedAt;
  }

  upcoming(): readonly [readonly string[] | undefined, SimTime] {
    return this.resets.size === 0 ? [undefined, NEVER] : [[...this.resets.keys()], Math.max(...this.resets.values())];
  }

  protected override hearOther(node: number, record: HistoryRecord): void {
    this.heard?.push({ node, record });
  }

  protected commandEnded(_running: unknown, result: StepResult): void {
    this.report(result);
  }

  protected override report(result: StepResult): void {
    const call = this.unended.get(result.index);
    if (call !== undefined) call.result = result;
    this.unended.delete(result.index);
  }
}
