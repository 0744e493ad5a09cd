// netreel debug for a real image: core files of one moment, and the commands that open them.

import { basename, relative } from 'node:path';
import { RecordedPrograms } from '@netreel/debug';
import { EXIT, UserError } from '@netreel/errors';
import {
  type TakenCore,
  coresFolderOf,
  fileWord,
  mustHaveReached,
  readReplayPlan,
  stackLines,
  takeCores,
} from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { NEVER, type SimTime, formatTime } from '@netreel/sim';
import { counted, shellWord } from '@netreel/text';
import type { CommandContext } from '../context.js';

export interface DebugChoice {
  readonly program?: string;
  readonly at?: string;
  readonly error?: boolean;
  readonly files?: string;
  readonly port?: number;
}

/** Returns false if the chosen container is one for the debugger of Node.js. */
export async function debugByCores(
  context: CommandContext,
  { journal, run, at }: { readonly journal: Journal; readonly run: string; readonly at: SimTime },
  options: DebugChoice,
): Promise<boolean> {
  const recorded = new RecordedPrograms();
  const plan = await readReplayPlan(journal, run, (commit) => recorded.learn(commit));
  const choice = recorded.chooseReal(options.program);
  if (choice === undefined) return false;
  const untilError = options.error === true;
  const idle = (['port', 'files'] as const).find((option) => options[option] !== undefined);
  if (idle !== undefined) throw new UserError(EXIT.wrong, `--${idle} has no effect on a real image`);
  if (options.at === undefined && !untilError)
    throw new UserError(
      EXIT.wrong,
      `${choice.name} runs a real image; choose a moment with --at, or a crash with --error`,
    );
  if (at !== NEVER) await mustHaveReached(journal, run, plan.lab, at);
  const taken = takeCores(plan, { choice, at, untilError, folder: coresFolderOf(context.paths, run) });
  const since = options.at === undefined ? '' : ` from ${options.at} on`;
  if (taken === undefined) throw new UserError(EXIT.missing, `no program of ${choice.name} crashed${since}`);
  const { cores, folder } = taken;
  if (cores.length === 0)
    throw new UserError(EXIT.missing, `no real program ran in ${choice.name} at ${formatTime(taken.at)}`);
  // Those with a stack come last, where a terminal shows them.
  const sorted = [...cores].sort((a, b) => a.stacks.length - b.stacks.length);
  context.out(`${sorted.flatMap(linesOf).join('\n')}\n`);
  context.notice(`${wordOf(folder)} has the memory of these programs, with their secrets`);
  return true;
}

function linesOf({ container, pid, threads, settings, program, file, stacks, suitsDelve }: TakenCore): string[] {
  const files = `${wordOf(program)} ${wordOf(file)}`;
  return [
    `${container}, process ${pid}: ${basename(program)}, ${counted(threads, 'thread')}`,
    ...stacks.flatMap(stackLines).map((line) => `  ${line}`),
    `  gdb -ix ${wordOf(settings)} ${files}`,
    ...(suitsDelve ? [`  dlv core --check-go-version=false ${files}`] : []),
  ];
}

function wordOf(path: string): string {
  const near = relative(process.cwd(), path);
  return shellWord(fileWord(near.startsWith('..') ? path : near));
}
