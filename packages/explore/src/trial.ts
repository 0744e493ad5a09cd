// One trial of a search: a scenario that runs without a recorded history and is evaluated by the usual checks.

import { NodeMaker } from '@netreel/host';
import { type CutOffRows, CutOffs, labGuests } from '@netreel/guests';
import { type AnyRecord, BrokenAssertion, type SimTime, Underlay, formatTime } from '@netreel/sim';
import { type ReachFilter, judgeReach, surveyReach } from '@netreel/reach';
import { CaveatCollector, Judge, type LabFold, liveLab } from '@netreel/views';
import { type Ending, ForkedOperator, type Operator, type Scenario, ScenarioOperator, type Step, World,
  isAnswerEvent } from '@netreel/world';
import { questionsOf } from '@netreel/lab';
import { DrillWatch, type WatchOrder } from './drill/watch.js';
import { CoverageProbe, type Features } from './guidance/probe.js';
import { inventoryOf } from './inventory.js';
import { type Phase, Phases } from './phases.js';
import { type Failure, type FailureSignature, TIMED_OUT, type Verdict, isSame, kindOf, verdictOf } from './verdict.js';

/** From `at` on, random numbers come from `seed`. */
export interface Branch {
  readonly at: SimTime;
  readonly seed: number;
}

export interface TrialOptions {
  readonly branch?: Branch | undefined;
  /** The trial ends as soon as this failure occurs. */
  readonly until?: FailureSignature | undefined;
  readonly phases?: readonly Phase[] | undefined;
  /** The recorded kills of the run whose past this trial repeats. */
  readonly cutOffs?: CutOffRows | undefined;
  readonly inventory?: true;
  readonly drill?: WatchOrder | undefined;
  /** Wall time that each schedule may take. */
  readonly limitMs?: number | undefined;
}

/**
 * Keeps the last trial's lab reachable. When the last object of a hidden class is collected, V8 discards the class and
 * all code optimised for it, so each trial would compile most of that code again.
 */
const kept: { world?: World } = {};

/** Runs a scenario to its end. Apart from a time-out, the verdict is a function of the scenario and the options. */
export function runTrial(scenario: Scenario, options: TrialOptions = {}): Verdict {
  const { branch, cutOffs, inventory } = options;
  const run = new TrialRun(scenario, branch, cutOffs);
  const verdict = run.finish(options);
  run.close();
  return inventory === true ? { ...verdict, inventory: inventoryOf(run.fold) } : verdict;
}

/** A trial in progress. It can run up to a moment before its `meanwhile` steps are chosen. */
export class TrialRun {
  /** The scenario's `meanwhile` steps, which `addSteps` extends. */
  private readonly meanwhile: Step[];
  private readonly scenario: Scenario;
  private readonly operator: ScenarioOperator;
  private readonly driver: Operator;
  private readonly maker: NodeMaker;
  private readonly world: World;
  private readonly judge: Judge;
  private readonly caveats: CaveatCollector;
  readonly fold: LabFold;
  /** The probe starts at the first fault, since the set-up has the same coverage in every trial. */
  private probe: CoverageProbe | undefined;
  private readonly lookaheadNs: number;

  constructor(given: Scenario, private readonly branch?: Branch, private readonly cutOffs?: CutOffRows) {
    this.meanwhile = [...given.meanwhile ?? []];
    const scenario = this.scenario = { ...given, meanwhile: this.meanwhile };
    this.operator = new ScenarioOperator(scenario);
    this.driver = branch === undefined ? this.operator : branched(scenario, this.operator, branch);
    const maker = this.maker =
      new NodeMaker(labGuests(new CutOffs(cutOffs, cutOffs && branch?.at)));
    // `never` and `sometimes` can match any record. The other checks need few, so the rest are not created.
    const asksForRecords = (scenario.never?.length ?? 0) + (scenario.sometimes?.length ?? 0) > 0;
    this.caveats = new CaveatCollector(scenario.lab);
    this.world = new World(scenario.lab, {
      become: (machine) => maker.become(machine),
      recording: asksForRecords
        || ((event) => this.probe !== undefined || isAnswerEvent(event) || judge.watches(event)
          || CaveatCollector.watches(event)),
      sink: (commit, node) => {
        this.caveats.see(commit, node);
        for (const record of commit.records) {
          judge.see({ node, record });
          if (record.kind === 'event') this.probe?.event(node, record.body.type);
        }
      },
      onMessage: (record, node) => { if (!asksForRecords && judge.watches(record.body)) judge.see({ node, record }); },
    });
    this.lookaheadNs = Underlay.of(scenario.lab).lookaheadNs;
    const { always, never, sometimes } = questionsOf(scenario, [], 0);
    const fold = this.fold = liveLab(scenario.lab, maker.nodes);
    const judge = new Judge(scenario.lab, fold, { always, never, sometimes, moments: [] });
    this.judge = judge;
    this.operator.onResult = (result) => {
      for (const moment of questionsOf({ ...scenario, eventually: [] }, [result], 0).moments) judge.add(moment);
    };
  }

