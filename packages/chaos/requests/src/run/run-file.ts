// Runs one scenario, records it and evaluates its checks.

import { EXIT } from '@netreel/errors';
import { type RunObserver, conductAndRecord, runAndRecord } from '@netreel/lab';
import type { RunResult } from '@netreel/queue';
import type { RequestContext } from '../context.js';
import { withRequestedCauses } from './causes.js';
import type { FileRuns } from './file-runs.js';
import { checkRelativeMeasures } from './relative-measures.js';
import { reported, reproduceLine } from './reported.js';
import { type RunRequest, checkRequest } from './request.js';
import { admit, taskOf } from './run-task.js';
import {
  type PlottedResult,
  type RunSteps,
  type WorkloadRequests,
  maskedResult,
  plottedResult,
  requestsOf,
} from './step-results.js';

/** It gets masked results and notices. */
export interface FileObserver extends Partial<Omit<RunObserver, 'began' | 'committed'>> {
  /** Gets the verdict, before its causes are looked for. */
  judged?(result: FileResult): void;
  /** Called before the reports are written. */
  ended?(result: FileResult): void;
}

export interface FileResult {
  readonly kind: 'file';
  /** The exit status. */
  readonly status: number;
  readonly ended: RunResult;
  /** The command that repeats the run. */
  readonly reproduce: string;
  readonly steps: RunSteps;
  readonly requests: readonly WorkloadRequests[];
}

/** Of a file with a sweep, it runs the point that the file's variables and the request give. */
export async function runFile(
  context: RequestContext,
  opened: FileRuns,
  request: RunRequest,
  observer: FileObserver = {},
): Promise<FileResult> {
  const { reports } = request;
  checkRequest(request);
  reports.prepare(false);
  const { scenario, text } = opened.first;
  const { name, lab } = scenario;
  const redaction = admit(opened.file, scenario, request, context.notice);
  checkRelativeMeasures(opened, Object.keys(request.vars ?? {})).forEach(context.notice);
  const results: PlottedResult[] = [];
  const requests: WorkloadRequests[] = [];
  const watch = await reports.watchRun();
  const ran = await execute(context, opened.first, request, {
    ...observer,
    ...(watch && { began: watch.began, committed: watch.committed }),
    notice: redaction.before(observer.notice ?? context.notice),
    result: (raw) => {
      const result = (reports.needsPlots ? plottedResult : maskedResult)(raw, redaction);
      results.push(result);
      if (reports.needsRequests) requests.push(...requestsOf(raw, redaction));
      observer.result?.(result);
    },
  }).catch(redaction.rethrow);
  const ended = reported(ran, request, redaction);
  // Steps may have fetched images that are newer than the lab.
  opened.share.chooseDate?.({ lab, text, mayAdvance: false, projectImages: [] });
  const judged: FileResult = {
    kind: 'file',
    status: ended.outcome.verdict === 'held' ? EXIT.held : EXIT.failed,
    ended,
    reproduce: reproduceLine(opened.file, ended.outcome, request, redaction),
    steps: { name, lab, results, redaction },
    requests,
  };
  observer.judged?.(judged);
  const masked = { ...context, notice: redaction.before(context.notice) };
  const outcome = await withRequestedCauses(masked, () => opened.first, ran.outcome, request);
  const result =
    outcome === ran.outcome ? judged : { ...judged, ended: reported({ ...ran, outcome }, request, redaction) };
  observer.ended?.(result);
  await reports.write(result);
  return result;
}

async function execute(
  context: RequestContext,
  read: FileRuns['first'],
  request: RunRequest,
  observer: RunObserver,
): Promise<RunResult> {
  const task = { ...taskOf(read, request), steps: true };
  if (request.on === undefined && request.store === undefined) {
    const record = task.mode === 'embedded' ? runAndRecord : conductAndRecord;
    const { historyBytesMax } = task;
    return { outcome: await record({ ...context, historyBytesMax }, read.scenario, read.text, observer) };
  }
  const runner = await (await import('./runner.js')).openRunner(context, request);
  return runner
    .run(task, (progress) => {
      if (progress.type === 'step') observer.result(progress.result);
      else if (progress.type === 'notice') observer.notice(progress.text);
    })
    .finally(() => runner.close());
}
