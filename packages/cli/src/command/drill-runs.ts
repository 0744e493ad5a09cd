// Records the runs of a drill's cells.

import { UserError } from '@netreel/errors';
import { writeScenario } from '@netreel/explore';
import { type Cell, failsDrill } from '@netreel/drill';
import type { FinishedDrill } from '@netreel/project';
import { ProgressLine, bar } from '../report/progress.js';
import type { CommandContext } from './context.js';
import type { DrillCommandOptions } from './drill.js';

/** Records the runs that `--record` asks for. A cell whose run cannot be recorded keeps its result. */
export async function withRuns(context: CommandContext, { lab, report, scenarios, files, redaction }: FinishedDrill,
  options: DrillCommandOptions, signal: AbortSignal): Promise<readonly Cell[]> {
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
    const named = `${report.name} ${service} ${fault}`;
    try {
      const { outcome } = await runner.run({ kind: 'run', name: named, lab, mode: 'embedded', steps: false,
        text: writeScenario({ ...content, name: named, included: files }, []) }, () => undefined);
      runs.set(content, outcome.run);
      show();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      const reason = redaction.mask(error.message);
      if (!signal.aborted) progress.tell(`netreel: ${service}, ${fault} was not recorded: ${reason}`);
    }
  })).finally(() => runner.close());
  progress.end();
  return report.cells.map((cell, place) => {
    const run = runs.get(scenarios[place]);
    return run === undefined ? cell : { ...cell, run };
  });
}
