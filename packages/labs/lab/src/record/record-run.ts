// A scenario from its first step to its verdict, recorded: in this process, or over one process for each node.

import { EXIT, UserError } from '@netreel/errors';
import { discardIfDiskFull, type Journal, type RunManifest, threadedJournal } from '@netreel/runtime';
import {
  type Check,
  type FreeWork,
  FreeWorkLog,
  type Measured,
  Measuring,
  summariseFaults,
  verdictOfChecks,
  withLowLevelNamed,
} from '@netreel/views';
import type { CommitSink, Scenario, StepResult } from '@netreel/world';
import { isDiskFull } from '@netreel/errors';
import { jsonOfCheck } from '../check-json.js';
import { BackgroundIndex } from '../past/index/background.js';
import type { Paths } from '../paths.js';
import { withCauses } from '../evaluate/causes.js';
import { type LabObserver, type Simulated, runInto } from './embedded.js';
import { caveatsIn, historyIn } from './histories.js';
import { type Evaluation, evaluateRecorded } from '../evaluate/evaluate-recorded.js';
import { defaultHistoryLimit, historyLimitCheck, localMemoryBytes } from './history-limit.js';
import { createRun, keepBuild, keepNodeFor, listedVariables, namedAsIn } from './manifest.js';
import type { Outcome } from '../outcome.js';
import { archiveRun } from './archive-run.js';
import type { Conducted, LabProcesses } from './processes.js';
import { Recorder } from './record.js';
import { askForFreeWork, reportedWork } from './reported-work.js';
import { trustChecks } from './trusted-checks.js';
import { markOwnRun, unmarkOwnRun } from '../past/trusted-runs.js';

export interface RecordingContext {
  readonly paths: Paths;
  readonly notice: (text: string) => void;
  /** Ends the run's name, to make it unique among machines. */
  readonly suffix?: string;
  /** A run over processes ends when its history has this size. */
  readonly historyBytesMax?: number | undefined;
}

/** Hears of each step as it ends, and of what the run waits for. */
export interface RunObserver extends LabObserver {
  result(result: StepResult): void;
  notice(text: string): void;
  /** Called at the end of a run in one process. */
  simulated?(windows: number): void;
}

/** In this process, into the file journal. */
export function runAndRecord(
  context: RecordingContext,
  scenario: Scenario,
  text: string,
  observer: RunObserver,
): Promise<Outcome> {
  return recordRun(context, { scenario, text, startedMs: Date.now() }, async (recorder) => {
    const measuring = new Measuring(scenario);
    const log = measuring.lacksFreeWork ? new FreeWorkLog(scenario.lab) : undefined;
    const committed: CommitSink = (commit, node) => {
      observer.committed?.(commit, node);
      measuring.tap.see(commit, node);
    };
    const began: LabObserver['began'] = (maker, world) => {
      observer.began?.(maker, world);
      measuring.network.watch(maker, world);
      if (log !== undefined) maker.onFreeWork = log;
    };
    const watcher = { ...observer, began, ...(measuring.tap.isNeeded && { committed }) };
    const lived = await runInto(recorder, scenario, (result) => observer.result(result), watcher);
    observer.simulated?.(lived.windows);
    return { ...lived, measuring, freeWork: log?.work };
  });
}

export interface WatchedRun extends Omit<Simulated, 'history'> {
  readonly measuring?: Measuring;
  readonly measured?: Measured;
  readonly freeWork?: FreeWork | undefined;
  /** The scenario to judge, if the run has left out a part of its own, and a check for each such part. */
  readonly judged?: { readonly scenario: Scenario; readonly leftOut: readonly Check[] };
}

interface NewRun {
  readonly scenario: Scenario;
  readonly text: string;
  readonly startedMs: number;
  /** Of a fork or a rerun. Its checks may have come from somebody else, so recording it trusts none. */
  readonly origin?: Pick<RunManifest, 'forks' | 'variables'> & { readonly isOwn: boolean };
}

/** Creates a run in the file journal, lets `live` fill it, and evaluates it. */
export async function recordRun(
  context: RecordingContext,
  { scenario, text, startedMs, origin }: NewRun,
  live: (recorder: Recorder, journal: Journal, run: string) => Promise<WatchedRun>,
): Promise<Outcome> {
  const journal = threadedJournal({ kind: 'files', directory: context.paths.runs }, { report: context.notice });
  let run: string | undefined;
  try {
    const { isOwn, ...more } = origin ?? { ...listedVariables(scenario, text), isOwn: true };
    const manifest = await createRun(journal, scenario, text, 'embedded', new Date(), more, context.suffix);
    run = manifest.run;
    keepBuild(context.paths);
    if (origin === undefined) trustChecks(context.paths, scenario);
    if (isOwn) markOwnRun(context.paths, manifest.run);
    const recorder = await Recorder.open(scenario.lab, manifest.run, journal);
    const index = new BackgroundIndex({ paths: context.paths, run: manifest.run }, () => recorder.recordsWithoutFrames);
    const lived = await live(recorder, journal, run);
    await recorder.close();
    const { scenario: asked, leftOut } = lived.judged ?? { scenario, leftOut: [] };
    const evaluation = await withCauses(
      context.paths,
      journal,
      run,
      await evaluateRecorded(asked, lived, journal, run),
    );
    evaluation.checks.push(...leftOut);
    const outcome = outcomeOf(manifest, 'embedded', evaluation, {
      ...lived,
      history: recorder.history(),
      wallMs: Date.now() - startedMs,
    });
    await journal.finish(manifest.run, outcome as never);
    await index.finish();
    return outcome;
  } catch (error) {
    if (run !== undefined && isDiskFull(error)) unmarkOwnRun(context.paths, run);
    throw run === undefined ? error : await discardIfDiskFull(journal, run, error);
  } finally {
    await journal.close();
  }
}

