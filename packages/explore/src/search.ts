// The search: runs schedules in generations, and explains what fails. A known bug is fixed in all runs after it was
// found, so that it hides no other. Results feed back only between generations and in the order of seeds, so the same
// seeds find the same on any number of workers.

import type { QuirkName } from '@netreel/sim';
import { type CaveatGroup, mergeCaveats } from '@netreel/views';
import { type Budget, type Plan, type Trial, drawPlan, isSeed } from '@netreel/world';
import { Deadline } from './deadline.js';
import { Corpus } from './guidance/corpus.js';
import { withInventory } from './inventory.js';
import type { WorkerPool } from './pool/worker-pool.js';
import type { ResultCache } from './result-cache.js';
import { type RunOptions, ScheduleRunner } from './schedule-runner.js';
import type { CoverageSummary } from './search-record.js';
import { type Schedule, Series, SeriesLength } from './series.js';
import { type ShrinkHost, Shrinker } from './shrinker.js';
import { type Failure, type FailureSignature, TIMED_OUT, type Verdict, isSame, isTimedOut } from './verdict.js';
import type { WrittenScenario } from './written.js';

/** A failure with the smallest trial that has it. */
export interface Finding {
  readonly failure: Failure;
  /** The seed of the schedule that had it. */
  readonly run: number;
  /** The scenario's seed, which holds until the trial sets another. */
  readonly seed: number;
  readonly trial: Trial;
  /** The known bugs that it needs; empty if it happens with all of them fixed. */
  readonly causes: readonly QuirkName[];
  /** Faults and commands before shrinking. */
  readonly drawn: number;
  /** Runs until it was found. */
  readonly after: number;
  readonly shrinkRuns: number;
  /** The step that the search's time did not suffice for. Without attribution, `causes` says nothing. */
  readonly unfinished?: 'attribution' | 'shrinking';
}

export interface SearchHost extends ShrinkHost {
  readonly pool: WorkerPool;
  readonly cache: ResultCache | undefined;
  /** Whether no further schedule is to start. */
  isOver(): boolean;
  /** A schedule has run, or its result was in the cache. */
  ran(): void;
}

export interface SearchOptions {
  /** Known bugs that are fixed in every run. */
  readonly fixedBugs?: readonly string[];
  /** Failures are attributed to bugs, but not shrunk. */
  readonly asFound?: boolean;
  /** Every schedule is random; coverage is only measured. */
  readonly unguided?: boolean;
  /** Wall time for the whole search, shrinking included. */
  readonly timeMs?: number | undefined;
  /** Wall time for one schedule. */
  readonly runTimeMs?: number | undefined;
}

/** Without a given limit, the run without faults may take `firstMs`, and later ones `factor` times what it took. */
const RUN_TIME = { firstMs: 600_000, factor: 20, leastMs: 60_000 } as const;

/** Trials in a generation: few at first, for quick feedback, then an eighth of all so far, for many workers. */
const GENERATION = { least: 20, most: 320, part: 8 } as const;

/** A trial and the schedules that it got through. Only the last of them can have failed. */
interface Outcome {
  readonly schedules: readonly Schedule[];
  readonly verdict: Verdict;
}

/** A failure whose trial has only the bugs that it needs. */
interface Suspect extends Pick<Finding, 'failure' | 'run' | 'trial'> {
  readonly shrinker: Shrinker;
}

type Found = (finding: Finding) => unknown;

export class Search {
  readonly findings: Finding[] = [];
  /** Of all runs so far. */
  caveats: readonly CaveatGroup[] = [];
  /** Failures that no known bug explains, and how many runs had each. */
  readonly unexplained = new Map<FailureSignature, number>();
  /**
   * Failures that need several bugs. Usually one is the cause and is soon found alone, while the others only shift the
   * timing. So a combination is reported at its second failure, or at the end if none of its bugs was found.
   */
  private readonly combinations = new Map<string, Suspect>();
  private readonly deadline: Deadline;
  private readonly corpus = new Corpus();
  private readonly length = new SeriesLength();
  private readonly runner: ScheduleRunner;
  private bugs: readonly string[];
  private runs = 0;
  private trials = 0;
  private baseline: Verdict | undefined;

  constructor(private readonly written: WrittenScenario, private readonly host: SearchHost,
    private readonly options: SearchOptions = {}) {
    this.deadline = new Deadline(options.timeMs);
    this.runner = new ScheduleRunner(written, host.pool, host.cache, this.deadline);
    this.runner.limitMs = options.runTimeMs ?? RUN_TIME.firstMs;
    this.bugs = written.trial.bugs.filter((bug) => options.fixedBugs?.includes(bug) !== true);
  }

