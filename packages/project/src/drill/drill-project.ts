// A drill from its scenario file to its report.

import { join } from 'node:path';
import {
  type CellFacts,
  type DrillReport,
  type DrillTable,
  PRESETS,
  type WorkShare,
  type Written,
  cellsOf,
  compareTables,
  findingsOf,
  reportOf,
  unusedAcceptances,
  worstOf,
} from '@netreel/drill';
import { Deadline, type WorkerPool } from '@netreel/explore';
import { withPinnedImages } from '@netreel/images';
import { ReportRedaction, missedFolders, unusedImages } from '@netreel/share';
import type { LabSpec } from '@netreel/sim';
import type { ProjectContext } from '../context.js';
import { requireImages } from '../images/require.js';
import { readBaseline } from './baseline.js';
import { withFiles } from './cell-files.js';
import { type DrillHost, runDrill } from './drill.js';
import { failedCellsIn, hasCell, onlyFailedNotes, saveFailedCells } from './failed-cells.js';
import { locationOf } from './location.js';
import { maskDrill } from './mask.js';
import { tryRemedies } from './remedies.js';
import { type DrillRequest, type PreparedDrill, prepareDrill } from './request.js';
import { type RunCache, openCache } from './run-cache.js';
import { RunQueue } from './run-queue.js';
import { withSafeSteps } from './safe-steps.js';

export interface DrillRunner extends Omit<DrillHost, 'queue'> {
  /** Ends the drill at once, with the variants that are done. */
  readonly signal?: AbortSignal | undefined;
  /** Called before the first run of each stage. */
  began?(stage: 'cells' | 'remedies'): void;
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
  readonly cache: RunCache | undefined;
  readonly profile: readonly WorkShare[];
}

export function drillProject(
  context: ProjectContext,
  request: DrillRequest,
  runner: DrillRunner,
): Promise<FinishedDrill> {
  const deadline = new Deadline(request.timeMs);
  return withPinnedImages(async () => {
    const prepared = prepareDrill(context, request);
    const {
      file,
      slug,
      scenario,
      script,
      script: { written },
    } = prepared;
    const { baseline, strict = false, lastingNs, delayNs, withinNs } = request;
    const { name, lab } = scenario;
    const folder = join(context.paths.home, 'drills', slug);
    const only = request.onlyFailed ? failedCellsIn(folder) : undefined;
    const options = { ...prepared.options, only };
    [...missedFolders(file, scenario), ...unusedImages(scenario)].forEach(context.notice);
    const saved =
      baseline === undefined
        ? undefined
        : readBaseline(context, baseline, options, request.services).filter(
            (cell) => only === undefined || hasCell(only, cell),
          );
    const imageWarnings =
      options.project === undefined || runner.isRemote
        ? []
        : await requireImages(context, options.project, lab.images, file);
    offerPreset(context, prepared);
    const redaction = new ReportRedaction(scenario);
    const cache = request.cache === false ? undefined : openCache(context, prepared, runner.isRemote);
    let currentLab = lab;
    const queue = new RunQueue({ cache, deadline, signal: runner.signal, openPool: () => runner.openPool(currentLab) });
    try {
      runner.began?.('cells');
      const result = await runDrill(script, options, {
        ...runner,
        queue,
        found: (cause) => runner.found?.(maskDrill(redaction, cause)),
      }).catch(redaction.rethrow);
      const isWhole = !(request.services ?? request.excluded ?? request.faults ?? only) && !queue.hasEnded;
      const judged = withFiles(result, written, folder);
      const findings = findingsOf(judged.flat()).map((each) => ({
        ...each,
        location: options.project && locationOf(options.project, each),
      }));
      const remedied = await tryRemedies(context, prepared, findings, folder, async (mended) => {
        if (!queue.hasEnded) runner.began?.('remedies');
        currentLab = mended.scenario.lab;
        await queue.refresh();
        return runDrill(mended.script, mended.options, { ...runner, queue, found: () => undefined });
      });
      currentLab = lab;
      const advice = await withSafeSteps(prepared, result, remedied, folder);
      const { services, faults, rows, nodes, images, notes, caveats, coverage } = result;
      const unused = isWhole ? unusedAcceptances(options.plan.accepted, findings) : [];
      const table: DrillTable = {
        name,
        seed: written.seed,
        lastingNs,
        delayNs,
        withinNs,
        services,
        faults,
        rows,
        images,
        cells: cellsOf(judged, rows),
        ...advice,
        caveats,
        coverage,
        nodes,
        notes: [...imageWarnings, ...notes, ...unused, ...(only ? onlyFailedNotes(only, rows) : [])],
      };
      const masked = maskDrill(redaction, table);
      const changes = saved && compareTables(maskDrill(redaction, saved), masked);
      const report = reportOf(masked, changes, { strict, failsUntested: options.failsUntested });
      saveFailedCells(folder, report, isWhole);
      return {
        lab,
        folder,
        files: written.files,
        scenarios: judged.map((variants) => worstOf(variants).scenario),
        facts: judged.flat().flatMap(({ facts }) => facts ?? []),
        redaction,
        cache,
        profile: queue.profile,
        report: report.interrupted && queue.isOutOfTime ? { ...report, isOutOfTime: true } : report,
      };
    } finally {
      await queue.close();
    }
  });
}

function offerPreset(
  { progress }: ProjectContext,
  {
    file,
    options: {
      plan: { preset },
    },
  }: PreparedDrill,
): void {
  if (preset === PRESETS.basic) {
    progress?.(`For redeploys, idle times, start orders and more, write \`drill: { preset: full }\` in ${file}.`);
  } else if (!preset.judgesHarm) {
    progress?.(`To look for lost writes and lasting harm, write \`drill: { preset: deep }\` in ${file}.`);
  }
}
