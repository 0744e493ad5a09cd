// One trial of a search: a scenario that runs without a recorded history and is evaluated by the usual checks.

import { SubscriptionLog, latestLinesOf } from '@netreel/observe';
import { type Guests, NodeMaker } from '@netreel/host';
import { type CutOffRows, CutOffs, labGuests } from '@netreel/guests';
import { type AnyRecord, BrokenAssertion, NEVER, type Recording, type SimTime, Underlay,
  failureText, formatTime } from '@netreel/sim';
import { type ReachFilter, surveyReach } from '@netreel/reach';
import { CaveatCollector, type CaveatGroup, type Check, FreeWorkLog, Judge, type LabFold, Measuring, liveLab,
  withoutNumbers } from '@netreel/views';
import { type CommitSink, type Ending, ForkedOperator, type Operator, STEP_CALLS_FROM, type Scenario, ScenarioOperator,
  type Step, World, hasDrawnSteps, isAnswerEvent, isWorkload, sideBySide } from '@netreel/world';
import { type JudgedRun, NameCollector, type RunObserver, type Simulated, cpuObserver, expectsNoAnswer,
  findMechanisms, questionsOf, takeMeasures, workloadCaveats } from '@netreel/lab';
import type { Failure } from './failure.js';
import { stepTimesOf } from './fault-span.js';
import type { Branch, Job } from './job.js';
import { Phases } from './phases.js';
import { StackProbe } from './probes/stacks.js';
import { TimeSplit } from './time-split.js';
import { TrialProbes } from './probes/all.js';
import { needsSubscriptions } from './probes/drill.js';
import { isSame } from './signature.js';
import { SIMULATOR, TIMED_OUT, type TrialResult, verdictOf } from './trial-result.js';

export type TrialOptions = Omit<Job, 'scenario' | 'files'>;

/** What a trial is made with, beside its scenario. */
export interface TrialParts {
  readonly branch?: Branch | undefined;
  readonly drill?: Job['drill'];
  readonly stacks?: Job['stacks'];
  /** The recorded kills of the run whose past this trial repeats. */
  readonly cutOffs?: CutOffRows | undefined;
  /** For a lab that a function acts on: its operator, its guests, and the recorder of its history. */
  readonly beside?: Operator;
  readonly guests?: Guests;
  readonly sink?: CommitSink;
  readonly computed?: RunObserver['computed'];
}

/**
 * Keeps the last trial's lab reachable. When the last object of a hidden class is collected, V8 discards the class and
 * all code optimised for it, so each trial would compile most of that code again.
 */
const kept: { world?: World } = {};

/** Runs a scenario to its end. Apart from a time-out, the verdict is a function of the scenario and the options. */
export function runTrial(scenario: Scenario, options: TrialOptions = {}): TrialResult {
  const run = new TrialRun(scenario, options);
  const verdict = run.finish(options);
  run.close();
  return verdict;
}

/** A trial in progress. It can run up to a moment before its `meanwhile` steps are chosen. */
export class TrialRun {
  /** The scenario's `meanwhile` steps, which `addSteps` extends. */
  private readonly meanwhile: Step[];
  readonly scenario: Scenario & { steps: readonly Step[] };
  readonly operator: ScenarioOperator;
  private readonly driver: Operator;
  private readonly guests: Guests;
  private readonly ownGuests: ReturnType<typeof labGuests> | undefined;
  readonly maker: NodeMaker;
  readonly world: World;
  private readonly judge: Judge;
  readonly caveats: CaveatCollector;
  private readonly names: NameCollector | undefined;
  private readonly measuring: Measuring | undefined;
  readonly fold: LabFold;
  private probes: TrialProbes | undefined;
  private readonly stacks: StackProbe | undefined;
  /** A server may hide that an error of the simulator has ended one of its processes. By text: a node that had it. */
  private readonly internalErrors = new Map<string, string>();
  private split: TimeSplit | undefined;
  readonly subscriptions = new SubscriptionLog();
  private readonly lookaheadNs: number;
  private sink: CommitSink | undefined;
  /** What the checks of the whole lab said when the steps had ended, if final reads follow. */
  private beforeSettling: readonly Check[] | undefined;