  get coverage(): CoverageSummary {
    return this.corpus.summary;
  }

  /** The scenario's verdict without faults; undefined if the search's time does not suffice for that. */
  async undisturbed(): Promise<Verdict | undefined> {
    const startedMs = performance.now();
    this.baseline = await this.verdictOf({ ...this.written.trial, bugs: this.bugs }, { inventory: true });
    this.caveats = this.baseline?.caveats ?? [];
    this.runner.limitMs = this.options.runTimeMs
      ?? Math.max(RUN_TIME.leastMs, RUN_TIME.factor * (performance.now() - startedMs));
    return this.baseline;
  }

  /** Runs the schedules of `seeds`, and awaits `found` for each finding. */
  async run(given: Budget, seeds: { readonly from: number; readonly count: number }, found: Found): Promise<void> {
    const { baseline, corpus, length } = this;
    const budget = baseline?.inventory === undefined ? given
      : { ...given, cluster: withInventory(given.cluster, baseline.inventory) };
    const series = new Series(this.written, budget, baseline);
    const end = seeds.from + seeds.count;
    for (let from = seeds.from; from < end && !this.isOver();) {
      const size = Math.min(Math.max(Math.floor(this.trials / GENERATION.part), GENERATION.least), GENERATION.most);
      const until = Math.min(from + size * length.count, end);
      const outcomes = await this.runGeneration(series, from, until,
        this.options.unguided === true ? (seed) => drawPlan(budget, seed) : corpus.planner(budget));
      for (const { schedules, verdict } of outcomes) {
        corpus.add(schedules.map(({ plan }) => plan), verdict);
        length.saw(schedules.length, verdict.series?.hasRecovered === false);
        this.runs += schedules.length;
        this.trials++;
      }
      corpus.mark(this.runs);
      this.caveats = mergeCaveats([...this.caveats, ...outcomes.flatMap(({ verdict }) => verdict.caveats ?? [])]);
      const failed = outcomes.filter(({ verdict }) => verdict.failures.length > 0)
        .sort((a, b) => a.schedules.at(-1)!.drawn - b.schedules.at(-1)!.drawn);
      for (const each of failed) await this.explain(each, found);
      if (series.isPossible) length.adapt();
      from = until;
    }
    for (const suspect of this.combinations.values()) {
      if (suspect.trial.bugs.every((bug) => this.bugs.includes(bug))) await this.report(suspect, found);
    }
  }

  /** Returns the outcomes in the order of their seeds. */
  private async runGeneration(series: Series, from: number, until: number, planOf: (seed: number) => Plan):
  Promise<Outcome[]> {
    const outcomes: Outcome[] = [];
    const isWanted = (): boolean => !this.isOver();
    let next = from;
    const work = async (): Promise<void> => {
      while (next < until && isWanted()) {
        let seed = next;
        const last = next = Math.min(next + this.length.count, until);
        // A trial that ends early leaves its other schedules to a new one.
        while (seed < last) {
          const { trial, schedules, phases } = series.build(this.bugs, seed, last, planOf);
          const verdict = await this.verdictOf(trial, { phases, isWanted });
          if (verdict === undefined) return;
          const done = schedules.slice(0, verdict.series?.schedules ?? 1);
          outcomes.push({ schedules: done, verdict });
          done.forEach(() => this.host.ran());
          seed += done.length;
        }
      }
    };
    await Promise.all(Array.from({ length: this.runner.waiting }, work));
    return outcomes.sort((a, b) => a.schedules[0]!.seed - b.schedules[0]!.seed);
  }

  /** Tries the failed schedule alone, and only if it passes there with all that came before it in its trial. */
  private async explain({ schedules, verdict }: Outcome, found: Found): Promise<void> {
    const { seed, alone, together } = schedules.at(-1)!;
    const isOpen = (failure: Failure): boolean => this.isOpen(failure);
    if (verdict.failures.some(isOpen)) {
      const seen = await this.explainTrial(alone, seed, found, together === undefined ? verdict : undefined);
      const isLeft = verdict.failures.some((each) => isOpen(each) && !seen.some((other) => isSame(each, other)));
      if (together !== undefined && isLeft) await this.explainTrial(together, seed, found);
    }
    for (const failure of this.deadline.hasPassed || isTimedOut(verdict) ? verdict.failures : []) {
      await this.reportAsFound(failure, seed, together ?? alone, found);
    }
    for (const [signature, times] of this.unexplained) {
      if (times === 0 || verdict.failures.some((each) => isSame(each, signature))) {
        this.unexplained.set(signature, times + 1);
      }
    }
  }

