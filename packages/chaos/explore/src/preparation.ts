// Derives the budget of a search from the scenario's file and its runs without faults.

import { EXIT, UserError } from '@netreel/errors';
import { writeLength } from '@netreel/network-history';
import { type ScenarioSource, exploreOf, readBudget, scenarioOf } from '@netreel/scenario';
import { type Budget, type Moment, hasFaults, overAtOf } from '@netreel/schedules';
import { MILLISECOND, MINUTE, SECOND, type SimTime, hasRealImages, writeDuration } from '@netreel/sim';
import {
  type Failure,
  SIMULATOR,
  type TrialResult,
  describeFailure,
  isCrash,
  isOfSteps,
  isSameSubject,
  isTimedOut,
  looksOnce,
} from '@netreel/trials';
import type { Workload } from '@netreel/world';
import { applicationBudget } from './application-budget.js';
import type { ApplicationFacts } from './application-facts.js';
import { lackingWaitNs } from './application-times.js';
import { notesOf } from './budget-notes.js';
import { Windows } from './history/windows.js';
import type { ScheduleRunner } from './schedule-runner.js';
import { type SearchedScenario, withLongerWait } from './searched-scenario.js';
import { longestGraceNs, measureStopNs } from './stop-time.js';

export interface Preparation {
  readonly budget: Budget;
  /** The verdict without faults. */
  readonly baseline: TrialResult;
  /** What faults can be aimed at in that run. */
  readonly seen: Pick<TrialResult, 'moments' | 'crashPoints'>;
  /** A final check has failed only if it also fails after so much more time. */
  readonly graceNs: number;
}

/** Docker alone can need this long after a fault: an engine rejoins once a minute, and then waits for a sync. */
const GRACE_NS = 2 * MINUTE;

/** Such a workload judges the run itself, once the faults are over. */
const isJudged = ({ check, commands }: Workload): boolean => (check ?? commands) !== undefined;

/** `first` is the verdict of the scenario as it is written; undefined if it did not end in time. */
export async function prepare(
  source: ScenarioSource,
  runner: ScheduleRunner,
  bugs: readonly string[],
  first: TrialResult | undefined,
  notice: (text: string) => void,
  playsOnlyHistory = false,
): Promise<Preparation> {
  const { written } = runner;
  const ranPrograms = first?.inventory?.ranPrograms === true;
  const baseline = passed(first, written.name, ranPrograms);
  const [from, to] = baseline.quiet;
  const base = readBudget(source, [from, from + Math.floor((to - from) / 2)]);
  const span = baseline.span!;
  if (span.to <= span.from && base.between[1] === 0) {
    throw new UserError(
      EXIT.wrong,
      `${written.name} leaves no time for faults: end it with a wait, such as wait: 60s, `
        + 'or say explore: { between: [10s, 40s] }',
    );
  }
  const stated = exploreOf(source);
  const { steps, lab, never = [], eventually = [], availability = [] } = scenarioOf(source);
  const workloads = steps.flatMap((step) => (step.kind === 'command' ? (step.workload ?? []) : []));
  const outside = lab.outside?.services.map(({ name }) => name) ?? [];
  // A scenario that names targets, a checker or a fault for programs is searched as one that runs programs.
  const hasPrograms =
    ranPrograms
    || hasRealImages(lab.images)
    || stated.targets !== undefined
    || workloads.some(isJudged)
    || base.kinds.some((kind) => 'drawFor' in kind)
    || outside.length > 0;
  // The commands of a scenario without a wait run beside the faults, and judge too.
  if (!hasPrograms && !span.hasFinalSteps && never.length + workloads.length === 0 && span.to > span.from) {
    placeWindows(
      source,
      written,
      baseline,
      [base.between[0], Math.max(base.between[1], base.between[0] + SECOND)],
      notice,
    );
    return { budget: base, baseline, seen: {}, graceNs: 0 };
  }
  const room = span.to > span.from ? span : { ...span, from: base.between[0], to: base.between[1] };
  const times = [room.from, room.to] as const;
  const surveyed = await runner.verdictOf(
    { ...written.undisturbed, bugs },
    { survey: times, moments: times, crashPoints: times },
  );
  const { survey, moments = [], crashPoints } = passed(surveyed, written.name, ranPrograms);
  const looksAtEnd = span.hasFinalSteps || eventually.length > 0 || steps.some(({ kind }) => kind === 'check');
  const areChecked = workloads.length > 0 && workloads.every(isJudged);
  const endsWithFinalReads = !looksAtEnd && availability.length === 0 && !written.judgesMeasures && areChecked;
  const facts = {
    source,
    stated,
    steps,
    span: room,
    survey: survey!,
    hasPrograms,
    ranPrograms,
    moments,
    outside,
    endsWithFinalReads,
  };
  const points = crashPoints!.points;
  return prepareApplication({ base, facts, looksAtEnd, baseline, points, playsOnlyHistory }, runner, bugs, notice);
}

