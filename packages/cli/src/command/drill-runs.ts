// Makes the runs of a drill's cells available: a scenario file for each, and a recording of some.

import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { UserError, writeUserFile } from '@netreel/errors';
import { type Cell, type DrillResult, hasFailed, slugOf, writeScenario } from '@netreel/explore';
import { composeElsewhere } from '@netreel/scenario';
import { shareElsewhere } from '@netreel/share';
import type { Scenario } from '@netreel/world';
import { type DrillReport, changeOf } from '../report/drill/words.js';
import { ProgressLine, bar } from '../report/progress.js';
import type { CommandContext } from './context.js';
import type { DrillCommandOptions } from './drill.js';

type Scenarios = DrillResult['scenarios'];

/** Writes each cell's scenario into `folder`, in place of those of the last drill. `source` is the drilled file. */
export function withFiles({ table, scenarios }: DrillResult, source: string, folder: string): Cell[] {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const name of readdirSync(folder)) if (name.endsWith('.yaml')) rmSync(join(folder, name));
  const taken = new Set<string>();
  return table.cells.map((cell, place) => {
    if (scenarios[place] === undefined) return cell;
    const stem = `${slugOf(cell.service) || 'service'}-${cell.fault}`;
    const file = join(folder, `${taken.has(stem) ? `${stem}-${place}` : stem}.yaml`);
    taken.add(stem);
    // Shared folders are read again when the file is run, so that it can show a fix.
    const { shared: _shared, share, compose, ...content } = scenarios[place];
    const folders = share === undefined ? {} : { share: shareElsewhere(share, source, file) };
    const project = compose === undefined ? {} : { compose: composeElsewhere(compose, source, file) };
    const about = `${cell.action}. A cell of netreel drill ${source}.`;
    writeUserFile(file, writeScenario({ ...content, ...folders, ...project }, [about]));
    return { ...cell, file: relative(process.cwd(), file) };
  });
}

/** Records the runs that `--record` asks for. A cell whose run cannot be recorded keeps its result. */
export async function withRuns(context: CommandContext, { name, lab }: Scenario, report: DrillReport,
  scenarios: Scenarios, options: DrillCommandOptions, signal: AbortSignal): Promise<readonly Cell[]> {
  const isWanted = (cell: Cell): boolean => cell.state !== 'unfinished' && (options.record === 'all'
    || (options.record === 'failed' && (hasFailed(cell) || changeOf(report, cell)?.kind === 'worse')));
  const wanted = new Set(report.cells.flatMap((cell, place) => (isWanted(cell) ? scenarios[place] ?? [] : [])));
  if (wanted.size === 0 || signal.aborted) return report.cells;
  const { on, priority, wait, parallel } = options;
  const runner = await (await import('./runner.js')).openRunner(context, { mode: 'embedded',
    ...(on === undefined ? {} : { on }), ...(priority === undefined ? {} : { priority }),
    ...(wait === undefined ? {} : { wait }), ...(parallel === undefined ? {} : { parallel: Math.max(parallel, 1) }) });
  const progress = new ProgressLine(context);
  const runs = new Map<Scenarios[number], string>();
  const show = (): void => progress.show(() => `${bar(runs.size / wanted.size)} recording ${wanted.size} runs`);
  show();
  await Promise.all([...wanted].map(async (content) => {
    const { service, fault } = report.cells[scenarios.indexOf(content)]!;
    const named = `${name} ${service} ${fault}`;
    try {
      const { outcome } = await runner.run({ kind: 'run', name: named, lab, mode: 'embedded', steps: false,
        text: writeScenario({ ...content, name: named }, []) }, () => undefined);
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
