// What came out differently in two runs: checks, commands and answers. The first run's value stands before its arrow.

import { type FieldDifference, excerpts, fieldDifferences } from '@netreel/protocol';
import { outputMask } from '@netreel/share';
import { formatTime } from '@netreel/sim';
import { type CheckState, CommandResults, type RecordedCommand, conclusionOf, stateOf } from '@netreel/views';
import { type CheckOutcome, complaintOf, isOutcome } from '../outcome.js';
import { recordsInOrder } from './records.js';
import type { Seeker } from './seek.js';

/** Each difference is a list of lines. */
export interface OutcomeDifferences extends Record<'checks' | 'commands' | 'answers', string[][]> {
  /** What was not compared. */
  readonly limits: string[];
}

const COMMANDS_MAX = 20_000;
const LINE_LENGTH_MAX = 100;
const SECRET_DIFFERS = 'a secret differs';

/** `nameOf` names the run that alone has a command. */
export async function outcomeDifferences(
  first: Seeker,
  second: Seeker,
  nameOf = (side: Seeker): string => `the ${side === first ? 'first' : 'second'} run`,
): Promise<OutcomeDifferences> {
  const commands = [await commandsOf(first), await commandsOf(second)] as const;
  return {
    checks: changed(await checksOf(first), await checksOf(second), (name, was, is) => [`${name}: ${arrow(was, is)}`]),
    commands: changed(...commands, (key, was, is) =>
      was && is
        ? commandLines(key, was, is)
        : [`${titleOf(key, (was ?? is)!)}: only in ${nameOf(was ? first : second)}`],
    ),
    answers: changed(...commands, answerLines),
    limits: commands.some(({ size }) => size === COMMANDS_MAX)
      ? [`only the first ${COMMANDS_MAX} commands were compared`]
      : [],
  };
}

/** The entries that differ, each as its lines. */
function changed<T>(
  first: ReadonlyMap<string, T>,
  second: ReadonlyMap<string, T>,
  describe: (key: string, was: T | undefined, is: T | undefined) => string[],
): string[][] {
  return [...new Set([...first.keys(), ...second.keys()])]
    .filter((key) => first.get(key) !== second.get(key))
    .map((key) => describe(key, first.get(key), second.get(key)))
    .filter((lines) => lines.length > 0);
}

export const arrow = (was = '(none)', is = '(none)'): string => `${was} → ${is}`;

async function checksOf({ journal, run }: Seeker): Promise<Map<string, string>> {
  const summary = await journal.summary(run);
  if (!isOutcome(summary)) return new Map([['verdict', 'unfinished']]);
  return new Map([
    ['verdict', conclusionOf(summary.checks).state],
    ...summary.checks.map((check) => [check.name, resultOf(check)] as const),
  ]);
}

function resultOf(check: CheckOutcome): string {
  const doubt = `? (${complaintOf(check)})`;
  const words: Record<CheckState, string> = {
    passed: 'passed',
    failed: `failed (${check.detail})`,
    undecided: doubt,
    skipped: doubt,
  };
  return words[stateOf(check)];
}

/** By `OCCURRENCE HOST: LINE`. Ids in a line are left out of the key: the other run may have drawn others. */
async function commandsOf({ journal, run, lab }: Seeker): Promise<Map<string, RecordedCommand>> {
  const hosts = lab.nodes.map(() => new CommandResults(lab));
  const commands = new Map<string, RecordedCommand>();
  const seen = new Set<RecordedCommand>();
  const counts = new Map<string, number>();
  for await (const batch of recordsInOrder(journal, run, lab, {})) {
    for (const { node, record } of batch) {
      // A live lab may have got a secret since it was opened.
      outputMask.learn(record);
      const command = hosts[node]!.take(record);
      if (command === undefined || seen.has(command) || seen.size === COMMANDS_MAX) continue;
      const name = `${lab.nodes[node]!.name}: ${command.line.replace(/\b[0-9a-f]{64}\b|\bSWMTKN-\S+/g, '…')}`;
      counts.set(name, (counts.get(name) ?? 0) + 1);
      commands.set(`${counts.get(name)!} ${name}`, command);
      seen.add(command);
    }
  }
  return commands;
}

function commandLines(key: string, was: RecordedCommand, is: RecordedCommand): string[] {
  const ending = ({ endedAt, exit }: RecordedCommand): string => (endedAt === undefined ? 'no end' : `exit ${exit}`);
  return titled(titleOf(key, was), [
    ...(ending(was) === ending(is) ? [] : [arrow(ending(was), ending(is))]),
    ...outputLine('output', was.stdout, is.stdout),
    ...outputLine('error output', was.stderr, is.stderr),
  ]);
}

/** What `docker ps` or `inspect` printed is not in a history, but the answer that it was made of is. */
function answerLines(key: string, was: RecordedCommand | undefined, is: RecordedCommand | undefined): string[] {
  if (was === undefined || is === undefined || commandLines(key, was, is).length > 0) return [];
  const fields = fieldDifferences(was.answer, is.answer);
  if (fields.length === 0) return [];
  const masked = fieldDifferences(outputMask.mask(was.answer), outputMask.mask(is.answer));
  return titled(titleOf(key, was), masked.length === 0 ? [SECRET_DIFFERS] : masked.slice(0, 2).map(fieldLine));
}

/** Texts are masked before they are cut, since no mask finds a part of a secret. */
const titleOf = (key: string, { at }: RecordedCommand): string =>
  `${formatTime(at)} ${
    outputMask
      .mask(key)
      .slice(key.indexOf(' ') + 1, LINE_LENGTH_MAX)
      .split('\n')[0]!
  }`;

const titled = (title: string, details: readonly string[]): string[] =>
  details.length === 0 ? [] : [title, ...details.map((line) => `  ${line}`)];

function outputLine(name: string, was: string, is: string): string[] {
  if (was === is) return [];
  const texts = outputMask.mask([was, is]);
  if (texts[0] === texts[1]) return [`${name}: ${SECRET_DIFFERS}`];
  const [one = [], other = []] = texts.map((text) => text.split('\n'));
  let place = 0;
  while (one[place] === other[place]) place++;
  return [fieldLine({ field: `${name}, line ${place + 1}`, ...excerpts(one[place], other[place]) })];
}

export const fieldLine = ({ field, first, second }: FieldDifference): string =>
  `${field || 'all'}: ${arrow(first, second)}`;
