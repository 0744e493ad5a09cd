// Works on one failure: finds the known bugs that it needs, then the smallest trial that still has it.

import {
  type Budget,
  type ScheduleStep,
  type Shrinking,
  type Trial,
  aimOf,
  aimedAgain,
  drawsTimelines,
  endOf,
  inOrderOfTime,
  isCommand,
  isFault,
  isSeed,
  shrunk,
  variationOf,
  withFewerBugs,
  withFewerTurns,
  withTimelines,
} from '@netreel/schedules';
import { type Failure, OTHER_SEEDS, SEED_STEP, isOfSteps } from '@netreel/trials';
import { withShortestWindow } from './history/shortest.js';
import { isExcerpt } from './history/windows.js';
import type { ScheduleRunner } from './schedule-runner.js';

/** The most runs spent on one failure. */
export const SHRINK_RUNS_MAX = 600;
/** The most moments at which a fault is aimed again. */
const AIMS_MAX = 4;

export interface ShrinkHost {
  /** Whether the user has interrupted the search: failures stay as they are. */
  isInterrupted(): boolean;
  /** Progress: `tries` runs have been spent on this failure. */
  shrinking(failure: Failure, tries: number): void;
}

export class Shrinker {
  /** Counted as if they ran one after the other, so the same for any number of workers. */
  runs = 0;

  constructor(
    private readonly runner: ScheduleRunner,
    private readonly failure: Failure,
    private readonly host: ShrinkHost,
    private readonly budget?: Budget,
    private readonly isAlike?: (trial: Trial) => Promise<boolean>,
  ) {}

  /**
   * The failing trial with only the bugs that the failure needs, possibly under another seed. Undefined for a race that
   * no other seed has either: fixing a bug hides it only by changing the timing.
   */
  async attribute(trial: Trial, mayBeRace = false): Promise<Trial | undefined> {
    if (trial.bugs.length === 0) return trial;
    const fixed = { ...trial, bugs: [] };
    const without = await this.firstFailing([fixed, ...reseeded(fixed)]);
    if (without !== undefined) return without;
    if (mayBeRace && !(await this.isRepeatable(trial))) return undefined;
    return this.follow(withFewerBugs(trial), this.fails);
  }

  /** Whether it also fails under another seed. */
  async isRepeatable(trial: Trial): Promise<boolean> {
    return (await this.firstFailing(reseeded(trial))) !== undefined;
  }

  /** A candidate has to pass with its bugs fixed; otherwise shrinking could slip to another cause. */
  async shrink(trial: Trial): Promise<Trial> {
    const isInBounds = this.boundsOf(trial);
    const test = async (candidate: Trial): Promise<boolean> =>
      isInBounds(candidate)
      && (await this.fails(candidate))
      && (trial.bugs.length === 0 || !(await this.fails({ ...candidate, bugs: [] })));
    const keepsSteps = isOfSteps(this.failure) || this.budget?.application !== undefined;
    const { windows } = this.runner.written;
    const bare = await this.withoutMeasures(trial);
    const cut = windows === undefined ? bare : await this.follow(withShortestWindow(bare, windows), test);
    let best = await this.follow(shrunk(cut, keepsSteps), test);
    for (;;) {
      const aimed = await this.aimedWithFewer(best, test);
      if (aimed === undefined) return this.withFewerCommands(best, test);
      best = await this.follow(shrunk(aimed, keepsSteps), test);
    }
  }

  /** Measures name steps and hosts, which could not be removed beside them. */
  private async withoutMeasures(trial: Trial): Promise<Trial> {
    if (!this.runner.written.judgesMeasures || this.failure.subject.kind === 'measure') return trial;
    return (await this.firstFailing([{ ...trial, isUnmeasured: true }])) ?? trial;
  }

  /** A check that lacks the work of its drivers may fail for that reason, so the result must still need its faults. */
  private async withFewerCommands(trial: Trial, test: typeof this.fails): Promise<Trial> {
    const drawn = drawsTimelines(trial) && (await this.runner.verdictOf(trial, { timelines: true }));
    const written = drawn ? withTimelines(trial, drawn.timelines ?? {}) : trial;
    if (drawn && (await this.firstFailing([written], test)) === undefined) return trial;
    const fewer = await this.follow(withFewerTurns(written), test);
    if (fewer === written || fewer.meanwhile.every(isSeed)) return fewer;
    const calm = { ...fewer, meanwhile: fewer.meanwhile.filter(isSeed) };
    return (await this.fails(calm)) ? written : this.follow(shrunk(fewer, true), test);
  }

