// A drill from its scenario file to its report.

import { join } from 'node:path';
import { type WorkerPool, slugOf } from '@netreel/explore';
import { withPinnedImages } from '@netreel/images';
import { netreelLine } from '@netreel/lab';
import { ReportRedaction, missedFolders } from '@netreel/share';
import type { LabSpec } from '@netreel/sim';
import type { ProjectContext } from '../context.js';
import { findingsOf } from '../findings/causes.js';
import { tryRemedies } from '../findings/remedies.js';
import { requireImages } from '../images/require.js';
import { readBaseline } from './baseline.js';
import { withFiles } from './cell-files.js';
import { withDependence } from './cell.js';
import { compareTables } from './compare.js';
import { type DrillHost, type DrillResult, runDrill } from './drill.js';
import { maskDrill } from './mask.js';
import { type DrillReport, reportOf } from './report.js';
import { type DrillRequest, type PreparedDrill, prepareDrill } from './request.js';
import type { Written } from './subject.js';
import type { Cell, DrillTable } from './table.js';
import { type JudgedVariant, worstOf } from './variants.js';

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
    if (options.full === undefined) context.progress?.(hintOf(prepared));
    const redaction = new ReportRedaction(scenario);
    const result = await execute(prepared,
      { ...runner, found: (cause) => runner.found?.(maskDrill(redaction, cause)) }).catch(redaction.rethrow);
    const folder = join(context.paths.home, 'drills', slugOf(name) || 'scenario');
    const judged = withFiles(result, written, folder);
    const remedied = await tryRemedies(context, prepared, findingsOf(judged, options.project), folder,
      (mended) => execute(mended, { ...runner, found: () => undefined }));
    const { services, faults, rows, nodes, images, notes, caveats } = result;
    // An outside service is drilled only if it is called.
    const needed = rows.filter((row) => row.kind === 'outside' || !services.includes(row.name)).map((row) => row.name);
    const table: DrillTable = { name, seed: written.seed, lastingNs, delayNs, withinNs, services, faults, rows, images,
      cells: withDependence(judged.map(cellOfVariants), needed), ...remedied, caveats,
      nodes, notes: [...imageWarnings, ...notes] };
    const masked = maskDrill(redaction, table);
    return { lab, folder, files: written.files, scenarios: judged.map((variants) => worstOf(variants).run?.content),
      redaction, report: reportOf(masked, saved && compareTables(maskDrill(redaction, saved), masked), strict) };
  });
}

function hintOf({ file, options }: PreparedDrill): string {
  const way = options.project === undefined ? `add \`drill: {}\` to ${file}`
    : `move ${file} away and run ${netreelLine('init')} again`;
  return `For redeploys, idle times, start orders and more, ${way}.`;
}

async function execute({ scenario, script, options }: PreparedDrill, runner: DrillRunner): Promise<DrillResult> {
  const pool = await runner.openPool(scenario.lab);
  return runDrill(script, options, { ...runner, pool }).finally(() => pool.close());
}

function cellOfVariants(variants: readonly JudgedVariant[]): Cell {
  const { cell } = worstOf(variants);
  if (variants.length === 1) return cell;
  return { ...cell, variants: variants.map(({ name, cell: { action, state, recoveryNs, file } }) =>
    ({ name, action, state, ...(recoveryNs !== undefined && { recoveryNs }), ...(file !== undefined && { file }) })) };
}