  /** Reports what is new among the failures of a trial, and returns all that it looked at. */
  private async explainTrial(given: Trial, run: number, found: Found, known?: Verdict): Promise<readonly Failure[]> {
    const seen: Failure[] = [];
    let trial = given;
    let failures = known?.failures.slice();
    while (!this.isStopped()) {
      if (failures === undefined || trial.bugs !== this.bugs) {
        trial = { ...trial, bugs: this.bugs };
        failures = await this.failuresOf(trial);
      }
      const failure = failures.shift();
      if (failure === undefined) break;
      seen.push(failure);
      if (isSame(failure, TIMED_OUT)) await this.reportAsFound(failure, run, trial, found);
      const suspect = this.isOpen(failure) ? await this.attribute(trial, failure, run) : undefined;
      if (suspect !== undefined) await this.report(suspect, found);
    }
    return seen;
  }

  /** Undefined if there is nothing to report yet. */
  private async attribute(failing: Trial, failure: Failure, run: number): Promise<Suspect | undefined> {
    const shrinker = new Shrinker(this.runner, failure,
      { isInterrupted: () => this.isStopped(), shrinking: (...progress) => this.host.shrinking(...progress) });
    const trial = await shrinker.attribute(failing);
    const { bugs } = trial;
    // An interrupted attribution has not ruled out all innocent bugs.
    if (bugs.length > 0 && this.isStopped()) return undefined;
    if (this.isReported(failure) && (bugs.length === 0 || !await shrinker.isRepeatable(trial))) return undefined;
    const suspect = { failure, run, trial, shrinker };
    if (bugs.length < 2 || this.combinations.has(bugs.join())) return suspect;
    this.combinations.set(bugs.join(), suspect);
    return undefined;
  }

  private async report({ failure, run, trial: failing, shrinker }: Suspect, found: Found): Promise<void> {
    const trial = this.options.asFound === true ? failing : await shrinker.shrink(failing);
    const finding: Finding = { failure: (await this.failuresOf(trial)).find((each) => isSame(each, failure)) ?? failure,
      run, trial, seed: this.written.seed, drawn: failing.meanwhile.filter((step) => !isSeed(step)).length,
      after: this.runs, causes: trial.bugs as readonly QuirkName[], shrinkRuns: shrinker.runs,
      ...(this.deadline.hasPassed && this.options.asFound !== true ? { unfinished: 'shrinking' } : {}) };
    if (trial.bugs.length === 0) this.unexplained.set(failure, 0);
    // Fixing one is enough to end this failure; the others may cause more.
    else this.bugs = this.bugs.filter((bug) => bug !== trial.bugs[0]);
    this.findings.push(finding);
    await found(finding);
  }

  /** For a failure that no further run can be spent on. One finding stands for all with the same symptom. */
  private async reportAsFound(failure: Failure, run: number, trial: Trial, found: Found): Promise<void> {
    if ([...this.findings, ...this.combinations.values()].some((each) => isSame(each.failure, failure))) return;
    const finding: Finding = { failure, run, trial, seed: this.written.seed, after: this.runs, causes: [],
      shrinkRuns: 0, drawn: trial.meanwhile.filter((step) => !isSeed(step)).length, unfinished: 'attribution' };
    this.unexplained.set(failure, 0);
    this.findings.push(finding);
    await found(finding);
  }

  private isOver(): boolean {
    return this.deadline.hasPassed || this.host.isOver();
  }

  private isStopped(): boolean {
    return this.deadline.hasPassed || this.host.isInterrupted();
  }

  private isReported(failure: Failure): boolean {
    return [...this.unexplained.keys()].some((signature) => isSame(signature, failure));
  }

  /** Whether a failure needs explaining. A known bug may have the same symptom as a reported failure of a check. */
  private isOpen(failure: Failure): boolean {
    return !isSame(failure, TIMED_OUT)
      && (!this.isReported(failure) || (this.bugs.length > 0 && failure.isStep !== true));
  }

  private async failuresOf(trial: Trial): Promise<Failure[]> {
    return [...(await this.verdictOf(trial, {}))?.failures ?? []];
  }

  private async verdictOf(trial: Trial, options: RunOptions): Promise<Verdict | undefined> {
    const report = await this.runner.run(trial, options);
    if (report === undefined || !('refused' in report)) return report;
    throw new Error(`the search drew an invalid scenario: ${report.refused}`);
  }
}
