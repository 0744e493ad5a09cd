// Reads and executes the runs of a batch: those of several files, of a sweep, or of both.

import { EXIT, UserError, isDiskFull } from '@netreel/errors';
import type { RunResult, RunTask, ScenarioRunner } from '@netreel/queue';
import {
  type Combination,
  type Variables,
  combinationsOf,
  readStoredScenario,
  uncachedCheckOf,
} from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import type { RequestContext } from '../context.js';
import { hasToldOfFullDisk } from '../full-disk.js';
import type { Tally } from './batch-result.js';
import { hasFailedCheck, withRequestedCauses } from './causes.js';
import type { FileRuns } from './file-runs.js';
import { checkRelativeMeasures } from './relative-measures.js';
import { reported, reproduceLine } from './reported.js';
import type { RunReports, RunRequest } from './request.js';
import { admit, taskOf } from './run-task.js';
import { openRunner, openSweepRunner } from './runner.js';
import { type PlottedResult, type RunSteps, type WorkloadRequests, plottedResult, requestsOf } from './step-results.js';
import { SweepCheckpoint } from './sweep-checkpoint.js';
import { type Distribution, assignments } from './sweep-results.js';

interface ReadScenario {
  readonly task: Omit<RunTask, 'steps'>;
  readonly redaction: ReportRedaction;
  /** Whether its result is kept for the continuation of its sweep. */
  readonly isResumable: boolean;
}

interface RunHead {
  readonly file: string;
  /** Set in a sweep, and masked. */
  readonly variables?: Variables;
  /** Set in a sweep, and not masked. */
  readonly combination?: Combination;
  /** Absent if the file cannot be read. */
  readonly seed?: number;
}

export interface BatchRun extends RunHead {
  readonly read: ReadScenario | UserError;
}

export interface Entry extends RunHead {
  readonly ended: RunResult | UserError;
  /** The run has failed above the limit that a sweep has found, so it does not fail the sweep. */
  readonly isBeyondLimit?: boolean;
  /** The command that repeats the run, if there was one. */
  readonly reproduce?: string;
  readonly distributions?: readonly Distribution[];
  readonly requests?: readonly WorkloadRequests[];
  /** Set if the run gets a page and plots of its own. */
  readonly steps?: RunSteps;
  /** Set if a check has failed. It returns `ended` with the causes. */
  readonly explain?: () => Promise<RunResult>;
}

/** All are read before the first one starts, so that a file may be edited meanwhile. */
export function runsOf(
  context: RequestContext,
  opened: FileRuns,
  request: RunRequest,
  chosen?: readonly Combination[],
): BatchRun[] {
  const { file, first, sweep } = opened;
  const told = new Set<string>();
  const notice = (text: string): void => {
    if (told.size < told.add(text).size) context.notice(text);
  };
  const prepared = ({ scenario, text }: FileRuns['first']): ReadScenario => {
    const redaction = admit(file, scenario, request, notice);
    const isResumable = sweep.size > 0 && uncachedCheckOf(scenario) === undefined;
    return { task: taskOf({ scenario, text }, request), redaction, isResumable };
  };
  checkRelativeMeasures(opened, Object.keys(request.vars ?? {})).forEach(notice);
  if (sweep.size === 0) return [{ file, seed: first.scenario.lab.seed, read: prepared(first) }];
  const ofFirst = new ReportRedaction(first.scenario);
  return (chosen ?? combinationsOf(sweep, file, first.text)).map((combination) => {
    const read = orUserError(() => prepared(opened.read(combination)));
    const redaction = read instanceof UserError ? ofFirst : read.redaction;
    const variables = Object.entries(combination.variables).map(([name, value]) => [name, redaction.mask(value)]);
    const seed = combination.seed ?? first.scenario.lab.seed;
    return { file, seed, combination, variables: Object.fromEntries(variables), read };
  });
}

export function orUserError<T>(work: () => T): T | UserError {
  try {
    return work();
  } catch (error) {
    return asUserError(error);
  }
}

function asUserError(error: unknown): UserError {
  if (error instanceof UserError) return error;
  throw error;
}

export interface BatchObserver<Result> {
  /** `total` grows while a limit is searched. */
  progress?(done: number, total: number): void;
  ran?(entry: Entry): void;
  /** Gets the verdict, before the causes of the first failure are looked for. */
  judged?(result: Result): void;
  /** Called before the reports are written. */
  ended?(result: Result): void;
}

export interface BatchPlan<Result> {
  readonly runs: readonly BatchRun[];
  /** Whether each run gets a page, or gives the distributions of its workloads to one. Both need its steps. */
  readonly plots: 'pages' | 'distributions';
  /** The runs that follow from those that have ended. It is called until there are none. */
  further(entries: readonly Entry[]): readonly BatchRun[];
  /** The entries are in the order of the runs; after Ctrl-C, unfinished ones have that error. */
  conclude(entries: readonly Entry[]): Result;
}

