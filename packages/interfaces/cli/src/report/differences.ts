// What came out differently in two runs, in users' terms: checks, commands, and the tables at the end.

import { type OpenedRun, arrow, outcomeDifferences, storedFiles } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { NEVER } from '@netreel/sim';
import { type LabFold, type StateFact, factDifferences, hostMap, mapFacts, tableFacts } from '@netreel/views';

export interface ComparedRun extends OpenedRun {
  readonly journal: Journal;
  readonly run: string;
}

const SHOWN_MAX = 10;
const COMMANDS_SHOWN_MAX = 3;

/** Lines for `diff`. Each value of the first run stands before its arrow. */
export async function differenceLines(first: ComparedRun, second: ComparedRun): Promise<string[]> {
  const { checks, commands, answers, limits } = await outcomeDifferences(first.seeker, second.seeker);
  const lines = [
    ...section('checks', checks),
    ...section('commands', commands),
    ...section('answers of the Docker API', answers),
    ...(await endLines(first, second, tableFacts)),
  ];
  return [
    ...(lines.length > 0
      ? [`what came out differently (${first.run} → ${second.run}):`, ...lines]
      : ["checks, the results of commands, and Docker's objects and the faults at the end are equal"]),
    ...limits,
  ];
}

/** Lines for a lab that continues another one, with its files; none if users would notice no difference. */
export async function continuationLines(old: ComparedRun, next: ComparedRun): Promise<string[]> {
  const { commands, answers } = await outcomeDifferences(old.seeker, next.seeker);
  return [
    ...(await endLines(old, next, mapsAndFiles)),
    ...section('commands', commands, COMMANDS_SHOWN_MAX),
    ...section('answers of the Docker API', answers, COMMANDS_SHOWN_MAX),
  ];
}

function section(title: string, entries: readonly (readonly string[])[], most = SHOWN_MAX): string[] {
  if (entries.length === 0) return [];
  const more = entries.length > most ? [`and ${entries.length - most} more`] : [];
  return [`  ${title}`, ...[...entries.slice(0, most).flat(), ...more].map((line) => `    ${line}`)];
}

async function endLines(
  first: ComparedRun,
  second: ComparedRun,
  factsOf: (fold: LabFold) => StateFact[],
): Promise<string[]> {
  const atEnd = async ({ lab, seeker }: ComparedRun): Promise<StateFact[]> =>
    factsOf((await seeker.tablesAt(NEVER, [...lab.nodes.keys()])).fold);
  return section(
    'at the end',
    factDifferences(await atEnd(first), await atEnd(second)).map(({ host, name, was, is }) => [
      `${host && `${host}: `}${name}: ${arrow(was, is)}`,
    ]),
  );
}

/** Another build may store the same settings in another form, so they are left out. */
const mapsAndFiles = (fold: LabFold): StateFact[] =>
  fold
    .hosts()
    .flatMap(({ node, name: host, tables }) => [
      ...mapFacts(hostMap(fold.lab, node, tables)),
      ...storedFiles(tables.engine).map(([name, value]) => ({ host, name, value })),
    ]);
