// The workloads of a lab. A test has no known last step, so a checked workload is judged as soon as its final reads
// have settled, and again if something disturbs its servers later.

import { encodeHistory } from '@netreel/checkers';
import { EXIT, UserError } from '@netreel/errors';
import { WITHOUT_EVIDENCE, type DoubtedRun, type EvaluatedWorkload, evaluateWorkload } from '@netreel/lab';
import { MINUTE, NEVER, SECOND, type SimTime } from '@netreel/sim';
import { type Check, Measuring } from '@netreel/views';
import type { CommandStep, Group, Scenario, StepResult } from '@netreel/world';
import type { Driver } from '../driver.js';
import { millisecondsOf } from '../duration.js';
import type { Call, LabOperator } from '../lab-operator.js';
import type { PlannedLab } from '../options.js';
import type { Steps } from '../steps.js';
import type { WorkloadOptions } from '../types/workload.js';
import type { CommandRun } from '../workload.js';
import { ClientsInTest } from './clients.js';
import { type ReadWorkload, readWorkload } from './read-workload.js';

interface WorkloadLab {
  /**
   * Notes a check that has not passed. `plan` may have passwords that it quotes. `scenario` has the workload's demands,
   * if steps alone can repeat it.
   */
  errorOf(check: Check, plan: string, since: SimTime, scenario?: Scenario): Error;
  soFar(): DoubtedRun;
  faultEnds(): readonly SimTime[];
}

interface Workload extends ReadWorkload {
  readonly call: Call<CommandStep>;
  clients?: ClientsInTest;
  /** Resolves after its latest verdict, whichever that is. */
  judged?: Promise<unknown>;
  /** It has failed, or a command has reset its data. */
  isOver?: true;
}

/** A failing workload waits so long for the rest of the test, which may still lift a fault. */
const REPAIR_MAX_NS = 5 * MINUTE;

const NO_REQUEST = { reason: 'it sent no request', remedy: 'raise its rate, or lengthen it' };

export class Workloads {
  private readonly checked: Workload[] = [];
  private readonly warnings = new Set<string>();
  private readonly operator: LabOperator;
  private hasFailed = false;

  constructor(
    private readonly planned: PlannedLab,
    private readonly driver: Driver,
    private readonly steps: Steps,
    private readonly lab: WorkloadLab,
  ) {
    this.operator = driver.operator;
  }

  get groups(): Group[] {
    return this.checked.flatMap(({ step }) => step.workload!.group ?? []);
  }

  /** Undefined unless the group's clients run in the test. */
  leaderOf(group: string): string | undefined {
    return this.checked
      .filter(({ step }) => step.workload!.group?.name === group)
      .at(-1)
      ?.clients?.leader?.();
  }

  /** Returns its history, the runs of its commands, or the figures of its requests. Throws if a check of it fails. */
  async run(options: WorkloadOptions): Promise<unknown> {
    const { operator, planned } = this;
    const read = readWorkload(options, this.checked.length + 1, planned, this.driver.tables());
    const { commands, name } = read.step.workload!;
    if (commands !== undefined && this.lab.soFar().isDisturbed) {
      throw new UserError(EXIT.wrong, 'workload.commands: explore pauses its faults for them only in a scenario file');
    }
    const workload: Workload = { ...read, call: operator.add(read.step) };
    const { call } = workload;
    if (read.functions.size > 0) operator.announce(call);
    else operator.type(call, { isLoad: true, index: call.index, startedAt: operator.soonest });
    if (call.checked !== undefined) {
      this.checked.push(workload);
      const history = this.runChecked(workload);
      workload.judged = history.catch(() => undefined);
      return await history;
    }
    const result = await this.steps.endOf(call);
    if (result === undefined) throw new UserError(EXIT.wrong, `the lab ended before the workload ${name} did`);
    this.conclude(workload, this.evaluate(workload));
    if (commands !== undefined) return runsOf(result);
    const [figures] = new Measuring(planned).end([result], operator.now, String).figures.workloads ?? [];
    if (figures !== undefined) return figures;
    const subject = { kind: 'run', rule: `workload ${name}` } as const;
    const check = { subject, state: 'undecided', detail: 'it has no figures', doubt: NO_REQUEST } as const;
    throw this.lab.errorOf(check, '', call.startedAt);
  }

