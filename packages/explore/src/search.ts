// The search itself: runs a scenario again and again with other faults, and makes what fails small. That tells which of
// Docker's known bugs is behind it; from there on that one is mended in all runs, so that it hides no other. The same
// seeds find the same, however many threads there are.

import type { QuirkName } from '@netreel/sim';
import { type Budget, type Shrinking, type Trial, isSeed, shrunk, withFewerBugs } from '@netreel/world';
import type { WorkerPool } from './pool/worker-pool.js';
import type { ResultCache } from './result-cache.js';
import { type RunWishes, ScheduleRunner } from './schedule-runner.js';
import type { CoverageSummary } from './search-record.js';
import { type Schedule, Series, SeriesLength } from './series.js';
import { type Failure, type FailureSignature, type Verdict, isSame } from './verdict.js';
import type { WrittenScenario } from './written.js';

/** Something that went wrong, with as little as it takes. */
export interface Finding {
  readonly failure: Failure;
  /** The run that had it. */
  readonly run: number;
  /** What chance follows until the trial says something else. */
  readonly seed: number;
  readonly trial: Trial;
  /** The bugs of Docker without any of which it does not happen; none where it is something else. */
  readonly causes: readonly QuirkName[];
  /** Faults and commands that were drawn for that run. */
  readonly drawn: number;
  /** Runs that were made until it was found. */
  readonly after: number;
  readonly shrinkRuns: number;
}

export interface SearchHost {
  readonly pool: WorkerPool;
  readonly cache: ResultCache | undefined;
  /** Whether the time is over: no further run begins. */
  isOver(): boolean;
  /** Whether a key was pressed: what was found stays as it is. */
  isInterrupted(): boolean;
  /** Another run ended, or its result was in the cache. */
  ran(): void;
  /** A failure is made small. `tries`: runs that it has taken so far. */
  shrinking(failure: Failure, tries: number): void;
}

export interface SearchOptions {
  /** Bugs of Docker that are mended in every run. */
  readonly mended?: readonly string[];
  /** Failures stay as they were found, but for the bugs behind them. */
  readonly asFound?: boolean;
}

/** More runs than this to make one failure small are not worth it. */
export const SHRINK_RUNS_MAX = 600;
/** Lives whose failures are looked into together, whatever the number of cores. */
const LIVES = 20;

/** How many others are tried to see whether one bug is enough, and how far they are from each other. */
const OTHER_SEEDS = 5;
const SEED_STEP = 1_000_003;

/** A schedule that was lived and failed. */
interface FailedSchedule extends Schedule {
  readonly verdict: Verdict;
}

export class Search {
  /** What has to happen sometimes: whether it did in any run. */
  private readonly sometimes = new Map<string, boolean>();
  readonly findings: Finding[] = [];
  /** Runs that failed in a way that no known bug explains. */
  readonly unexplained = new Map<FailureSignature, number>();
  private readonly runner: ScheduleRunner;
  private bugs: readonly string[];
  private runs = 0;
  private readonly length = new SeriesLength();
  private calm: Verdict | undefined;

  constructor(private readonly written: WrittenScenario, private readonly host: SearchHost,
    private readonly options: SearchOptions = {}) {
    this.runner = new ScheduleRunner(written, host.pool, host.cache);
    this.bugs = written.trial.bugs.filter((bug) => options.mended?.includes(bug) !== true);
  }

  get coverage(): CoverageSummary {
    return { eventPairs: 0, tableDifferences: 0, growth: [], sometimes: Object.fromEntries(this.sometimes) };
  }

  /** How the scenario goes without any fault. */
  async undisturbed(): Promise<Verdict> {
    return this.calm = await this.verdictOf(this.written.trial);
  }

  /** Makes the runs of `seeds`; `found` is called with each finding as soon as it is small. */
  async run(budget: Budget, seeds: { readonly from: number; readonly count: number },
    found: (finding: Finding) => unknown): Promise<void> {
    const series = new Series(this.written, budget, this.calm);
    const end = seeds.from + seeds.count;
    for (let from = seeds.from; from < end && !this.host.isOver();) {
      const until = Math.min(from + LIVES * this.length.count, end);
      const failed = await this.runRound(series, from, until);
      from = until;
      for (const each of failed.sort((a, b) => a.drawn - b.drawn || a.seed - b.seed)) await this.explain(each, found);
      if (series.isPossible) this.length.adapt();
    }
  }

  /** Those that failed. */
  private async runRound(series: Series, from: number, until: number): Promise<FailedSchedule[]> {
    const failed: FailedSchedule[] = [];
    let next = from;
    const one = async (): Promise<void> => {
      while (next < until && !this.host.isOver()) {
        const first = next;
        next = Math.min(next + this.length.count, until);
        failed.push(...await this.liveAll(series, first, next));
      }
    };
    await Promise.all(Array.from({ length: this.runner.waiting }, one));
    return failed;
  }

  /** In as few lives as it takes: one that had to end before its time leaves the rest to the next. */
  private async liveAll(series: Series, from: number, until: number): Promise<readonly FailedSchedule[]> {
    const { bugs } = this;
    const failed: FailedSchedule[] = [];
    for (let next = from; next < until;) {
      const { trial, schedules, stretches } = series.life(bugs, next, until);
      const verdict = await this.verdictOf(trial, { stretches, isWanted: () => !this.host.isOver() });
      if (verdict === undefined) break;
      const { schedules: count, isWhole } = verdict.lived ?? { schedules: 1, isWhole: true };
      if (verdict.failures.length > 0) failed.push({ ...schedules[count - 1]!, verdict });
      this.length.saw(count, !isWhole);
      this.cover(verdict);
      next += count;
      this.runs += count;
      for (let each = 0; each < count; each++) this.host.ran();
    }
    return failed;
  }

