// Turns failed runs into findings: confirms each failure, attributes it to known bugs, shrinks it, and drops repeats.
// A known bug is fixed in all runs after it was found, so that it hides no other.

import { type Budget, type Trial, isSeed } from '@netreel/schedules';
import type { QuirkName } from '@netreel/sim';
import {
  type Deadline,
  type Failure,
  type FailureSignature,
  TIMED_OUT,
  type TrialResult,
  describeSignature,
  isCrash,
  isOfSteps,
  isSame,
  isSameSubject,
  isStorm,
  isTimedOut,
  looksOnce,
  unnumberedNameOf,
} from '@netreel/trials';
import { type Finding, causeOf } from './finding.js';
import { Likeness, isSameMechanism } from './likeness.js';
import type { ScheduleRunner } from './schedule-runner.js';
import type { SearchOptions } from './search-options.js';
import { withLongerWait } from './searched-scenario.js';
import type { Outcome } from './series.js';
import { SHRINK_RUNS_MAX, type ShrinkHost, Shrinker } from './shrinker.js';
import { needsStrictDisk } from './strict-disk.js';
import { locate, narrowStalls, withCrashPoints } from './suspects.js';
import { UndecidedRuns } from './undecided-runs.js';
import { isVaried, withoutVariations } from './variations.js';

export type Found = (finding: Finding) => unknown;

/** A failure whose trial has only the bugs that it needs. */
interface Suspect extends Pick<Finding, 'failure' | 'run' | 'trial'> {
  readonly shrinker: Shrinker;
}

/** The most findings with one symptom. */
const CAUSES_MAX = 4;

export class Triage {
  readonly findings: Finding[] = [];
  /** Failures that no known bug explains, and how many runs had each. */
  readonly unexplained = new Map<FailureSignature, number>();
  /** By name: the final checks that held only after a longer wait, and in how many runs. */
  readonly late = new Map<string, number>();
  /** By check: the runs that exceeded its bound under a variation. */
  readonly unjudged = new Map<string, number>();
  readonly undecided: UndecidedRuns;
  /** The known bugs that are not fixed yet. */
  bugs: readonly string[];
  /** A final check has failed only if it also fails after so much more time. */
  graceNs = 0;
  /**
   * Failures that need several bugs. Usually one is the cause and is soon found alone, while the others only shift the
   * timing. So a combination is reported at its second failure, or at the end if none of its bugs was found.
   */
  private readonly combinations = new Map<string, Suspect>();
  private budget: Budget | undefined;
  private likeness: Likeness | undefined;
  private found: Found = () => undefined;
  private runs = 0;

  constructor(
    private readonly runner: ScheduleRunner,
    private readonly deadline: Deadline,
    private readonly host: ShrinkHost,
    private readonly options: SearchOptions,
  ) {
    this.undecided = new UndecidedRuns();
    this.bugs = runner.written.undisturbed.bugs.filter((bug) => options.fixedBugs?.includes(bug) !== true);
  }

  /** Whether all findings that were asked for are there. */
  get isSatisfied(): boolean {
    return this.options.stopAtFirst === true && this.findings.length > 0;
  }

  begin(budget: Budget, found: Found): void {
    this.budget = budget;
    this.found = found;
    const { application } = budget;
    this.likeness = application && new Likeness(application.targets, this.runner.written.undisturbed.meanwhile);
  }

  /** Whether a verdict has a failure of a kind that was not seen before. */
  isNew({ failures }: TrialResult): boolean {
    return failures.some((failure) => !this.isReported(failure) && !this.late.has(unnumberedNameOf(failure.subject)));
  }

  /** Explains the failures of a generation, those of short schedules first. `runs` have been made so far. */
  async examine(outcomes: readonly Outcome[], runs: number, areUndisturbed = false): Promise<void> {
    this.runs = runs;
    const plain = await Promise.all(outcomes.map((each) => this.judgeBounds(each)));
    const all = [...outcomes, ...plain.flat()];
    for (const { schedules, verdict } of all) {
      const { seed, alone, together } = schedules.at(-1)!;
      this.undecided.add(verdict, together ?? alone, areUndisturbed ? undefined : seed);
    }
    const failed = all
      .filter(({ verdict }) => verdict.failures.length > 0)
      .sort((a, b) => a.schedules.at(-1)!.drawn - b.schedules.at(-1)!.drawn);
    for (const each of failed) if (!this.isSatisfied) await this.explain(each);
  }

