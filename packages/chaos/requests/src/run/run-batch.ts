// Runs many scenario files, each with its sweep if it has one.

import { UserError } from '@netreel/errors';
import { sharing } from '@netreel/share';
import type { RequestContext } from '../context.js';
import { type BatchObserver, type Entry, executeRuns, orUserError, runsOf } from './batch.js';
import { type BatchResult, tallyOf } from './batch-result.js';
import { openFile } from './file-runs.js';
import { FileSweep } from './file-sweep.js';
import { type RunRequest, checkRequest } from './request.js';
import { scenarioFiles } from './scenario-files.js';

/** `names` are files, folders and patterns. A file that cannot be read is a run without a result. */
export async function runBatch(
  context: RequestContext,
  names: readonly string[],
  request: RunRequest,
  observer: BatchObserver<BatchResult> = {},
): Promise<BatchResult> {
  const startedMs = Date.now();
  checkRequest(request);
  const files = scenarioFiles(names, request.exclude);
  request.reports.prepare(true);
  const sweeps = new Map<string, FileSweep>();
  const runs = files.flatMap((file) => {
    const read = orUserError(() => {
      const opened = openFile(file, sharing(context), request);
      const listed = runsOf(context, opened, request);
      sweeps.set(file, new FileSweep(context, opened, request));
      return listed;
    });
    return read instanceof UserError ? [{ file, read }] : read;
  });
  const further = (ended: readonly Entry[]) => [...sweeps.values()].flatMap((sweep) => sweep.furtherRuns(ended));
  const conclude = (ended: readonly Entry[]): BatchResult => {
    const entries = [...new Set(files)].flatMap(
      (file) => sweeps.get(file)?.reported(ended) ?? ended.filter((each) => each.file === file),
    );
    const limits = [...sweeps].flatMap(([file, sweep]) => sweep.limits(ended).map((limit) => ({ file, ...limit })));
    return { kind: 'batch', ...tallyOf(entries, startedMs), limits };
  };
  return executeRuns(context, { runs, plots: 'pages', further, conclude }, request, observer);
}
