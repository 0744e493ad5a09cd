// Records the runs of a drill's cells.

import { availableParallelism } from 'node:os';
import { EXIT, UserError, isDiskFull } from '@netreel/errors';
import { type Cell, type WorkShare, type Written, failsDrill } from '@netreel/drill';
import type { FinishedDrill } from '@netreel/project';
import { Deadline, type SharedStarts, writeScenario } from '@netreel/trials';
import { openRunner, tellOfFullDisk } from '@netreel/requests';
import { ProgressLine, bar } from '../../report/progress.js';
import type { CommandContext } from '../context.js';
import type { DrillCommandOptions } from './drill.js';
import { interruption } from '../signals.js';

/** Records the runs that `--record` asks for, within `leftMs`. A cell whose run is not recorded keeps its result. */
export async function withRuns(
  context: CommandContext,
  drill: FinishedDrill,
  options: DrillCommandOptions,
  signal: AbortSignal,
  leftMs: number,
  starts: SharedStarts | undefined,
): Promise<{ cells: readonly Cell[]; work: readonly WorkShare[] }> {
  const { report, scenarios, cache } = drill;
  // A run that gave no verdict may never end, and a soak has used up its time.
  const isWanted = (cell: Cell): boolean =>
    cell.state !== 'unfinished'
    && (options.record === 'all' || (options.record === 'failed' && !cell.soak && failsDrill(report, cell)));
  const wanted = new Set(scenarios.flatMap((each, place) => (each && isWanted(report.cells[place]!) ? [each] : [])));
  const runs = new Map([...wanted].map((content) => [content, cache?.recallRecording(content)]));
  const missing = [...wanted].filter((content) => runs.get(content) === undefined);
  const deadline = new Deadline(leftMs);
  const copied = starts ? await recordCopies(context, drill, starts, missing, options, { signal, deadline }) : [];
  const rest = missing.filter((content) => !copied.some((each) => each.content === content));
  const isOver = rest.length === 0 || signal.aborted || deadline.hasPassed;
  const recorded = [...copied, ...(isOver ? [] : await record(context, drill, options, rest, deadline))];
  for (const { content, run } of recorded) {
    runs.set(content, run);
    cache?.keepRecording(content, run);
  }
  const busyMs = Math.round(recorded.reduce((sum, { wallMs }) => sum + wallMs, 0));
  return {
    work: recorded.length === 0 ? [] : [{ part: 'recording', runs: recorded.length, busyMs }],
    cells: report.cells.map((cell, place) => {
      const run = scenarios[place] && runs.get(scenarios[place]);
      return run === undefined ? cell : { ...cell, run };
    }),
  };
}

interface Recording {
  readonly content: Written;
  readonly run: string;
  readonly wallMs: number;
}

/** Records the runs that can continue the drill's start. */
async function recordCopies(
  context: CommandContext,
  drill: FinishedDrill,
  starts: SharedStarts,
  contents: readonly Written[],
  { parallel = availableParallelism() }: DrillCommandOptions,
  { signal, deadline }: { readonly signal: AbortSignal; readonly deadline: Deadline },
): Promise<Recording[]> {
  const { files, setupSteps } = drill;
  const progress = ProgressLine.withBusyPrograms(context);
  const done: Recording[] = [];
  signal.addEventListener('abort', () => void starts.close());
  const queue = contents.values();
  const work = async (): Promise<void> => {
    for (const content of queue) {
      if (signal.aborted || deadline.hasPassed) break;
      progress.show(() => progressOf(done, contents));
      const job = { scenario: content, files, setupSteps };
      const recording = starts.record(context, job, namedRunOf(drill, content).text).catch((error: unknown) => {
        // The recording from cold meets the error again, and reports it.
        if (!(error instanceof UserError)) throw error;
      });
      const outcome = await deadline.race(recording);
      if (outcome) done.push({ content, run: outcome.run, wallMs: outcome.wallMs });
    }
  };
  await Promise.all(Array.from({ length: parallel }, work));
  progress.end();
  return done;
}

const progressOf = (done: readonly Recording[], all: readonly Written[]): string =>
  `${bar(done.length / all.length)} recording ${done.length}/${all.length}`;

function namedRunOf({ report, scenarios, files }: FinishedDrill, content: Written): { name: string; text: string } {
  const { service, fault } = report.cells[scenarios.indexOf(content)]!;
  const name = `${report.name} ${service} ${fault}`;
  return { name, text: writeScenario({ ...content, name, included: files }, []) };
}

async function record(
  context: CommandContext,
  drill: FinishedDrill,
  { on, priority, wait, parallel }: DrillCommandOptions,
  contents: readonly Written[],
  deadline: Deadline,
): Promise<Recording[]> {
  const { lab, report, scenarios, redaction } = drill;
  const timeUp = new AbortController();
  const signal = AbortSignal.any([interruption(), timeUp.signal]);
  const placement = { on, priority, wait, parallel: parallel === undefined ? undefined : Math.max(parallel, 1) };
  const runner = await openRunner({ ...context, interruption: () => signal }, placement);
  const progress = new ProgressLine(context);
  const done: Recording[] = [];
  const show = (): void => progress.show(() => progressOf(done, contents));
  show();
  const all = Promise.all(
    contents.map(async (content) => {
      const { service, fault } = report.cells[scenarios.indexOf(content)]!;
      try {
        const {
          outcome: { run, wallMs },
        } = await runner.run(
          { kind: 'run', lab, mode: 'embedded', steps: false, ...namedRunOf(drill, content) },
          () => undefined,
        );
        done.push({ content, run, wallMs });
        show();
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        const reason = redaction.mask(error.message);
        const tell = (): void => progress.tell(`netreel: ${service}, ${fault} was not recorded: ${reason}`);
        if (isDiskFull(error)) tellOfFullDisk(context, tell);
        else if (!signal.aborted) tell();
      }
    }),
  ).finally(() => runner.close());
  if ((await deadline.race(all)) === undefined) timeUp.abort(new UserError(EXIT.interrupted, 'out of time'));
  await all;
  progress.end();
  return done;
}
