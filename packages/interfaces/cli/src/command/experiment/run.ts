// netreel run FILE: runs a scenario, records it and evaluates its checks. Several files make a batch.

import { statSync } from 'node:fs';
import { EXIT, UserError } from '@netreel/errors';
import type { Variables } from '@netreel/scenario';
import { sharing } from '@netreel/share';
import { type FileRuns, type RunRequest, openFile, runFile, stepCountOf } from '@netreel/requests';
import { type RunReportFiles, explanationLines, resultJson, runReports } from '@netreel/reports';
import { stepPrinter } from '../../report/steps.js';
import type { CommandContext } from '../context.js';
import { interruptible } from '../signals.js';

export interface RunOptions extends Omit<RunRequest, 'vars' | 'sweep' | 'reports'>, RunReportFiles {
  readonly var?: Variables;
  /** Each is `NAME=VALUES`. */
  readonly sweep?: readonly string[];
  readonly json?: boolean;
}

export async function runCommand(
  context: CommandContext,
  names: readonly string[],
  options: RunOptions,
): Promise<void> {
  const { json = false } = options;
  const sweep = parseSweep(options.sweep ?? []);
  const request = { ...options, vars: options.var, sweep, reports: runReports(context, options) };
  if (names.length > 1 || options.exclude !== undefined || namesMany(names[0]!)) {
    return (await import('./run-batch.js')).printBatch(context, names, request, json);
  }
  const opened = openFile(names[0]!, sharing(context), request);
  if (opened.sweep.size > 0) return (await import('./run-batch.js')).printSweep(context, opened, request, json);
  return printRun(context, opened, request, json);
}

function parseSweep(texts: readonly string[]): RunRequest['sweep'] {
  const sweep = new Map<string, string | readonly string[]>();
  for (const text of texts) {
    const [, name, list = ''] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
    if (name === undefined) throw new UserError(EXIT.wrong, '--sweep: expected NAME=A,B');
    if (sweep.has(name)) {
      throw new UserError(EXIT.wrong, `--sweep: give all values of ${name} at once, as in ${name}=A,B`);
    }
    sweep.set(name, list.includes(',') ? list.split(',').map((each) => each.trim()) : list);
  }
  return Object.fromEntries(sweep);
}

/** A folder, or a pattern that the shell did not expand. */
function namesMany(name: string): boolean {
  try {
    return statSync(name).isDirectory();
  } catch {
    return /[*?[{]/.test(name);
  }
}

async function printRun(context: CommandContext, opened: FileRuns, request: RunRequest, json: boolean): Promise<void> {
  // With --json, standard output holds only the object.
  const write = json ? context.err : context.out;
  const steps = stepPrinter(context, stepCountOf(opened.first.scenario), json);
  await runFile(interruptible(context), opened, request, {
    ...steps,
    judged({ ended, reproduce }) {
      const { outcome, worker, store } = ended;
      write(`${steps.summary(outcome, reproduce).join('\n')}\n`);
      if (worker !== undefined) write(`worker   ${worker}\n`);
      if (store !== undefined) write(`store    ${store}\n`);
    },
    ended({ ended, status }) {
      const lines = explanationLines(ended.outcome);
      if (lines.length > 0) write(`\n${lines.join('\n')}\n`);
      if (json) context.json({ ...resultJson(ended), steps: steps.outputs() });
      context.exit(status);
    },
  });
}
