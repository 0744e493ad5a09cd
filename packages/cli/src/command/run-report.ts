// What a single run and a batch report in the same way.

import { writeUserFile, EXIT, UserError } from '@netreel/errors';
import { type Outcome, fileWord, netreelLine } from '@netreel/lab';
import type { RunResult } from '@netreel/queue';
import type { Scenario, StepResult } from '@netreel/world';
import { STRICT, judgedStrictly } from '../report/caveats.js';
import type { CommandContext } from './context.js';

/** The options of `run` that change its lab. */
interface LabChoices {
  readonly engine?: string;
  readonly images?: readonly string[];
  readonly var?: Readonly<Record<string, string>>;
}

export const reproduceLine = (file: string, { seed, checks }: Outcome,
  { engine, images = [], var: vars = {} }: LabChoices): string =>
  netreelLine('run', fileWord(file), '--seed', String(seed), ...(engine === undefined ? [] : ['--engine', engine]),
    ...images.flatMap((choice) => ['--images', choice]),
    ...Object.entries(vars).flatMap(([name, value]) => ['--var', `${name}=${value}`]),
    ...(checks.at(-1)?.name === STRICT ? ['--strict'] : []));

/** The result as the user asked to have it judged. */
export const judged = (result: RunResult, { strict }: { readonly strict?: boolean }): RunResult =>
  (strict === true ? { ...result, outcome: judgedStrictly(result.outcome) } : result);

export const resultJson = ({ outcome, ...where }: RunResult): object => ({ ...outcome, ...where });

/** The page embeds the console if the run is in the home folder. */
export async function runPage({ paths }: CommandContext, file: string, { name, lab }: Pick<Scenario, 'name' | 'lab'>,
  outcome: Outcome, results: readonly StepResult[], choices: LabChoices): Promise<string> {
  return (await import('../report/html.js')).htmlReport(paths,
    { name, lab, outcome, reproduce: reproduceLine(file, outcome, choices),
      results: [...results].sort((a, b) => a.index - b.index) });
}

/** A report that cannot be written decides the exit status only if `status` is success. */
export async function writeReport({ notice }: CommandContext, status: number, file: string | undefined,
  text: () => string | Promise<string>): Promise<void> {
  try {
    if (file !== undefined) writeUserFile(file, await text());
  } catch (error) {
    if (status === EXIT.held || !(error instanceof UserError)) throw error;
    notice(error.message);
  }
}
