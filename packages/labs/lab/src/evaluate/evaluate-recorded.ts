// Reads from a recorded history what `evaluate` needs, and adds to its failures what only a history shows.

import { showImageStore } from '@netreel/images';
import { probesPorts } from '@netreel/reach';
import { type Journal, recordedWindows } from '@netreel/runtime';
import { ownChecksOf } from '@netreel/scenario';
import { type Commit, NEVER, type SimTime, isOmission } from '@netreel/sim';
import {
  type Check,
  type FreeWork,
  Judge,
  LabFold,
  type Measured,
  type Measuring,
  type Placed,
  type Questions,
  inOrder,
  isFrame,
  isGoal,
} from '@netreel/views';
import { type Scenario, endOfSteps, isWorkload } from '@netreel/world';
import { patchesLargeFile } from '../past/written-files.js';
import { readReplayPlan } from '../reexecute/recorded-inputs.js';
import { evaluatePackets } from '../reexecute/unaccounted-packets.js';
import { watchNodes } from '../reexecute/watch-nodes.js';
import { wholeRecords } from '../reexecute/whole-records.js';
import { withDeadContainers } from './dead-containers.js';
import { measureRecorded, takeMeasures } from './evaluate-measures.js';
import { NameCollector, expectsNoAnswer } from './evaluate-pings.js';
import { workloadCaveats } from './evaluate-workloads.js';
import { type JudgedRun, evaluate, hasEndedEarly } from './evaluate.js';
import { asksForPackets, questionsOf } from './questions.js';
import { startFailureOf } from './start-failure.js';

export interface Evaluation extends Pick<Measured, 'figures' | 'caveats'> {
  readonly checks: Check[];
}

export interface EndedRun extends Required<Pick<JudgedRun, 'results' | 'ending' | 'caveats' | 'faults'>> {
  readonly until: SimTime;
  /** False if the history is known to have none. */
  readonly hasAssertions?: boolean | undefined;
  /** It has watched the run. */
  readonly measuring?: Measuring | undefined;
  /** From another process, which has watched the run. */
  readonly measured?: Measured | undefined;
  readonly freeWork?: FreeWork | undefined;
}

/** Reads the run once more, window by window, if the scenario asks anything of the whole lab. */
export async function evaluateRecorded(
  scenario: Scenario,
  ended: EndedRun,
  journal: Journal,
  run: string,
): Promise<Evaluation> {
  const { results } = ended;
  // Another process may have executed the run, and a fold reads the files of images that programs have changed.
  showImageStore();
  const ofLab = await judgeLab(scenario, ended, journal, run);
  const isWhole = !hasEndedEarly(results, ofLab);
  if (isWhole && scenario.eventually?.some(asksForPackets) === true) ofLab.push(await evaluatePackets(journal, run));
  const reachAt = results.some(({ step }) => probesPorts(step)) ? await surveyorOf(journal, run) : undefined;
  const measured = isWhole ? (ended.measured ?? (await measure(scenario, ended, journal, run))) : undefined;
  const judged = evaluate(scenario, {
    ...ended,
    ofLab,
    measured,
    names: await namesIn(scenario, journal, run),
    reachAt,
  });
  const explained = await withStartFailure(judged, scenario, journal, run);
  const checks = await withDeadContainers(explained, results, scenario, journal, run);
  const caveats = measured ? [...workloadCaveats(scenario, results, true), ...measured.caveats] : [];
  return { checks, figures: measured?.figures ?? {}, caveats };
}

async function surveyorOf(journal: Journal, run: string): Promise<JudgedRun['reachAt']> {
  const { reachAt } = await import('../reexecute/reach.js');
  const plan = await readReplayPlan(journal, run);
  return (at, filter) => reachAt(plan, at, filter);
}