  /** Brings the checks of these workloads to their end, and throws for one that fails. */
  async reset(names: readonly string[]): Promise<void> {
    const known = this.checked.map(({ step }) => step.workload!.name);
    if (!Array.isArray(names) || names.some((name: string) => !known.includes(name))) {
      const problem = `expected a list of earlier workloads; there are ${known.join(', ') || 'none'}`;
      throw new UserError(EXIT.wrong, `resets: ${problem}`);
    }
    const named = this.checked.filter((_, place) => names.includes(known[place]!));
    const earlier = Promise.all(named.map(({ judged }) => judged));
    const ended = earlier.then(async () => {
      await this.judgeAgain(named.filter((each) => this.canRepeat(each) && each.call.judgedAt! < this.operator.now));
      for (const each of named) this.close(each);
    });
    for (const each of named) each.judged = ended.catch(() => undefined);
    await ended;
  }

  /** At the end of the test, judges again those that were disturbed after they had passed. Undefined for none. */
  finish(): Promise<undefined> | undefined {
    const due = this.checked.filter((each) => this.canRepeat(each) && this.isDisturbedSince(each, each.call.judgedAt!));
    if (due.length === 0) return undefined;
    for (const each of this.checked)
      if (!due.includes(each)) this.operator.finalReads.workloads.delete(each.call.checked!);
    this.operator.endedAt = this.operator.soonest;
    return this.judgeAgain(due);
  }

  private async runChecked(workload: Workload): Promise<unknown> {
    const { call } = workload;
    await this.firstFinalReads(workload);
    let evaluated = this.evaluate(workload);
    const mayRecover =
      this.steps.openCount > 0 && call.result === undefined && this.isDisturbedSince(workload, call.startedAt);
    if (evaluated.judged?.verdict !== 'passed' && mayRecover) {
      const until = this.operator.now + REPAIR_MAX_NS;
      // A test that is between two calls has begun the next one a second later.
      while (this.steps.openCount > 0 && this.operator.now < until) await this.driver.waitUntil(() => false, SECOND);
      await this.settle(workload);
      evaluated = this.evaluate(workload);
    }
    call.judgedAt = this.operator.now;
    this.conclude(workload, evaluated);
    return evaluated.judged!.history.operations.map((each) => ({
      ...each,
      start: millisecondsOf(each.start),
      end: millisecondsOf(each.end),
    }));
  }

  private async firstFinalReads(workload: Workload): Promise<void> {
    const { driver, operator } = this;
    const { call, plan, functions } = workload;
    if (functions.size === 0) return this.finalReadsAfter(call, 0, call.startedAt - operator.now + plan!.forNs);
    workload.clients = new ClientsInTest(driver, call.checked!.run, functions, () => this.lab.faultEnds());
    await workload.clients.start(plan!, (history) => operator.close(call, { exit: 0, stdout: encodeHistory(history) }));
  }

  /** Has the final reads repeated. The operator decides when, as for a scenario's `resets` or its last step. */
  private async settle({ call }: Workload): Promise<void> {
    const { operator } = this;
    const checked = call.checked!;
    const { recordName, finalReadCount } = checked.run;
    if (operator.endedAt === NEVER) operator.resets.set(recordName, operator.soonest);
    await this.driver.waitUntil(() => checked.orderedAt !== undefined || call.result !== undefined);
    operator.resets.delete(recordName);
    await this.finalReadsAfter(call, finalReadCount, 0);
    // Its clients stay, and may read again.
    if (operator.endedAt === NEVER) delete checked.orderedAt;
  }

