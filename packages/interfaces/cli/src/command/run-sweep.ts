// netreel run with a sweep: a batch that ends in a table of its points.

import { UserError } from '@netreel/errors';
import { caveatLines } from '../report/caveats.js';
import { computingLines } from '../report/outcome.js';
import { type SweepResults, measuresOf, pointsOf } from '../report/sweep/results.js';
import { sweepLines } from '../report/sweep/terminal.js';
import { type Entry, executeRuns, runsOf } from './batch.js';
import { isFinished, rowOf, summarize } from './batch-summary.js';
import type { CommandContext } from './context.js';
import type { FileRuns } from './file-runs.js';
import type { RunOptions } from './run.js';
import { writeReport } from './run-report.js';

export async function runSweep(context: CommandContext, opened: FileRuns, options: RunOptions): Promise<void> {
  const startedMs = Date.now();
  const runs = runsOf(context, opened, options);
  if (runs.every(({ read }) => read instanceof UserError)) throw runs[0]!.read as UserError;
  await executeRuns(context, runs, options, {
    noun: 'runs',
    hasPages: false,
    report: (entries) => reportSweep(context, opened, options, entries, startedMs),
  });
}

async function reportSweep(
  context: CommandContext,
  opened: FileRuns,
  options: RunOptions,
  entries: readonly Entry[],
  startedMs: number,
): Promise<void> {
  const rows = entries.filter(isFinished).map(rowOf);
  const results: SweepResults = {
    name: opened.first.scenario.name,
    variables: [...opened.sweep.keys()].filter((name) => name !== 'seed'),
    measures: measuresOf(rows),
    points: pointsOf(rows),
    unfinished: entries.length - rows.length,
  };
  const caveats = entries
    .flatMap(({ ended }) => (ended instanceof UserError ? [] : (ended.outcome.caveats ?? [])))
    .map((caveat) => [`${caveat.kind} ${caveat.detail}`, caveat] as const);
  const failed = entries.find(({ ended }) => !(ended instanceof UserError) && ended.outcome.verdict === 'failed');
  const lines = [
    ...sweepLines(results),
    ...caveatLines([...new Map(caveats).values()]),
    ...computingLines(...entries.flatMap(({ ended }) => (ended instanceof UserError ? [] : ended.outcome))),
    ...(failed ? [`again    ${failed.reproduce!}`] : []),
  ];
  (options.json === true ? context.err : context.out)(`${lines.join('\n').trimEnd()}\n`);
  const points = results.points.map(({ variables, spreads }) => ({ variables, measures: Object.fromEntries(spreads) }));
  const status = await summarize(context, entries, options, Date.now() - startedMs, { points });
  await writeReport(context, status, options.html, async () =>
    (await import('../report/sweep/page.js')).sweepPage(results),
  );
}