  /** Finds out why a run failed, until nothing new is left of it. It may have taken what came before in that life. */
  private async explain({ seed, drawn, alone, together, verdict }: FailedSchedule,
    found: (finding: Finding) => unknown): Promise<void> {
    let failures = together === undefined ? await this.explainTrial(alone, { seed, drawn, verdict }, found)
      : await this.explainTrial(alone, { seed, drawn }, found);
    if (together !== undefined && !this.host.isInterrupted()) {
      failures = [...failures, ...await this.explainTrial(together, { seed, drawn }, found)];
    }
    for (const [signature, times] of this.unexplained) {
      if (failures.some((each) => isSame(each, signature))) this.unexplained.set(signature, times + 1);
    }
  }

  /** What is left of its failures. */
  private async explainTrial(trial: Trial, { seed, drawn, verdict }: { readonly seed: number; readonly drawn: number;
    readonly verdict?: Verdict }, found: (finding: Finding) => unknown): Promise<readonly Failure[]> {
    let disturbed = trial;
    let failures = verdict?.failures;
    while (!this.host.isInterrupted()) {
      if (failures === undefined || disturbed.bugs !== this.bugs) {
        disturbed = { ...disturbed, bugs: this.bugs };
        ({ failures } = await this.verdictOf(disturbed));
      }
      const failure = failures.find((each) => !this.isKnown(each));
      if (failure === undefined) break;
      const small = await this.shrink(disturbed, failure);
      const { bugs } = small.trial;
      const detailed = (await this.verdictOf(small.trial)).failures.find((each) => isSame(each, failure));
      const finding: Finding = { failure: detailed ?? failure, run: seed, seed: this.written.seed, trial: small.trial,
        drawn, after: this.runs, causes: bugs as readonly QuirkName[], shrinkRuns: small.tries };
      this.findings.push(finding);
      if (bugs.length === 0) this.unexplained.set(failure, 0);
      // Without the first of them it does not fail; the others may be behind something else as well.
      else this.bugs = this.bugs.filter((bug) => bug !== bugs[0]);
      await found(finding);
    }
    return failures ?? [];
  }

  private isKnown(failure: Failure): boolean {
    return [...this.unexplained.keys()].some((signature) => isSame(signature, failure));
  }

  /** As little as it takes: first the bugs behind it, then what happened. */
  private async shrink(lived: Trial, failure: Failure): Promise<{ readonly trial: Trial; readonly tries: number }> {
    const tried = { runs: 0 };
    let trial = await this.smallest(withFewerBugs(lived), failure, tried);
    if (trial.bugs.length > 1) trial = await this.withOneBug(trial, failure, tried);
    // A step that fails needs those before it.
    if (this.options.asFound !== true) {
      trial = await this.smallest(shrunk(trial, failure.isStep === true), failure, tried);
    }
    return { trial, tries: tried.runs };
  }

  /**
   * Several bugs are needed together, or only seem to be, as each changes what chance does to the others: then one of
   * them is enough under other seeds.
   */
  private async withOneBug(lived: Trial, failure: Failure, tried: { runs: number }): Promise<Trial> {
    for (let other = 1; other <= OTHER_SEEDS; other++) {
      const meanwhile = lived.meanwhile.map((step) =>
        (isSeed(step) ? { ...step, seed: Number(step['seed']) + other * SEED_STEP } : step));
      for (const bug of lived.bugs) {
        const alone = { ...lived, bugs: [bug], meanwhile };
        tried.runs++;
        if (await this.runner.fails(alone, failure)) return alone;
      }
    }
    return lived;
  }

  private async smallest(shrinking: Shrinking<Trial>, failure: Failure, tried: { runs: number }): Promise<Trial> {
    let step = shrinking.next();
    while (step.done !== true) {
      const candidates = step.value;
      let failing = -1;
      // As many at once as there are cores; the first in order counts, not the first to end.
      for (let from = 0; from < candidates.length && failing < 0 && tried.runs < SHRINK_RUNS_MAX
        && !this.host.isInterrupted();) {
        const some = candidates.slice(from, from + Math.min(this.runner.atOnce, SHRINK_RUNS_MAX - tried.runs));
        const first = (await Promise.all(some.map((each) => this.runner.fails(each, failure)))).indexOf(true);
        tried.runs += first >= 0 ? first + 1 : some.length;
        if (first >= 0) failing = from + first;
        from += some.length;
        this.host.shrinking(failure, tried.runs);
      }
      step = shrinking.next(failing);
    }
    return step.value;
  }

  private cover(verdict: Verdict): void {
    for (const name of verdict.missed) if (!this.sometimes.has(name)) this.sometimes.set(name, false);
    for (const name of verdict.reached) this.sometimes.set(name, true);
  }

  private async verdictOf(trial: Trial): Promise<Verdict>;
  private async verdictOf(trial: Trial, wishes: RunWishes): Promise<Verdict | undefined>;
  private async verdictOf(trial: Trial, wishes: RunWishes = {}): Promise<Verdict | undefined> {
    const report = await this.runner.run(trial, wishes);
    if (report === undefined || !('refused' in report)) return report;
    throw new Error(`the scenario was read before, and is refused now: ${report.refused}`);
  }
}
