// netreel check: whether a scenario file is right, and what it comes to, without running it.

import { existsSync, statSync } from 'node:fs';
import { EXIT, UserError } from '@netreel/errors';
import {
  TableError,
  UnknownFormat,
  VALUES,
  describeHistory,
  historyName,
  readHistoryFile,
} from '@netreel/network-history';
import { presentFolders, unusedEntries } from '@netreel/share';
import { combinationsOf, isInline, schemaText } from '@netreel/scenario';
import { checkRelativeMeasures, openFile } from '@netreel/requests';
import type { CommandContext } from '../context.js';

/** A larger file is first read as a history, since reading it as YAML takes seconds. */
const LARGE_BYTES = 100_000;

export function checkCommand(context: CommandContext, files: readonly string[],
  { values, ...options }: { seed?: number; values?: string }): void {
  const mistakes: UserError[] = [];
  for (const file of files) {
    try {
      if (values === undefined) checkScenarioOrHistory(context, file, options);
      else checkHistoryAs(context, file, values);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      mistakes.push(error);
    }
  }
  if (mistakes.length > 0) throw new UserError(mistakes[0]!.exit, mistakes.map(({ message }) => message).join('\n'));
}

function checkHistoryAs(context: CommandContext, file: string, written: string): void {
  const values = VALUES.find((each) => each === written);
  if (values === undefined) throw new UserError(EXIT.wrong, `--values: expected one of ${VALUES.join(', ')}`);
  if (/\.ya?ml$/i.test(file)) throw new UserError(EXIT.wrong, `${file}: a scenario has values beside replay or trace`);
  const history = historyIn(context, historyName(file, values)) ?? new TableError('no such file');
  if (typeof history !== 'string') throw new UserError(EXIT.wrong, history.within(file));
  context.out(history);
}

function checkScenarioOrHistory(context: CommandContext, file: string, options: { seed?: number }): void {
  const isYaml = /\.ya?ml$/i.test(file);
  const isLarge = !isYaml && existsSync(file) && statSync(file).size > LARGE_BYTES;
  const readFirst = isLarge ? historyIn(context, file) : undefined;
  if (typeof readFirst === 'string') return context.out(readFirst);
  if (readFirst !== undefined) refuseIfRecognised(readFirst, file);
  try {
    checkFile(context, file, options);
  } catch (error) {
    if (!(error instanceof UserError) || isYaml) throw error;
    const history = readFirst ?? historyIn(context, file);
    if (history === undefined) throw error;
    if (typeof history === 'string') return context.out(history);
    refuseIfRecognised(history, file);
    throw new UserError(EXIT.wrong, `${error.message}\nIt is no history either: ${history.within(file)}`);
  }
}

function refuseIfRecognised(problem: TableError, file: string): void {
  if (!(problem instanceof UnknownFormat)) throw new UserError(EXIT.wrong, problem.within(file));
}

/** Its description, or why it is none. Undefined if there is no such file. */
function historyIn(context: CommandContext, file: string): string | TableError | undefined {
  try {
    const history = readHistoryFile(file, presentFolders(context).readHistory);
    return history && `${file}: ${describeHistory(history).join('\n  ')}\n`;
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    return error;
  }
}

function checkFile(context: CommandContext, file: string, options: { seed?: number }): void {
  const opened = openFile(file, presentFolders(context), options);
  const { first: { scenario, text, histories }, sweep, read } = opened;
  checkRelativeMeasures(opened, []).forEach(context.notice);
  const runs = sweep.size === 0 ? [] : combinationsOf(sweep, file, text);
  for (const run of runs) if (run.seed === runs[0]!.seed) read(run);
  const further = [...sweep.values()].some(({ isSearched }) => isSearched) ? ' or more' : '';
  const swept = runs.length === 0 ? '' : `; a sweep of ${counted(runs.length, 'run')}${further}`;
  unusedEntries(scenario).forEach((text) => context.notice(`${file}: ${text}`));
  const { lab, steps, always, eventually = [], never = [], sometimes = [] } = scenario;
  const hosts = lab.nodes.filter(({ kind }) => kind === 'host').length;
  const commands = steps.filter(({ kind }) => kind === 'command').length;
  const faults = steps.filter(({ kind }) => kind === 'fault').length;
  const checks = always.length + eventually.length + never.length + sometimes.length;
  const what = `${counted(commands, 'command')}, ${counted(faults, 'fault')}`;
  context.out(`${file}: ${counted(hosts, 'host')}, ${counted(steps.length, 'step')} (${what}), ` +
    `${counted(checks, 'check')} of the whole lab${swept}\n`);
  for (const [name, history] of histories) {
    context.out(`  ${isInline(name) ? 'a table in the scenario' : name}: ${describeHistory(history).join('\n    ')}\n`);
  }
}

/** Prints the JSON Schema of scenario files. */
export function schemaCommand(context: CommandContext): void {
  context.out(`${schemaText()}\n`);
}

const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? '' : 's'}`;