  /** Waits for the end of more than `count` final reads, which begin in `ns`. Clients that take too long are ended. */
  private async finalReadsAfter(call: Call<CommandStep>, count: number, ns: number): Promise<void> {
    const isDone = (): boolean => call.checked!.run.finalReadCount > count || call.result !== undefined;
    await this.driver.waitUntil(isDone, ns + call.step.workload!.finalReadsNs! + this.planned.stepLimitNs);
    if (!isDone()) this.operator.close(call, {}, true);
  }

  private async judgeAgain(due: readonly Workload[]): Promise<undefined> {
    await Promise.all(due.map((each) => this.settle(each)));
    for (const workload of due) {
      const evaluated = this.evaluate(workload);
      // A test may leave its servers broken, once their data has been checked.
      if (evaluated.judged?.anomaly?.kind === 'no final read')
        this.warn(workload, 'no target answered after the last fault');
      else this.conclude(workload, evaluated);
    }
    return undefined;
  }

  /** A queue's final reads have drained it. After a failure the test has its answer. */
  private canRepeat({ call, plan, isOver }: Workload): boolean {
    const hasRead = plan!.operations.some(({ type }) => type === 'read' || type === 'subscribe');
    return hasRead && call.judgedAt !== undefined && !isOver && !this.hasFailed;
  }

  private isDisturbedSince({ call }: Workload, at: SimTime): boolean {
    const effects = this.operator.workloads.sideEffects.concerning(call.checked!.run);
    return effects.some(({ kind, until }) => kind !== 'reached' && until >= at);
  }

  private evaluate({ call, availability, clients }: Workload): EvaluatedWorkload {
    const soFar = this.lab.soFar();
    // A test's clients begin their final reads right after their work, so the end of the steps must not wait for them.
    const results = soFar.results.map((each) => (each.sideEffects ? { ...each, readAt: each.startedAt } : each));
    const own = results.find(({ index }) => index === call.index)!;
    const evaluated = evaluateWorkload(own, { ...soFar, results, scenario: { ...soFar.scenario, availability } });
    const doubt = this.driver.hasDrawnSteps ? undefined : clients?.doubt;
    const doubted = (check: Check): Check =>
      doubt && check.state === 'passed' && check.subject.kind === 'workload'
        ? { subject: check.subject, state: 'undecided', detail: WITHOUT_EVIDENCE, doubt }
        : check;
    return { ...evaluated, checks: evaluated.checks.map(doubted) };
  }

  private conclude(workload: Workload, { checks, gaps }: EvaluatedWorkload): void {
    for (const gap of gaps) this.warn(workload, gap);
    const failure = checks.find(({ state }) => state === 'failed') ?? checks.find(({ state }) => state !== 'passed');
    if (failure === undefined) return;
    this.hasFailed = true;
    this.close(workload);
    const { plan, step, call, availability } = workload;
    throw this.lab.errorOf(failure, JSON.stringify(plan ?? step), call.startedAt, this.scenarioWith(availability));
  }

  /** Undefined if the test's functions have been clients. */
  private scenarioWith(availability: Workload['availability']): Scenario | undefined {
    if (this.checked.some(({ functions }) => functions.size > 0)) return undefined;
    const { scenario } = this.operator;
    const steps = scenario.steps.map((each) => this.checked.find(({ step }) => step === each)?.asInScenario() ?? each);
    return { ...scenario, steps, availability };
  }

  private close(workload: Workload): void {
    workload.isOver = true;
    this.operator.close(workload.call);
  }

  private warn({ step }: Workload, gap: string): void {
    const warning = `workload ${step.workload!.name}: ${gap}`;
    if (!this.warnings.has(warning)) process.emitWarning(warning);
    this.warnings.add(warning);
  }
}

const runsOf = ({ commands }: StepResult): CommandRun[] =>
  commands!.runs.map(({ command, startedAt, endedAt, ...ending }) => ({
    ...command,
    start: millisecondsOf(startedAt),
    end: millisecondsOf(endedAt),
    ...ending,
  }));