  constructor(given: Scenario, private readonly parts: TrialParts = {}) {
    const { branch, cutOffs, beside, guests, sink, computed } = parts;
    this.sink = sink;
    this.meanwhile = [...given.meanwhile ?? []];
    const scenario = this.scenario = { ...given, meanwhile: this.meanwhile };
    this.operator = new ScenarioOperator(scenario, beside === undefined ? 0 : STEP_CALLS_FROM);
    // A drill explains a failed start itself, by what it observes afterwards.
    if (parts.drill !== undefined) this.operator.endsEarly = false;
    this.driver = beside !== undefined ? sideBySide(beside, this.operator)
      : branch === undefined ? this.operator : branched(scenario, this.operator, branch);
    this.stacks = parts.stacks && new StackProbe(parts.stacks, scenario.lab, () => this.maker.nodes);
    this.guests = guests
      ?? (this.ownGuests =
        labGuests(new CutOffs(cutOffs, cutOffs && branch?.at), undefined,
          { ...cpuObserver(() => this.fold, scenario, computed), inspector: this.stacks?.watch }));
    const maker = this.maker = new NodeMaker(this.guests);
    if (parts.drill && needsSubscriptions(parts.drill)) maker.onActivity = this.subscriptions.see;
    maker.onFailure = ({ node, error }) => this.internalErrors.set(failureText(error), node);
    this.caveats = new CaveatCollector(scenario.lab);
    if (scenario.steps.some(expectsNoAnswer)) this.names = new NameCollector(scenario);
    // A trial that is recorded from its start is measured from its history.
    if ((sink ?? parts.drill) === undefined && boundsFigures(scenario)) this.measuring = new Measuring(scenario);
    this.world = new World(scenario.lab, {
      become: (machine) => maker.become(machine),
      recording: this.recording(),
      sink: (commit, node) => {
        this.sink?.(commit, node);
        this.caveats.see(commit, node);
        this.names?.see(commit);
        this.measuring?.tap.see(commit, node);
        for (const record of commit.records) {
          judge.see({ node, record });
          this.probes?.see(node, record);
        }
      },
      onMessage: (record, node) => {
        if (!this.asksForRecords && judge.watches(record.body)) judge.see({ node, record });
      },
    });
    this.measuring?.network.watch(maker, this.world);
    if (this.measuring?.lacksFreeWork === true) {
      const log = maker.onFreeWork = new FreeWorkLog(scenario.lab);
      this.measuring.freeWork = log.work;
    }
    this.lookaheadNs = Underlay.of(scenario.lab).lookaheadNs;
    const { always, never, sometimes } = questionsOf(scenario, [], 0);
    const fold = this.fold = liveLab(scenario.lab, maker.nodes);
    const judge = new Judge(scenario.lab, fold, { always, never, sometimes, moments: [] });
    this.judge = judge;
    this.operator.onResult = (result) => {
      for (const moment of questionsOf({ ...scenario, eventually: [] }, [result], 0).moments) judge.add(moment);
    };
  }

  /** Executes every window that ends no later than `at`. It stops sooner before the step with this index, or `when`. */
  runUntil(at: SimTime, { step, when }: { step?: number | undefined; when?: () => boolean } = {}): void {
    const limit = (): SimTime => (step === undefined ? at : Math.min(at, this.operator.earliestStartOf(step)));
    while (this.nextAt() + this.lookaheadNs <= limit() && when?.() !== true) {
      if (this.step() !== undefined) return;
    }
  }

  /** The new steps must begin with those that have started. */
  replaceSteps(steps: readonly Step[], meanwhile?: readonly Step[]): void {
    this.scenario.steps = steps;
    if (meanwhile !== undefined) this.meanwhile.splice(0, Infinity, ...meanwhile);
  }

  /** Goes on with a scenario that would have had the same history so far, and has the same checks on it. */
  adopt(scenario: Scenario): void {
    // The nodes read secrets and start times from this object whenever they need one.
    const lab = Object.assign(this.world.lab, { privateVariables: undefined }, scenario.lab);
    Object.assign(this.scenario, scenario, { lab, meanwhile: this.meanwhile });
  }

  /** Replaces the receiver of the commits. */
  recordTo(sink: CommitSink | undefined): void {
    this.sink = sink;
    for (const machine of this.world.machines) machine.setRecording(this.recording());
  }

  /** Closes a trial that is evaluated from its recorded history. */
  end(): Omit<Simulated, 'history' | 'ending'> {
    const { operator, world: { until, windows, recordCount: records, frameCount: frames } } = this;
    this.close();
    operator.abandon(until);
    return { results: operator.results, until, windows, records, frames, caveats: this.caveats.groups(),
      faults: this.caveats.faults() };
  }

  /** Adds `meanwhile` steps. None may lie before the moment that the trial has reached. */
  addSteps(steps: readonly Step[]): void {
    this.meanwhile.push(...steps);
  }