  /** Rounding must not move a fault of an application into the set-up or the quiet phase. */
  private boundsOf({ meanwhile }: Trial): (candidate: Trial) => boolean {
    if (this.budget?.application === undefined) return () => true;
    // A seed, a variation or a window is never moved, and may lie outside the time of faults.
    const isBound = (step: ScheduleStep): boolean =>
      !isSeed(step) && variationOf(step) === undefined && !isExcerpt(step);
    const from = Math.min(this.budget.between[0], ...meanwhile.filter(isBound).map(({ at }) => at));
    const to = Math.max(this.budget.application.healedAt, ...meanwhile.filter(isBound).map(endOf));
    return (candidate) =>
      candidate.meanwhile
        .filter(isBound)
        .every(
          (step) => step.at >= from && endOf(step) <= to && !(isCommand(step) && step.undo && step.undo.at <= step.at),
        );
  }

  /** An aimed fault misses once an earlier one is gone. So it is aimed again, in a run without the earlier one. */
  private async aimedWithFewer(trial: Trial, test: typeof this.fails): Promise<Trial | undefined> {
    const { budget } = this;
    const faults = trial.meanwhile.filter((step) => !isSeed(step));
    const step = faults.filter(isFault).filter(aimOf).at(-1);
    if (budget === undefined || step === undefined) return undefined;
    for (const earlier of faults.slice(0, faults.indexOf(step))) {
      if (this.runs++ >= SHRINK_RUNS_MAX || this.host.isInterrupted()) break;
      const rest = trial.meanwhile.filter((each) => each !== earlier && each !== step);
      const past = rest.filter((each) => each.at < step.at);
      const report = await this.runner.run(
        { ...trial, meanwhile: past },
        { moments: budget.between, crashPoints: budget.between },
      );
      const moments =
        report === undefined || 'refused' in report
          ? []
          : [...(report.moments ?? []), ...(report.crashPoints?.points ?? [])];
      const alike = moments
        .filter(({ label }) => label === aimOf(step)?.label)
        .flatMap((moment) => aimedAgain(step, moment, budget) ?? [])
        .slice(0, AIMS_MAX);
      const failing = await this.firstFailing(
        alike.map((aimed) => ({ ...trial, meanwhile: inOrderOfTime([...rest, aimed]) })),
        test,
      );
      if (failing !== undefined) return failing;
    }
    return undefined;
  }

  private readonly fails = async (trial: Trial): Promise<boolean> =>
    (await this.runner.fails(trial, this.failure)) && (await this.isAlike?.(trial)) !== false;

  private async follow(shrinking: Shrinking<Trial>, test: typeof this.fails): Promise<Trial> {
    let step = shrinking.next();
    while (step.done !== true) {
      const failing = await this.firstFailing(step.value, test);
      step = shrinking.next(failing === undefined ? -1 : step.value.indexOf(failing));
    }
    return step.value;
  }

  /** Tries as many at once as there are workers. The first in order counts, not the first to finish. */
  private async firstFailing(candidates: readonly Trial[], test = this.fails): Promise<Trial | undefined> {
    for (let from = 0; from < candidates.length && this.runs < SHRINK_RUNS_MAX && !this.host.isInterrupted();) {
      const some = candidates.slice(from, from + Math.min(this.runner.atOnce, SHRINK_RUNS_MAX - this.runs));
      const first = (await Promise.all(some.map(test))).indexOf(true);
      this.runs += first >= 0 ? first + 1 : some.length;
      this.host.shrinking(this.failure, this.runs);
      if (first >= 0) return some[first];
      from += some.length;
    }
    return undefined;
  }
}

function reseeded(trial: Trial): Trial[] {
  return Array.from({ length: OTHER_SEEDS }, (_, index) => ({
    ...trial,
    meanwhile: trial.meanwhile.map((step) =>
      isSeed(step) ? { ...step, seed: step.seed + (index + 1) * SEED_STEP } : step,
    ),
  }));
}