interface Surveyed {
  readonly base: Budget;
  readonly facts: ApplicationFacts;
  /** Whether a step or a check looks at the lab once, after the faults. */
  readonly looksAtEnd: boolean;
  readonly baseline: TrialResult;
  readonly points: readonly Moment[];
  readonly playsOnlyHistory: boolean;
}

async function prepareApplication(
  { base, facts, looksAtEnd, baseline, points, playsOnlyHistory }: Surveyed,
  runner: ScheduleRunner,
  bugs: readonly string[],
  notice: (text: string) => void,
): Promise<Preparation> {
  const { written } = runner;
  const { source, stated, span, moments, ranPrograms } = facts;
  const { budget, choice, omissions } = applicationBudget(base, facts);
  const { healedAt, setUpEndsAt, variations } = budget.application!;
  const stoppable = playsOnlyHistory ? [] : choice.targets.filter((each) => !choice.occupied.has(each));
  const stopNs = looksAtEnd
    ? await measureStopNs(runner, { ...written.undisturbed, bugs }, budget, stoppable)
    : longestGraceNs(stoppable);
  const overAt = overAtOf(budget, stopNs);
  if (!playsOnlyHistory) [...notesOf(choice, budget, overAt), ...omissions].forEach(notice);
  // Only what looks at the lab's end, or at no request, needs a quiet phase after a window.
  const needsQuiet =
    looksAtEnd || (stated.quiet ?? stated.between) !== undefined || Object.keys(span.workloads).length === 0;
  placeWindows(source, written, baseline, [budget.between[0], needsQuiet ? healedAt : span.to], notice);
  if (!playsOnlyHistory && !hasFaults(budget) && variations === undefined && stated.kinds?.length !== 0) {
    throw source.error(['explore'], 'no fault can be drawn: all containers and hosts are spared; name explore.targets');
  }
  if (setUpEndsAt !== undefined) runner.setUp = span.setUp;
  const waiting = async (ns: number): Promise<TrialResult | undefined> =>
    ns === 0 ? baseline : runner.verdictOf(withLongerWait({ ...written.undisturbed, bugs }, ns));
  const [leastNs, wishedNs] = [lackingWaitNs(facts, healedAt), lackingWaitNs(facts, looksAtEnd ? overAt : healedAt)];
  const longer = await waiting(wishedNs);
  // A scenario whose steps depend on the length of its wait gets no time for slow stops.
  const longerWaitNs = longer?.failures.length === baseline.failures.length ? wishedNs : leastNs;
  const verdict = passed(longerWaitNs === wishedNs ? longer : await waiting(leastNs), written.name, ranPrograms);
  if (longerWaitNs > 0) {
    notice(`the wait is ${writeDuration(longerWaitNs)} longer, for a quiet phase at its end`);
    written.lengthenWait(longerWaitNs);
  }
  const isInTime = ({ at }: Moment): boolean => at >= budget.between[0] && at <= budget.between[1];
  return {
    budget,
    baseline: verdict,
    seen: { moments: moments.filter(isInTime), crashPoints: { points: points.filter(isInTime) } },
    graceNs: stated.quiet === undefined && span.wait !== undefined ? GRACE_NS : 0,
  };
}

/** The windows of long replays play within `bounds`, and only while the scenario would play the replays. */
function placeWindows(
  source: ScenarioSource,
  written: SearchedScenario,
  { stepsAt = [] }: TrialResult,
  bounds: readonly [SimTime, SimTime],
  notice: (text: string) => void,
): void {
  const { longReplays } = written;
  if (longReplays.length === 0) return;
  const spans = [bounds, ...longReplays.map(({ spanIn }) => spanIn(stepsAt))];
  const from = Math.ceil(Math.max(...spans.map(([start]) => start)) / MILLISECOND) * MILLISECOND;
  const to = Math.min(...spans.map(([, end]) => end));
  if (to - from < SECOND / 2) {
    throw source.error(
      ['steps'],
      'the replay has no time for its windows: begin it before the longest wait, and lift it after that',
    );
  }
  const windows = (written.windows = new Windows(longReplays, [from, to]));
  const files = [...new Set(longReplays.map(({ file }) => file || 'the history'))].join(' and ');
  notice(
    `the replay of ${files} lasts ${writeLength(windows.lengthNs)}, longer than the work: `
      + `windows of ${writeLength(windows.windowNs)} play from ${writeDuration(from)} on, the roughest first`,
  );
}

/** What programs do wrong without any fault is a finding. Any other failure is a mistake in the scenario. */
function passed(verdict: TrialResult | undefined, name: string, ranPrograms: boolean): TrialResult {
  if (verdict === undefined) {
    throw new UserError(EXIT.failed, `${name} did not end within --time, even without any fault`);
  }
  const isFinding = (failure: Failure): boolean =>
    !looksOnce(failure)
    && !isSameSubject(failure.subject, SIMULATOR)
    && (isOfSteps(failure) || isCrash(failure) || ranPrograms);
  const failure = verdict.failures.find((each) => isTimedOut(verdict) || !isFinding(each));
  if (failure === undefined) return verdict;
  throw new UserError(EXIT.failed, `${name} fails without any fault: ${describeFailure(failure)}`);
}
