// One run of a search: a scenario simulated as fast as it can be, without a history, evaluated by the same checks.

import { NodeMaker } from '@netreel/host';
import { type CutOffRows, CutOffs, nodejsRepeating } from '@netreel/nodejs';
import { type AnyRecord, BrokenAssertion, type SimTime, Underlay } from '@netreel/sim';
import { Judge, type LabFold, liveLab } from '@netreel/views';
import { type Ending, ForkedOperator, type Operator, type Scenario, ScenarioOperator, type Step, World,
  isAnswerEvent } from '@netreel/world';
import { questionsOf } from '@netreel/lab';
import { CoverageProbe, type Features } from './guidance/probe.js';
import { inventoryOf } from './inventory.js';
import { type Stretch, Stretches } from './stretches.js';
import { type FailureSignature, type Verdict, isSame, kindOf, verdictOf } from './verdict.js';

/** From `at` on chance follows another seed. */
export interface Branch {
  readonly at: SimTime;
  readonly seed: number;
}

export interface TrialOptions {
  readonly branch?: Branch | undefined;
  /** The run is over as soon as this has failed. */
  readonly until?: FailureSignature | undefined;
  readonly stretches?: readonly Stretch[] | undefined;
  /** Programs that a limit of the machine ended in the run whose past this one repeats. */
  readonly cutOffs?: CutOffRows | undefined;
  readonly inventory?: true;
}

/**
 * The lab of the last run, held and never asked. With the last object of a shape V8 drops the shape, and all code that
 * was optimised for it: runs one after the other would have most of it compiled again and again.
 */
const kept: { world?: World } = {};

/** Simulates a scenario to its end. The same scenario has the same verdict, always. */
export function runTrial(scenario: Scenario, { branch, until, stretches, cutOffs, inventory }: TrialOptions = {}):
Verdict {
  const life = new Life(scenario, branch, cutOffs);
  const verdict = life.finish(until, stretches);
  life.close();
  return inventory === true ? { ...verdict, inventory: inventoryOf(life.fold) } : verdict;
}

/** A scenario on its way. It may be lived up to a moment before anybody knows what happens meanwhile. */
export class Life {
  /** Everything before was lived. */
  private readonly meanwhile: Step[];
  private readonly scenario: Scenario;
  private readonly operator: ScenarioOperator;
  private readonly driver: Operator;
  private readonly maker: NodeMaker;
  private readonly world: World;
  private readonly judge: Judge;
  readonly fold: LabFold;
  /** Present from the first disturbance on: the set-up covers the same in every run. */
  private probe: CoverageProbe | undefined;
  private readonly lookaheadNs: number;

  constructor(given: Scenario, branch?: Branch, cutOffs?: CutOffRows) {
    this.meanwhile = [...given.meanwhile ?? []];
    const scenario = this.scenario = { ...given, meanwhile: this.meanwhile };
    this.operator = new ScenarioOperator(scenario);
    this.driver = branch === undefined ? this.operator : branched(scenario, this.operator, branch);
    const maker = this.maker =
      new NodeMaker({ nodejs: nodejsRepeating(new CutOffs(cutOffs, cutOffs && branch?.at)) });
    // Whatever record a scenario may ask for has to be there; the checks need few of them.
    const asksForRecords = (scenario.never?.length ?? 0) + (scenario.sometimes?.length ?? 0) > 0;
    this.world = new World(scenario.lab, {
      become: (machine) => maker.become(machine),
      recording: asksForRecords
        || ((event) => this.probe !== undefined || isAnswerEvent(event) || judge.watches(event)),
      sink: ({ records }, node) => {
        for (const record of records) {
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

  /** Lives every window that ends before `at`: nothing of that moment is decided yet. */
  liveUntil(at: SimTime): void {
    while (this.nextAt() + this.lookaheadNs <= at) {
      if (this.step() !== undefined) return;
    }
  }

  /** What happens beside the steps from here on. */
  befall(steps: readonly Step[]): void {
    this.meanwhile.push(...steps);
  }

  finish(until?: FailureSignature, parts?: readonly Stretch[]): Verdict {
    const { scenario, operator, world, judge } = this;
    const stretches = parts === undefined ? undefined : new Stretches(parts, judge, this.fold);
    let ending: Ending | undefined;
    const features: Features[] = [];
    const probedFrom = (until === undefined ? this.meanwhile[0]?.at : undefined) ?? Infinity;
    try {
      while (ending === undefined) {
        const next = this.nextAt();
        if (stretches?.isOver(next) === true) break;
        if (next + this.lookaheadNs > probedFrom) this.probe ??= new CoverageProbe(this.fold);
        if (this.probe !== undefined && features.length + 1 < (stretches?.begun ?? 1)) features.push(this.probe.take());
        ending = this.step();
        this.probe?.windowEnded(world.until);
        if (until !== undefined && judge.violations().some(({ name, detail }) =>
          isSame(until, { check: name, trouble: kindOf(detail) }))) break;
      }
    } catch (error) {
      if (!(error instanceof BrokenAssertion)) throw error;
      // The search has found a mistake of the simulation itself.
      return { failures: [{ check: 'netreel', trouble: kindOf(error.message), detail: error.message, at: world.until }],
        reached: [], missed: [], virtualNs: world.until, quiet: [0, 0],
        lived: { schedules: stretches?.begun ?? 1, isWhole: false } };
    }
    operator.abandon(world.until);
    kept.world = world;
    if (this.probe !== undefined) features.push(this.probe.take());
    for (const moment of questionsOf(scenario, [], world.until).moments) judge.add(moment);
    if (stretches === undefined) {
      return { ...verdictOf(scenario, operator.results, ending ?? 'done', judge.end(world.until), world.until),
        features };
    }
    if (ending !== undefined) stretches.isOver(world.until);
    const { begun: schedules, isWhole } = stretches;
    return { ...verdictOf({ ...scenario, steps: [], meanwhile: [] }, [], 'done', judge.end(world.until), world.until),
      features, lived: { schedules, isWhole } };
  }

  close(): void {
    this.maker.close();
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