  /** Starts what watches the rest of the trial. `finish` does so unless its caller has. */
  begin(options: TrialOptions): TrialProbes {
    const { scenario, world, fold, maker, judge, subscriptions, lookaheadNs, operator } = this;
    const { results, finalReads, script } = operator;
    const firstWorkload = scenario.steps.findIndex(isWorkload);
    return this.probes ??= new TrialProbes(
      { scenario, world, fold, maker, judge, subscriptions, results, script, lookaheadNs,
        workloadsAt: () => operator.earliestStartOf(firstWorkload),
        imageIds: () => [...this.ownGuests?.images.answers ?? []].map(([name, { id }]) => [name, id]),
        firstStepAt: options.forksAt ?? this.meanwhile[0]?.at,
        addSteps: (steps) => this.addSteps(steps), hasOrderedFinalReads: () => finalReads.hasOrdered },
      options, this.stacks);
  }

  /** Executes the next window. `begun` is the number of the trial's current schedule. */
  advance(begun = 1): Ending | undefined {
    this.probes?.before(this.world.until, this.nextAt(), begun);
    if (this.probes?.isOver() === true) return 'done';
    this.stacks?.before(this.nextAt() + this.lookaheadNs);
    const ending = this.step();
    this.probes?.windowEnded(this.world.until);
    this.split?.windowEnded(this.operator, this.world.until);
    return ending;
  }

  /** The limit of wall time counts from `startedMs`. */
  finish(options: TrialOptions, startedMs = performance.now()): TrialResult {
    const { operator: { results }, scenario } = this;
    const probes = this.begin(options);
    this.split = TimeSplit.ifWanted();
    const judged = this.judgeToEnd(options, startedMs);
    this.split?.end();
    const verdict = options.findsMechanisms ? { ...judged, failures: this.withMechanisms(judged.failures) } : judged;
    const seen = probes.end();
    // A drill judges silent members itself, and the faults that a search draws need not meet an operation.
    const caveats = [...this.caveats.groups(),
      ...options.drill ? [] : workloadCaveats(scenario, results, false),
      ...[...this.internalErrors].map(([text, node]): CaveatGroup =>
        ({ kind: 'limit', detail: `a bug of Netreel ended some work: ${text}`, subjects: [node], count: 1 }))];
    const hidesInterleavings = this.guests.runtimes?.some((each) => each.hidesInterleavings?.());
    return { ...verdict, ...seen, ...(caveats.length > 0 && { caveats }),
      ...(hidesInterleavings && { hidesInterleavings }),
      ...(this.stacks && { stacks: this.stacks.report() }),
      ...(options.inventory && stepTimesOf(results.filter(({ index }) => index < scenario.steps.length))) };
  }

  /** Runs to the end without probes, and returns what `evaluate` needs. Undefined once `isStopped`. */
  observeToEnd(isStopped: () => boolean): JudgedRun | undefined {
    while (!isStopped()) {
      this.judgeIfSettling(this.nextAt());
      const ending = this.advance();
      if (ending !== undefined) return this.judgedRun(ending);
    }
    return undefined;
  }

  private judgeToEnd({ until, drill, phases: given, limitMs = Infinity }: TrialOptions, startedMs: number):
  TrialResult {
    const { scenario, world, judge } = this;
    const phases = given === undefined ? undefined : new Phases(given, judge, this.fold);
    let ending: Ending | undefined;
    try {
      while (ending === undefined) {
        const next = this.nextAt();
        if (phases?.isOver(next) === true) break;
        if (performance.now() - startedMs > limitMs * (phases?.begun ?? 1)) {
          return this.aborted({ ...TIMED_OUT, detail: `the run was still at ${formatTime(world.until)} after its limit `
            + `of ${Math.ceil(limitMs / 1000)} s of wall time`, ...(drill && { logs: latestLinesOf(this.fold) }) },
          phases);
        }
        // A drill and a series watch the recovery for as long as they last.
        if ((drill ?? phases) === undefined) this.judgeIfSettling(next);
        ending = this.advance(phases?.begun);
        if (until === undefined || this.beforeSettling !== undefined) continue;
        if (judge.violations().some((each) => isSame(until, each))) break;
      }
    } catch (error) {
      if (!(error instanceof BrokenAssertion)) throw error;
      const cause = { id: 'exception', signature: withoutNumbers(error.message.split(':')[0]!) } as const;
      return this.aborted({ subject: SIMULATOR, cause, detail: error.message }, phases);
    }
    if (phases === undefined) return verdictOf(scenario, this.judgedRun(ending, drill !== undefined), world.until);
    const ended = this.stop(true);
    if (ending !== undefined) phases.isOver(world.until);
    const { begun: schedules, hasRecovered } = phases;
    const stepless = { ...scenario, steps: [], meanwhile: [] };
    return { ...verdictOf(stepless, { ...ended, results: [], ofLab: this.judgeAt(world.until) }, world.until),
      series: { schedules, hasRecovered } };
  }

