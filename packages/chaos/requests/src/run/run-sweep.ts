// Runs the sweep of one file: a batch that ends in a table of its points.

import { UserError } from '@netreel/errors';
import type { RequestContext } from '../context.js';
import { type BatchObserver, type Entry, executeRuns, runsOf } from './batch.js';
import { type Tally, isFinished, rowOf, tallyOf } from './batch-result.js';
import type { FileRuns } from './file-runs.js';
import { FileSweep } from './file-sweep.js';
import type { Limit } from './limit-search.js';
import { type RunRequest, checkRequest } from './request.js';
import { type SweepResults, measuresOf, pointsOf } from './sweep-results.js';

export interface SweepResult extends Tally {
  readonly kind: 'sweep';
  readonly table: SweepResults;
  readonly limits: readonly Limit[];
}

export async function runSweep(
  context: RequestContext,
  opened: FileRuns,
  request: RunRequest,
  observer: BatchObserver<SweepResult> = {},
): Promise<SweepResult> {
  const startedMs = Date.now();
  checkRequest(request);
  request.reports.prepare(false);
  const runs = runsOf(context, opened, request);
  if (runs.every(({ read }) => read instanceof UserError)) throw runs[0]!.read as UserError;
  const sweep = new FileSweep(context, opened, request);
  const further = (ended: readonly Entry[]) => sweep.furtherRuns(ended);
  const conclude = (ended: readonly Entry[]): SweepResult => {
    const entries = sweep.reported(ended);
    const table = tableOf(opened, entries);
    return { kind: 'sweep', ...tallyOf(entries, startedMs), table, limits: sweep.limits(ended) };
  };
  return executeRuns(context, { runs, plots: 'distributions', further, conclude }, request, observer);
}

function tableOf({ first, sweep }: FileRuns, entries: readonly Entry[]): SweepResults {
  const rows = entries.filter(isFinished).map(rowOf);
  return {
    name: first.scenario.name,
    variables: [...sweep.keys()].filter((name) => name !== 'seed'),
    measures: measuresOf(rows),
    points: pointsOf(rows),
    unfinished: entries.length - rows.length,
  };
}