  async end(): Promise<void> {
    for (const suspect of this.combinations.values()) {
      if (!this.isSatisfied && suspect.trial.bugs.every((bug) => this.bugs.includes(bug))) await this.report(suspect);
    }
  }

  /** A run whose bounds were not judged is repeated without its variations. */
  private async judgeBounds({ schedules, verdict: { unjudged = [] } }: Outcome): Promise<Outcome[]> {
    for (const failure of unjudged) countUnder(this.unjudged, failure);
    if (unjudged.every((each) => this.isReported(each)) || this.isStopped()) return [];
    const schedule = schedules.at(-1)!;
    const alone = withoutVariations(schedule.alone);
    const verdict = await this.runner.verdictOf(alone);
    return verdict === undefined ? [] : [{ verdict, schedules: [{ ...schedule, alone, together: undefined }] }];
  }

  /** Tries the failed schedule alone, and only if it passes there with all that came before it in its trial. */
  private async explain({ schedules, verdict }: Outcome): Promise<void> {
    const { seed, alone, together } = schedules.at(-1)!;
    const isOpen = (failure: Failure): boolean => this.isOpen(failure);
    // Each further run of a storm would cost as much as this one.
    for (const storm of verdict.failures.filter(isStorm))
      await this.reportAsFound(storm, seed, together ?? alone, 'storm');
    for (const failure of verdict.failures.filter((each) => !isOpen(each))) {
      await this.explainAgain(together ?? alone, failure, seed);
    }
    if (verdict.failures.some(isOpen)) {
      const seen = await this.explainTrial(alone, seed, together === undefined ? verdict : undefined);
      const isLeft = verdict.failures.some((each) => isOpen(each) && !seen.some((other) => isSame(each, other)));
      if (together !== undefined && isLeft) await this.explainTrial(together, seed);
    }
    // With measured computing, a failure that did not come again has still happened.
    const isOutOfTime = this.deadline.hasPassed || isTimedOut(verdict);
    for (const failure of isOutOfTime || (this.runner.written.isMeasured && !this.isStopped())
      ? verdict.failures
      : []) {
      await this.reportAsFound(failure, seed, together ?? alone, isOutOfTime ? 'attribution' : 'repetition');
    }
    for (const [signature, times] of this.unexplained) {
      if (times === 0 || verdict.failures.some((each) => isSame(each, signature))) {
        this.unexplained.set(signature, times + 1);
      }
    }
  }

  /** Reports what is new among the failures of a trial, and returns all that it looked at. */
  private async explainTrial(given: Trial, run: number, known?: TrialResult): Promise<readonly Failure[]> {
    const seen: Failure[] = [];
    let trial = given;
    let failures = known?.failures.slice();
    while (!this.isStopped() && !this.isSatisfied) {
      if (failures === undefined || trial.bugs !== this.bugs) {
        trial = { ...trial, bugs: this.bugs };
        failures = await this.failuresOf(trial);
      }
      const failure = failures.shift();
      if (failure === undefined) break;
      seen.push(failure);
      if (isSame(failure, TIMED_OUT)) await this.reportAsFound(failure, run, trial);
      if (isStorm(failure)) await this.reportAsFound(failure, run, trial, 'storm');
      if (this.isOpen(failure)) await this.investigateIfLasting(trial, failure, run);
    }
    return seen;
  }

  /**
   * A reported symptom is a further finding if it has another mechanism, or if the run still has it without the faults
   * of the known ones. An assertion or a crash names its own cause, so only steps and workloads are looked at.
   */
  private async explainAgain(failing: Trial, failure: Failure, run: number): Promise<void> {
    const { likeness } = this;
    if (likeness === undefined || !isOfSteps(failure) || this.isStopped() || this.isSatisfied) return;
    const known = this.findings.filter((each) => isSame(each.failure, failure) && each.causes.length === 0);
    if (known.length >= CAUSES_MAX || likeness.hasCauseless(known)) return;
    const trial = { ...failing, bugs: this.bugs };
    // While faults last, one weakness shows in many ways. Only what remains after them tells bugs apart.
    const isComparable = looksOnce(failure) && known.length > 0 && known.every(({ unfinished }) => !unfinished);
    if (isComparable && likeness.takesLook(trial, describeSignature(failure), this.runs)) {
      const lasting = await this.examined(this.patient(trial, failure), failure);
      if (lasting !== undefined && likeness.isAnotherBug(trial, lasting.mechanism, known)) {
        return this.investigate(trial, failure, run, true, async (candidate) => {
          const again = await this.examined(this.patient(candidate, failure), failure);
          return again !== undefined && isSameMechanism(again.mechanism, lasting.mechanism);
        });
      }
    }
    const rest = this.options.asFound === true ? undefined : likeness.withoutKnownCauses(trial, known);
    if (rest && (await this.runner.fails(rest, failure))) await this.investigateIfLasting(rest, failure, run, true);
  }