  /** Executes every window that ends no later than `at`. */
  runUntil(at: SimTime): void {
    while (this.nextAt() + this.lookaheadNs <= at) {
      if (this.step() !== undefined) return;
    }
  }

  /** Adds `meanwhile` steps. None may lie before the moment that the trial has reached. */
  addSteps(steps: readonly Step[]): void {
    this.meanwhile.push(...steps);
  }

  finish(options: TrialOptions): Verdict {
    const { world, maker, judge, operator: { results } } = this;
    const watch = options.drill && new DrillWatch(options.drill, { world, maker, judge, results });
    const judged = this.judgeToEnd(options, watch);
    const observation = watch?.observation();
    const verdict = observation === undefined ? judged : { ...judged, observation };
    const caveats = this.caveats.groups();
    return caveats.length === 0 ? verdict : { ...verdict, caveats };
  }

  private judgeToEnd({ until, phases: given, limitMs = Infinity }: TrialOptions, watch?: DrillWatch): Verdict {
    const startedMs = performance.now();
    const { scenario, operator, world, judge } = this;
    const phases = given === undefined ? undefined : new Phases(given, judge, this.fold);
    let ending: Ending | undefined;
    const features: Features[] = [];
    const probedFrom = (until === undefined && watch === undefined ? this.meanwhile[0]?.at : undefined) ?? Infinity;
    try {
      while (ending === undefined) {
        const next = this.nextAt();
        watch?.before(next);
        if (phases?.isOver(next) === true) break;
        if (performance.now() - startedMs > limitMs * (phases?.begun ?? 1)) {
          return this.aborted({ ...TIMED_OUT, detail: `the run was still at ${formatTime(world.until)} after its limit `
            + `of ${Math.ceil(limitMs / 1000)} s of wall time` }, phases);
        }
        if (next + this.lookaheadNs > probedFrom) this.probe ??= new CoverageProbe(this.fold);
        if (this.probe !== undefined && features.length + 1 < (phases?.begun ?? 1)) features.push(this.probe.take());
        ending = this.step();
        this.probe?.windowEnded(world.until);
        if (until !== undefined && judge.violations().some(({ name, detail, trouble = kindOf(detail) }) =>
          isSame(until, { check: name, trouble }))) break;
      }
    } catch (error) {
      if (!(error instanceof BrokenAssertion)) throw error;
      // A broken assertion is a bug of the simulator, and is reported as a failure.
      return this.aborted({ check: 'netreel', trouble: kindOf(error.message), detail: error.message }, phases);
    }
    operator.abandon(world.until);
    kept.world = world;
    if (this.probe !== undefined) features.push(this.probe.take());
    for (const moment of questionsOf(scenario, [], world.until).moments) judge.add(moment);
    if (phases === undefined) {
      const judgements = [...judge.end(world.until),
        ...judgeReach(operator.results, (at, filter) => this.reachAt(at, filter))];
      return { ...verdictOf(scenario, operator.results, ending ?? 'done', judgements, world.until), features };
    }
    if (ending !== undefined) phases.isOver(world.until);
    const { begun: schedules, hasRecovered } = phases;
    return { ...verdictOf({ ...scenario, steps: [], meanwhile: [] }, [], 'done', judge.end(world.until), world.until),
      features, series: { schedules, hasRecovered } };
  }

  close(): void {
    this.maker.close();
  }

  /** Probes would change the trial, so it is repeated for them. */
  private reachAt(at: SimTime, filter: ReachFilter): ReturnType<typeof surveyReach> {
    const copy = new TrialRun(this.scenario, this.branch, this.cutOffs);
    try {
      copy.runUntil(at);
      return surveyReach(copy.world, copy.maker.nodes, filter);
    } finally {
      copy.close();
    }
  }

  private aborted(failure: Omit<Failure, 'at'>, phases: Phases | undefined): Verdict {
    const at = this.world.until;
    return { failures: [{ ...failure, at }], reached: [], missed: [], virtualNs: at, quiet: [0, 0],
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

function branched(scenario: Scenario, operator: Operator, { at, seed }: Branch): Operator {
  const body = { type: 'SeedChanged', seed } as AnyRecord;
  const orders = scenario.lab.nodes.map((_, node) => ({ node, at, body }));
  const nothing = new ScenarioOperator({ ...scenario, steps: [], meanwhile: [] });
  return new ForkedOperator(operator, { at, orders, alone: false }, nothing);
}
