// The report files of a run, a sweep or a batch.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { TrafficWatch } from '@netreel/console';
import { EXIT, UserError, mustBeWritable } from '@netreel/errors';
import {
  type BatchResult,
  type FileResult,
  type RequestContext,
  type RunReports,
  type RunSteps,
  type SweepResult,
  type Tally,
  isFinished,
  labelOf,
  rowOf,
  rowOfOutcome,
} from '@netreel/requests';
import { batchExplanation } from './batch-lines.js';
import type { ReportedRun } from './html.js';
import { limitLine } from './limit-line.js';
import { type CsvOptions, writeCsv, writePlots, writeReport } from './report-files.js';
import { runJunit } from './run-junit.js';

export interface RunReportFiles extends CsvOptions {
  /** A file; for a batch, a folder. */
  readonly html?: string | undefined;
  /** A folder. */
  readonly svg?: string | undefined;
  readonly junit?: string | undefined;
}

export function runReports(context: RequestContext, files: RunReportFiles): RunReports {
  const { html, svg, junit, csv, seriesCsv, requestsCsv } = files;
  let watch: TrafficWatch | undefined;
  return {
    needsPlots: (html ?? svg) !== undefined,
    needsRequests: requestsCsv !== undefined,
    prepare(isBatch) {
      // The folders come first, since the other reports may lie in them.
      for (const folder of [isBatch ? html : undefined, svg]) {
        if (folder !== undefined) mkdirSync(folder, { recursive: true });
      }
      const written = [svg && join(svg, 'plot.svg'), junit, csv, seriesCsv, requestsCsv, isBatch ? undefined : html];
      for (const file of written) if (file !== undefined) mustBeWritable(file);
    },
    async watchRun() {
      if (html !== undefined) watch = new (await import('@netreel/console')).TrafficWatch();
      return watch;
    },
    write(result) {
      if (result.kind === 'file') return writeOfFile(context, files, result, watch);
      return result.kind === 'sweep' ? writeOfSweep(context, files, result) : writeOfBatch(context, files, result);
    },
  };
}

async function writeOfFile(
  context: RequestContext,
  files: RunReportFiles,
  result: FileResult,
  watch: TrafficWatch | undefined,
): Promise<void> {
  const { status, steps, reproduce, requests } = result;
  const { outcome } = result.ended;
  await writeReport(context, status, files.junit, () => runJunit([{ name: steps.name, outcome, reproduce }]));
  await writeCsv(context, status, files, () => [{ ...rowOfOutcome(outcome), requests }]);
  await writePictures(context, status, files, { ...steps, outcome, reproduce, watch });
}

async function writeOfSweep(context: RequestContext, files: RunReportFiles, result: SweepResult): Promise<void> {
  const { status, table, limits } = result;
  await writeTables(context, files, result);
  await writePlots(context, status, files.svg, async () => (await import('./sweep/plots.js')).sweepPlots(table));
  const search = limits.length === 0 ? undefined : { lines: limits.map(limitLine), hasPassed: status === EXIT.held };
  await writeReport(context, status, files.html, async () =>
    (await import('./sweep/page.js')).sweepPage(table, search, batchExplanation(result).join('\n').trim()),
  );
}

async function writeOfBatch(context: RequestContext, files: RunReportFiles, result: BatchResult): Promise<void> {
  const { html, svg } = files;
  await writeTables(context, files, result);
  for (const { ended, steps, reproduce = '' } of result.entries) {
    if (ended instanceof UserError || steps === undefined) continue;
    const { outcome } = ended;
    const own = { svg: svg && join(svg, outcome.run), html: html && join(html, `${outcome.run}.html`) };
    await writePictures(context, result.status, own, { ...steps, outcome, reproduce });
  }
}

async function writeTables(context: RequestContext, files: RunReportFiles, { entries, status }: Tally): Promise<void> {
  const decisive = entries.filter(({ isBeyondLimit }) => !isBeyondLimit);
  await writeReport(context, status, files.junit, () =>
    runJunit(
      decisive.map(({ ended, reproduce = '', ...head }) =>
        ended instanceof UserError
          ? { name: labelOf(head), error: ended.message }
          : { name: labelOf(head), outcome: ended.outcome, reproduce },
      ),
    ),
  );
  await writeCsv(context, status, files, () =>
    entries.filter(isFinished).map((entry) => ({ ...rowOf(entry), file: entry.file })),
  );
}

/** The plots and the page of one run. The page embeds the console if the run is in the home folder. */
async function writePictures(
  context: RequestContext,
  status: number,
  { svg, html }: RunReportFiles,
  { redaction, ...run }: RunSteps & Pick<ReportedRun, 'outcome' | 'reproduce' | 'watch'>,
): Promise<void> {
  await writePlots(context, status, svg, async () => (await import('./run-plots.js')).runPlots(run));
  await writeReport(context, status, html, async () => {
    const results = [...run.results].sort((a, b) => a.index - b.index);
    return (await import('./html.js')).htmlReport(context.paths, { ...run, results }, redaction);
  });
}
