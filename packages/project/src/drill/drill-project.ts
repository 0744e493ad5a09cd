// A drill from its scenario file to its report.

import { join } from 'node:path';
import { type CellFacts, type DrillReport, type DrillTable, PRESETS, type Written, cellsOf,
  compareTables, findingsOf, reportOf, unusedAcceptances, worstOf } from '@netreel/drill';
import { type WorkerPool, slugOf } from '@netreel/explore';
import { withPinnedImages } from '@netreel/images';
import { ReportRedaction, missedFolders } from '@netreel/share';
import type { LabSpec } from '@netreel/sim';
import type { ProjectContext } from '../context.js';
import { requireImages } from '../images/require.js';
import { readBaseline } from './baseline.js';
import { withFiles } from './cell-files.js';
import { type DrillHost, type DrillResult, runDrill } from './drill.js';
import { locationOf } from './location.js';
import { maskDrill } from './mask.js';
import { tryRemedies } from './remedies.js';
import { type DrillRequest, type PreparedDrill, prepareDrill } from './request.js';

export interface DrillRunner extends Omit<DrillHost, 'pool'> {
  /** Workers on other machines look for the images that this one lacks. */
  readonly isRemote: boolean;
  openPool(lab: LabSpec): WorkerPool | Promise<WorkerPool>;
}

export interface FinishedDrill {
  readonly report: DrillReport;
  /** Has masked the report. The runs that a page embeds need it too. */
  readonly redaction: ReportRedaction;
  readonly lab: LabSpec;
  /** Holds the scenarios of the cells. */
  readonly folder: string;
  /** For each cell, the scenario of its worst variant. Cells that share a run share the object. */
  readonly scenarios: readonly (Written | undefined)[];
  /** What each variant was judged by. Secrets are not masked in them. */
  readonly facts: readonly CellFacts[];
  /** The texts of the files that those scenarios name. */
  readonly files: Readonly<Record<string, string>>;
}

export function drillProject(context: ProjectContext, request: DrillRequest, runner: DrillRunner):
  Promise<FinishedDrill> {
  return withPinnedImages(async () => {
    const prepared = prepareDrill(context, request);
    const { file, scenario, script: { written }, options } = prepared;
    const { baseline, strict = false, lastingNs, delayNs, withinNs } = request;
    const { name, lab } = scenario;
    missedFolders(file, scenario).forEach(context.notice);
    const saved = baseline === undefined ? undefined : readBaseline(context, baseline, options, request.services);
    const imageWarnings = options.project === undefined || runner.isRemote ? []
      : await requireImages(context, options.project, lab.images, file);
    if (options.plan.preset === PRESETS.basic) {
      context.progress?.('For redeploys, idle times, start orders and more, '
        + `write \`drill: { preset: full }\` in ${file}.`);
    } else if (!options.plan.preset.judgesHarm) {
      context.progress?.(`To look for lost writes and lasting harm, write \`drill: { preset: deep }\` in ${file}.`);
    }
    const redaction = new ReportRedaction(scenario);
    const result = await execute(prepared,
      { ...runner, found: (cause) => runner.found?.(maskDrill(redaction, cause)) }).catch(redaction.rethrow);
    const folder = join(context.paths.home, 'drills', slugOf(name) || 'scenario');
    const judged = withFiles(result, written, folder);
    const findings = findingsOf(judged.flat())
      .map((each) => ({ ...each, location: options.project && locationOf(options.project, each) }));
    const remedied = await tryRemedies(context, prepared, findings, folder,
      (mended) => execute(mended, { ...runner, found: () => undefined }));
    const { services, faults, rows, nodes, images, notes, caveats, coverage } = result;
    const isWhole = !(request.services ?? request.excluded ?? request.faults) && !runner.signal?.aborted;
    const unused = isWhole ? unusedAcceptances(options.plan.accepted, findings) : [];
    const table: DrillTable = { name, seed: written.seed, lastingNs, delayNs, withinNs, services, faults, rows, images,
      cells: cellsOf(judged, rows), ...remedied, caveats, coverage,
      nodes, notes: [...imageWarnings, ...notes, ...unused] };
    const masked = maskDrill(redaction, table);
    const changes = saved && compareTables(maskDrill(redaction, saved), masked);
    return { lab, folder, files: written.files, scenarios: judged.map((variants) => worstOf(variants).scenario),
      facts: judged.flat().flatMap(({ facts }) => facts ?? []),
      redaction, report: reportOf(masked, changes, { strict, failsUntested: options.failsUntested }) };
  });
}

async function execute({ scenario, script, options }: PreparedDrill, runner: DrillRunner): Promise<DrillResult> {
  const pool = await runner.openPool(scenario.lab);
  return runDrill(script, options, { ...runner, pool }).finally(() => pool.close());
}