/** Over processes, into Redis; a copy goes to the file journal. */
export async function conductAndRecord(
  context: RecordingContext,
  scenario: Scenario,
  text: string,
  observer: RunObserver,
  watch?: (lab: LabProcesses) => void,
): Promise<Outcome> {
  const startedMs = Date.now();
  const { historyBytesMax = defaultHistoryLimit(localMemoryBytes()) } = context;
  const { RunServers, conductProcesses, journalOf } = await import('./processes.js');
  const servers = await RunServers.start(context.paths);
  const journal = journalOf(servers);
  const stop = new AbortController();
  servers.redis.onWriteFailure = (why) => {
    stop.abort(new UserError(EXIT.unreachable, why));
    // Calls that wait for Redis end too.
    void journal.close();
  };
  try {
    const manifest = await createRun(
      namedAsIn(context.paths.runs, journal),
      scenario,
      text,
      'processes',
      new Date(),
      { ...listedVariables(scenario, text), ...askForFreeWork(scenario), historyBytesMax },
      context.suffix,
    );
    const results: StepResult[] = [];
    const onResult = (result: StepResult): void => {
      results.push(result);
      observer.result(result);
    };
    const conducted = await conductProcesses(
      {
        scenario,
        manifest,
        paths: context.paths,
        onResult,
        signal: stop.signal,
        redisUrl: servers.redis.url,
        natsUrl: servers.nats.url,
        onNotice: (notice) => observer.notice(notice),
      },
      watch,
    );
    const outcome = await concludeRun(context.paths, journal, manifest, scenario, results, {
      ...conducted,
      wallMs: Date.now() - startedMs,
    });
    await archiveRun(journal, context.paths.runs, manifest.run);
    keepBuild(context.paths);
    await keepNodeFor(context.paths, journal, manifest);
    trustChecks(context.paths, scenario);
    markOwnRun(context.paths, manifest.run);
    return outcome;
  } catch (error) {
    throw stop.signal.reason ?? error;
  } finally {
    await journal.close();
    await servers.stop();
  }
}

/** Evaluates the checks of a run over processes and stores its outcome. */
export async function concludeRun(
  paths: Paths,
  journal: Journal,
  manifest: RunManifest,
  scenario: Scenario,
  results: readonly StepResult[],
  conducted: Conducted & { readonly wallMs: number },
): Promise<Outcome> {
  const history = await historyIn(journal, manifest);
  const freeWork = conducted.freeWork && reportedWork(scenario.lab, conducted.freeWork);
  const ended = { ...conducted, results, history, freeWork, ...(await caveatsIn(journal, manifest)) };
  const { ending } = conducted;
  const { run, historyBytesMax } = manifest;
  const evaluation =
    ending === 'history-full'
      ? { checks: [historyLimitCheck(historyBytesMax!)], figures: {}, caveats: [] }
      : await withCauses(paths, journal, run, await evaluateRecorded(scenario, { ...ended, ending }, journal, run));
  const outcome = outcomeOf(manifest, 'processes', evaluation, ended);
  await journal.finish(manifest.run, outcome as never);
  return outcome;
}

/** How a run ended, from what its checks came to. */
function outcomeOf(
  manifest: RunManifest,
  mode: Outcome['mode'],
  { checks: judged, figures, caveats: ofFigures }: Evaluation,
  lived: Omit<Simulated, 'ending' | 'results' | 'windows'> & { readonly wallMs: number },
): Outcome {
  const checks = judged.map(jsonOfCheck);
  const verdict = verdictOfChecks(checks);
  const ofRun = verdict === 'held' && figures.measures === undefined ? lived.caveats : withLowLevelNamed(lived.caveats);
  const caveats = [...ofRun, ...ofFigures];
  return {
    run: manifest.run,
    seed: manifest.seed,
    mode,
    verdict,
    virtualNs: lived.until,
    wallMs: lived.wallMs,
    events: lived.records,
    frames: lived.frames,
    history: lived.history,
    checks,
    ...((manifest.lab as Pick<Outcome, 'computing'>).computing && { computing: 'measured' }),
    ...figures,
    ...(caveats.length === 0 ? {} : { caveats }),
    ...summariseFaults(lived.faults),
  };
}