  /** A failure is counted as late only if its check is seen to pass when the lab gets more time. */
  private async investigateIfLasting(
    trial: Trial,
    failure: Failure,
    run: number,
    isAnotherCause = false,
  ): Promise<void> {
    const patient = this.patient(trial, failure);
    if (patient === trial) return this.investigate(trial, failure, run, isAnotherCause);
    const verdict = await this.runner.verdictOf(patient, { until: failure });
    if (verdict === undefined) return;
    const failures = [...verdict.failures, ...(verdict.unjudged ?? [])];
    if (failures.some((each) => isSame(each, failure))) return this.investigate(trial, failure, run, isAnotherCause);
    if (isTimedOut({ failures })) return this.reportAsFound(failure, run, trial);
    const other = failures.find(({ subject }) => isSameSubject(subject, failure.subject));
    if (other === undefined) countUnder(this.late, failure);
    else if (this.isOpen(other)) await this.investigate(patient, other, run);
  }

  /** The trial with the grace period added to its wait, if that concerns the failure. */
  private patient(trial: Trial, failure: Failure): Trial {
    return looksOnce(failure) && this.graceNs > 0 ? withLongerWait(trial, this.graceNs) : trial;
  }

  /** `isAlike` is what a smaller trial must have beside the symptom. */
  private async investigate(
    failing: Trial,
    failure: Failure,
    run: number,
    isAnotherCause = false,
    isAlike?: (trial: Trial) => Promise<boolean>,
  ): Promise<void> {
    const shrinker = new Shrinker(
      this.runner,
      failure,
      { isInterrupted: () => this.isStopped(), shrinking: (...progress) => this.host.shrinking(...progress) },
      this.budget,
      isAlike,
    );
    const trial = await shrinker.attribute(failing, isVaried(failing));
    if (trial === undefined) return this.reportAsFound(failure, run, failing, 'timing');
    const { bugs } = trial;
    // An interrupted attribution has not ruled out all innocent bugs.
    if (bugs.length > 0 && this.isStopped()) return;
    const isRepeat = !isAnotherCause && this.isReported(failure);
    if (isRepeat && (bugs.length === 0 || !(await shrinker.isRepeatable(trial)))) return;
    const suspect = { failure, run, trial, shrinker };
    if (bugs.length < 2 || this.combinations.has(bugs.join())) await this.report(suspect);
    else this.combinations.set(bugs.join(), suspect);
  }

  private async report(suspect: Suspect): Promise<void> {
    const { failure, run, shrinker } = suspect;
    const trial = await this.smallest(suspect);
    // Fixing one is enough to end this failure; the others may cause more.
    if (trial.bugs.length > 0) this.bugs = this.bugs.filter((bug) => bug !== trial.bugs[0]);
    else if (!this.isReported(failure)) this.unexplained.set(failure, 0);
    const isShrunk = this.options.asFound !== true && !this.isStopped() && shrinker.runs < SHRINK_RUNS_MAX;
    const cause = isShrunk && !this.runner.written.isMeasured ? causeOf(trial) : undefined;
    await this.add({
      failure: (await this.examined(trial, failure)) ?? failure,
      ...(cause && { cause }),
      run,
      trial,
      seed: this.runner.written.seed,
      drawn: suspect.trial.meanwhile.filter((step) => !isSeed(step)).length,
      after: this.runs,
      causes: trial.bugs as readonly QuirkName[],
      shrinkRuns: shrinker.runs,
      ...(this.deadline.hasPassed && this.options.asFound !== true ? { unfinished: 'shrinking' } : {}),
    });
  }