/** A sweep takes the finished runs of an earlier attempt that did not get to its end. */
export async function executeRuns<Result extends Tally & Parameters<RunReports['write']>[0]>(
  context: RequestContext,
  { runs, plots, further, conclude }: BatchPlan<Result>,
  request: RunRequest,
  observer: BatchObserver<Result>,
): Promise<Result> {
  const { reports } = request;
  const tasks = new Map<ReadScenario, RunTask>();
  const checkpoint = new SweepCheckpoint(context.paths, request);
  const prepare = (round: readonly BatchRun[]): Promise<number> => {
    const scenarios = round.flatMap(({ read }) => (read instanceof UserError ? [] : [read]));
    for (const read of scenarios) tasks.set(read, { ...read.task, steps: reports.needsPlots || reports.needsRequests });
    return checkpoint.open(scenarios.flatMap((read) => (read.isResumable ? [tasks.get(read)!] : [])));
  };
  const taken = await prepare(runs);
  if (taken > 0) context.notice(`continuing an unfinished sweep: ${taken} of ${runs.length} runs are taken from it`);
  const open = runs.some(({ variables }) => variables) ? openSweepRunner : openRunner;
  const runner = checkpoint.around(await open(context, request));
  let done = 0;
  let total = 0;
  const executeOne = async (run: BatchRun): Promise<Entry> => {
    const entry = await execute(context, runner, run, request, tasks, plots);
    if (!isDiskFull(entry.ended)) observer.ran?.(entry);
    done++;
    observer.progress?.(done, total);
    return entry;
  };
  let entries: readonly Entry[] = [];
  try {
    for (let round = runs; round.length > 0; round = further(entries)) {
      if (round !== runs) await prepare(round);
      total += round.length;
      observer.progress?.(done, total);
      entries = [...entries, ...(await Promise.all(round.map(executeOne)))];
    }
  } finally {
    await runner.close();
  }
  const errors = entries.flatMap(({ ended }) => (ended instanceof UserError ? [ended] : []));
  // Reports with an error in the place of each further run would replace good ones.
  const full = errors.find(isDiskFull);
  if (full !== undefined) throw full;
  const isCutShort = errors.some(({ exit }) => exit === EXIT.interrupted || exit === EXIT.unreachable);
  let result = conclude(entries);
  observer.judged?.(result);
  const first = isCutShort || result.status === EXIT.held ? undefined : entries.find(({ explain }) => explain);
  const ended = await first?.explain!();
  if (ended !== undefined && ended !== first!.ended)
    result = { ...conclude(entries.with(entries.indexOf(first!), { ...first!, ended })), wallMs: result.wallMs };
  observer.ended?.(result);
  await reports.write(result);
  if (!isCutShort && !hasToldOfFullDisk(context)) checkpoint.clear();
  return result;
}

async function execute(
  context: RequestContext,
  runner: ScenarioRunner,
  { read, ...head }: BatchRun,
  request: RunRequest,
  tasks: ReadonlyMap<ReadScenario, RunTask>,
  plots: BatchPlan<unknown>['plots'],
): Promise<Entry> {
  if (read instanceof UserError) return { ...head, ended: read };
  const { redaction, task } = read;
  const { needsPlots, needsRequests } = request.reports;
  const results: PlottedResult[] = [];
  const requests: WorkloadRequests[] = [];
  const ran = await runner
    .run(tasks.get(read)!, (progress) => {
      if (progress.type === 'notice') context.notice(`${labelOf(head)}: ${redaction.mask(progress.text)}`);
      if (progress.type !== 'step') return;
      if (needsPlots) results.push(plottedResult(progress.result, redaction));
      if (needsRequests) requests.push(...requestsOf(progress.result, redaction));
    })
    .catch(redaction.rethrow)
    .catch(asUserError);
  if (ran instanceof UserError) return { ...head, ended: ran };
  const ended = reported(ran, request, redaction);
  const explain = async (): Promise<RunResult> => {
    const { name, text, lab } = task;
    const stored = () => ({ scenario: { ...readStoredScenario(name, text, lab), lab }, text });
    const masked = { ...context, notice: redaction.before(context.notice) };
    const outcome = await withRequestedCauses(masked, stored, ran.outcome, request);
    return outcome === ran.outcome ? ended : reported({ ...ran, outcome }, request, redaction);
  };
  const choices = { ...request, vars: { ...request.vars, ...head.variables } };
  const reproduce = reproduceLine(head.file, ended.outcome, choices, redaction);
  const entry = { ...head, ended, requests, reproduce, ...(hasFailedCheck(ran.outcome) && { explain }) };
  if (plots === 'pages') return { ...entry, steps: { name: task.name, lab: task.lab, results, redaction } };
  const distributions = results.flatMap(({ series }) => {
    if (series === undefined) return [];
    const { name, answered, failures } = series.figures;
    return { workload: name, answered, failures, shares: series.distribution };
  });
  return { ...entry, distributions };
}

/** The file, and in a sweep the point and the seed. */
export const labelOf = ({ file, variables, seed }: RunHead): string =>
  variables === undefined ? file : `${file} ${assignments({ ...variables, seed: String(seed) })}`;
