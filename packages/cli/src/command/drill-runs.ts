// Makes the runs of a drill's cells available: a scenario file for each, and a recording of some.

import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { UserError, writeUserFile } from '@netreel/errors';
import { type Cell, type DrillResult, movedTo, slugOf, writeScenario } from '@netreel/explore';
import type { Scenario } from '@netreel/world';
import { type DrillReport, failsDrill } from '../report/drill/words.js';
import { ProgressLine, bar } from '../report/progress.js';
import type { CommandContext } from './context.js';
import type { DrillCommandOptions } from './drill.js';

/** Writes each cell's scenario into `folder`, in place of those of the last drill. `source` is the drilled file. */
export function withFiles({ table, scenarios, files }: DrillResult, source: string, folder: string): Cell[] {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const name of readdirSync(folder)) if (name.endsWith('.yaml')) rmSync(join(folder, name));
  const taken = new Set<string>();
  return table.cells.map((cell, place) => {
    const content = scenarios[place];
    if (content === undefined) return cell;
    const stem = `${slugOf(cell.service) || 'service'}-${cell.fault}`;
    const file = join(folder, `${taken.has(stem) ? `${stem}-${place}` : stem}.yaml`);
    taken.add(stem);
    const about = `A cell of netreel drill ${source}: ${cell.action}.`;
    writeUserFile(file, writeScenario(movedTo(file, source, content, files), [about]));
    return { ...cell, file: relative(process.cwd(), file) };
  });
}

/** Records the runs that `--record` asks for. A cell whose run cannot be recorded keeps its result. */
export async function withRuns(context: CommandContext, { name, lab }: Scenario, report: DrillReport,
  { scenarios, files }: DrillResult, options: DrillCommandOptions, signal: AbortSignal): Promise<readonly Cell[]> {
  // A run that gave no verdict may never end.
  const isWanted = (cell: Cell): boolean => cell.state !== 'unfinished'
    && (options.record === 'all' || (options.record === 'failed' && failsDrill(report, cell)));
  const wanted = new Set(scenarios.filter((content, place) => content !== undefined && isWanted(report.cells[place]!)));
  if (wanted.size === 0 || signal.aborted) return report.cells;
  const { on, priority, wait, parallel } = options;
  const { openRunner } = await import('./runner.js');
  const runner = await openRunner(context, { mode: 'embedded', ...(on !== undefined && { on }),
    ...(priority !== undefined && { priority }), ...(wait !== undefined && { wait }),
    ...(parallel !== undefined && { parallel: Math.max(parallel, 1) }) });
  const progress = new ProgressLine(context);
  const runs = new Map<(typeof scenarios)[number], string>();
  const show = (): void => progress.show(() => `${bar(runs.size / wanted.size)} recording ${runs.size}/${wanted.size}`);
  show();
  await Promise.all([...wanted].map(async (content) => {
    const { service, fault } = report.cells[scenarios.indexOf(content)]!;
    const named = `${name} ${service} ${fault}`;
    try {
      const { outcome } = await runner.run({ kind: 'run', name: named, lab, mode: 'embedded', steps: false,
        text: writeScenario({ ...content, name: named, included: files }, []) }, () => undefined);
      runs.set(content, outcome.run);
      show();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      if (!signal.aborted) progress.tell(`netreel: ${service}, ${fault} was not recorded: ${error.message}`);
    }
  })).finally(() => runner.close());
  progress.end();
  return report.cells.map((cell, place) => {
    const run = runs.get(scenarios[place]);
    return run === undefined ? cell : { ...cell, run };
  });
}