  private judgeIfSettling(next: SimTime): void {
    const settlesFrom = this.beforeSettling ? NEVER : this.operator.settlesFrom();
    if (settlesFrom < next) this.beforeSettling = this.judgeAt(settlesFrom);
  }

  private judgedRun(ending: Ending = 'done', isOfDrill = false): JudgedRun {
    const { scenario, operator: { results }, world: { until } } = this;
    const ended = this.stop(isOfDrill || hasDrawnSteps(scenario));
    const ofLab = (ended.isCutShort ? undefined : this.beforeSettling) ?? this.judgeAt(until);
    const measured = this.measuring && takeMeasures(this.measuring, scenario, results, until);
    return { ...ended, results, ending, faults: this.caveats.faults(), ofLab, measured, names: this.names,
      reachAt: (at, filter) => this.reachAt(at, filter) };
  }

  private stop(isDisturbed: boolean): Required<Pick<JudgedRun, 'caveats' | 'isDisturbed' | 'isCutShort'>> {
    const { operator, world } = this;
    operator.abandon(world.until);
    kept.world = world;
    return { caveats: this.caveats.groups(), isDisturbed, isCutShort: operator.isCutShort };
  }

  private judgeAt(endsAt: SimTime): readonly Check[] {
    for (const moment of questionsOf(this.scenario, [], endsAt).moments) this.judge.add(moment);
    return this.judge.end(endsAt);
  }

  close(): void {
    this.maker.close();
  }

  /** `never` and `sometimes` can match any record. The other checks need few, so the rest are not created. */
  private get asksForRecords(): boolean {
    const { never, sometimes } = this.scenario;
    return this.sink !== undefined || (never?.length ?? 0) + (sometimes?.length ?? 0) > 0;
  }

  private recording(): Recording {
    return this.asksForRecords
      || ((event) => this.probes?.watches(event) === true || isAnswerEvent(event) || this.judge.watches(event)
        || CaveatCollector.watches(event) || (this.names !== undefined && NameCollector.watches(event))
        || this.measuring?.tap.watches(event) === true);
  }

  /** Probes would change the trial, so it is repeated for them. */
  private reachAt(at: SimTime, filter: ReachFilter): ReturnType<typeof surveyReach> {
    const copy = new TrialRun(this.scenario, this.parts);
    try {
      copy.runUntil(at);
      return surveyReach(copy.world, copy.maker.nodes, filter);
    } finally {
      copy.close();
    }
  }

  private withMechanisms(failures: readonly Failure[]): readonly Failure[] {
    const { scenario, operator, parts } = this;
    // A test's function cannot be repeated here.
    if (parts.beside !== undefined) return failures;
    const { branch, cutOffs, drill } = parts;
    const found = findMechanisms(failures, { scenario, results: operator.results },
      () => new TrialRun(scenario, { branch, cutOffs, drill }));
    return failures.map((failure, place) => (found[place] ? { ...failure, mechanism: found[place] } : failure));
  }

  private aborted(failure: Omit<Failure, 'at' | 'state'>, phases: Phases | undefined): TrialResult {
    const at = this.world.until;
    return { failures: [{ ...failure, state: 'failed', at }], reached: [], missed: [], virtualNs: at, quiet: [0, 0],
      series: { schedules: phases?.begun ?? 1, hasRecovered: false } };
  }

  private nextAt(): SimTime {
    const { world, driver } = this;
    return Math.min(world.planner.earliest(), driver.nextAt(), driver.wakeAt());
  }

  private step(): Ending | undefined {
    const { world, driver, judge } = this;
    judge.before(Math.min(world.planner.earliest(), driver.nextAt()));
    const ending = driver.done() ? 'done' : world.step(driver);
    judge.windowEnded(world.until);
    return ending;
  }
}

/** Whether a check bounds a figure that may be distorted. */
const boundsFigures = ({ measures = [], availability = [] }: Scenario): boolean =>
  measures.some(({ atLeast, atMost }) => atLeast ?? atMost) || availability.length > 0;

function branched(scenario: Scenario, operator: Operator, { at, seed }: Branch): Operator {
  const body = { type: 'SeedChanged', seed } as AnyRecord;
  const orders = scenario.lab.nodes.map((_, node) => ({ node, at, body }));
  const nothing = new ScenarioOperator({ ...scenario, steps: [], meanwhile: [] });
  return new ForkedOperator(operator, { at, orders, alone: false }, nothing);
}