async function judgeLab(
  scenario: Scenario,
  { results, until, hasAssertions }: EndedRun,
  journal: Journal,
  run: string,
): Promise<Check[]> {
  // A reconnect storm ends a run at once, and leaves a workload that still settles without a result.
  const ended = results.filter(({ step }) => isWorkload(step));
  const settlesFrom = ended.length >= scenario.steps.filter(isWorkload).length ? endOfSteps(scenario, results) : NEVER;
  const questions = questionsOf(scenario, results, Math.min(until, settlesFrom), hasAssertions);
  const all = await answer(scenario, journal, run, questions, until, settlesFrom);
  return all.filter((check) => check.state === 'passed' || !isGoal(check));
}

async function measure(scenario: Scenario, ended: EndedRun, journal: Journal, run: string): Promise<Measured> {
  const measuring = ended.measuring ?? (await measureRecorded(scenario, journal, run));
  measuring.freeWork = ended.freeWork;
  await watchNodes(measuring, journal, run, ended.until);
  return takeMeasures(measuring, scenario, ended.results, ended.until);
}

async function namesIn(scenario: Scenario, journal: Journal, run: string): Promise<NameCollector | undefined> {
  if (!scenario.steps.some(expectsNoAnswer)) return undefined;
  const names = new NameCollector(scenario);
  for await (const window of recordedWindows(journal, run, scenario.lab)) {
    for (const { commit } of window) names.see(commit);
  }
  return names;
}

/** Gives the first failed step of a project's deployment its cause and its container. */
async function withStartFailure(
  checks: Check[],
  { compose, lab }: Scenario,
  journal: Journal,
  run: string,
): Promise<Check[]> {
  const failed =
    compose
    && checks.find(
      ({ subject, state }) =>
        state === 'failed'
        && subject.kind === 'step'
        && subject.step.fork === undefined
        && subject.step.index < compose.stepCount,
    );
  if (compose === undefined || failed?.state !== 'failed') return checks;
  const fold = new LabFold(lab);
  for await (const window of recordedWindows(journal, run, lab)) {
    for (const { node, commit } of window) for (const record of commit.records) fold.apply({ node, record });
    if (window[0]!.commit.until > failed.at!) break;
  }
  return checks.map((check) => (check === failed ? { ...failed, ...startFailureOf(compose, fold) } : check));
}

async function answer(
  scenario: Scenario,
  journal: Journal,
  run: string,
  questions: Questions,
  endsAt: SimTime,
  settlesFrom: SimTime,
): Promise<readonly Check[]> {
  if (Object.values(questions).every((each: readonly unknown[]) => each.length === 0)) return [];
  const { lab } = scenario;
  // Only a user's own check could read a large file, of which the fold would hold a second copy.
  const keepsLargeFiles = ownChecksOf(scenario).length > 0;
  const fold = new LabFold(lab);
  const asked = new Judge(lab, fold, questions);
  const omittedFrom = new Map<number, number>();
  for await (const window of recordedWindows(journal, run, lab)) {
    if (window[0]!.commit.from > settlesFrom) break;
    const histories: Commit[][] = lab.nodes.map(() => []);
    for (const { node, commit } of window) histories[node]!.push(commit);
    for (const placed of inOrder(histories)) {
      asked.before(placed.record.at);
      if (keepsLargeFiles || !patchesLargeFile(placed.record.body)) fold.apply(placed);
      if (!isOmission(placed.record)) asked.see(placed);
      else if (!omittedFrom.has(placed.node)) omittedFrom.set(placed.node, placed.record.sequence);
    }
    asked.windowEnded(window[0]!.commit.until);
  }
  const countsFrames = [...questions.never, ...questions.sometimes].some(({ record }) => record === 'FrameCrossed');
  if (countsFrames && omittedFrom.size > 0) {
    const wanted = (placed: Placed): boolean =>
      isFrame(placed) && placed.record.sequence >= (omittedFrom.get(placed.node) ?? Infinity);
    for await (const batch of wholeRecords(journal, run, lab, { upTo: settlesFrom, wanted })) {
      for (const placed of batch) asked.see(placed);
    }
  }
  return asked.end(Math.min(endsAt, settlesFrom));
}