  /** Short runs shrink faster. Only if they have led to a mere delay is the long one shrunk. */
  private async smallest({ failure, trial, shrinker }: Suspect): Promise<Trial> {
    if (this.options.asFound === true) return this.patient(trial, failure);
    const shrunk = await shrinker.shrink(trial);
    const patient = this.patient(shrunk, failure);
    return patient === shrunk || (await this.runner.fails(patient, failure))
      ? patient
      : shrinker.shrink(this.patient(trial, failure));
  }

  /** For a failure that no further run can be spent on. One finding stands for all with the same symptom. */
  private async reportAsFound(
    failure: Failure,
    run: number,
    trial: Trial,
    unfinished: Finding['unfinished'] = 'attribution',
  ): Promise<void> {
    if ([...this.findings, ...this.combinations.values()].some((each) => isSame(each.failure, failure))) return;
    if (this.isSatisfied || this.late.has(unnumberedNameOf(failure.subject))) return;
    this.unexplained.set(failure, 0);
    await this.add({
      failure,
      run,
      trial,
      seed: this.runner.written.seed,
      after: this.runs,
      causes: [],
      shrinkRuns: 0,
      drawn: trial.meanwhile.filter((step) => !isSeed(step)).length,
      unfinished,
    });
  }

  /** With the stacks of real programs, and only as many stalls as the failure needs. */
  private async located(finding: Finding): Promise<Finding> {
    const { runner, options } = this;
    const { failure, trial, shrinkRuns, unfinished = 'timing' } = finding;
    const narrows = options.asFound !== true && !runner.written.isMeasured;
    const isWanted = this.budget?.application?.hasRealPrograms === true && (narrows || isCrash(failure));
    if (!isWanted || unfinished !== 'timing' || this.isStopped()) return finding;
    const narrowing = narrows ? await narrowStalls(runner, trial, failure, () => this.isStopped()) : { trial, runs: 0 };
    const narrowed = narrowing.trial === trial ? failure : await this.examined(narrowing.trial, failure);
    if (narrowed === undefined) return finding;
    const located = await locate(runner, narrowing, narrowed);
    return { ...finding, ...located, trial: narrowing.trial, shrinkRuns: shrinkRuns + narrowing.runs };
  }

  private async add(found: Finding): Promise<void> {
    const isOfProgram = this.budget?.application?.hasPrograms === true;
    const located = await this.located(found);
    const hasStacks = this.budget?.application?.hasRealPrograms === true && !this.isStopped();
    const isOfDisk = !isStorm(found.failure) && !this.isStopped() && (await needsStrictDisk(this.runner, located));
    const finding: Finding = {
      ...(hasStacks ? await withCrashPoints(this.runner, located) : located),
      ...(isOfProgram && { isOfProgram }),
      ...(isOfDisk && { needsStrictDisk: true }),
    };
    this.findings.push(finding);
    await this.found(finding);
  }

  private isStopped(): boolean {
    return this.deadline.hasPassed || this.host.isInterrupted();
  }

  private isReported(failure: Failure): boolean {
    return [...this.unexplained.keys()].some((signature) => isSame(signature, failure));
  }

  /** Whether a failure needs explaining. A known bug may have the same symptom as a reported failure of a check. */
  private isOpen(failure: Failure): boolean {
    const mayBeKnownBug = this.bugs.length > 0 && !isOfSteps(failure) && this.budget?.application?.hasPrograms !== true;
    return !isSame(failure, TIMED_OUT) && !isStorm(failure) && (!this.isReported(failure) || mayBeKnownBug);
  }

  /** The failure as the trial has it, with its mechanism. A run with measured computing cannot be repeated for that. */
  private async examined(trial: Trial, failure: Failure): Promise<Failure | undefined> {
    const verdict = await this.runner.verdictOf(trial, this.runner.written.isMeasured ? {} : { findsMechanisms: true });
    return verdict?.failures.find((each) => isSame(each, failure));
  }

  private async failuresOf(trial: Trial): Promise<Failure[]> {
    return [...((await this.runner.verdictOf(trial))?.failures ?? [])];
  }
}

function countUnder(counts: Map<string, number>, { subject }: Failure): void {
  const name = unnumberedNameOf(subject);
  counts.set(name, (counts.get(name) ?? 0) + 1);
}
