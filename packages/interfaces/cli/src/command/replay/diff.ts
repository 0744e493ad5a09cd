// netreel diff: where two recorded runs part, node by node; the earliest place of all, why, and what follows from it.

import { historyHash } from '@netreel/protocol';
import { type HistoryRecord, formatTime } from '@netreel/sim';
import { Consequences, type Parting, earliest } from '@netreel/views';
import { EXIT } from '@netreel/errors';
import { RestoreError, openRun, wholeRecords, partingsOf, type JournalChoice, withRun, causeChain,
  fieldLine, maskedDifferences } from '@netreel/lab';
import { type ComparedRun, differenceLines } from '../../report/differences.js';
import type { CommandContext } from '../context.js';

export async function diffCommand(context: CommandContext, first: string, second: string,
  options: JournalChoice): Promise<void> {
  const opened = <T>(reference: string, work: (side: ComparedRun) => Promise<T>): Promise<T> =>
    withRun(context.paths, options, reference, context.notice, async (journal, run) =>
      work({ journal, run, ...await openRun(context.paths, journal, run) }));
  await opened(first, (a) => opened(second, async (b) => {
    const names = a.lab.nodes.map(({ name }) => name);
    const { partings, chains } = await partingsOf(a, b, context.notice);
    const parting = earliest(partings.filter((each) => each !== undefined));
    if (parting === undefined) {
      context.out(`✓ equal: ${historyHash(chains)}\n`);
      return;
    }
    context.out(`✗ ${a.run} and ${b.run} diverge at ${formatTime(parting.at)} on ${names[parting.node]!}\n`);
    await tell(context, a, names, parting, parting.first);
    await tell(context, b, names, parting, parting.second);
    context.out(fieldsText(parting, names));
    context.out(`node by node:\n${partings.map((each, node) => nodeLine(names[node]!, each)).join('')}`);
    context.out(`${(await differenceLines(a, b)).join('\n')}\n`);
    context.exit(EXIT.failed);
  }));
}

/** A line of the timeline shows only some fields of its record. */
function fieldsText({ first, second }: Parting, names: readonly string[]): string {
  if (first === undefined || second === undefined || first.body.type !== second.body.type) return '';
  const fields = maskedDifferences(first, second, names);
  return fields.length === 0 ? 'the records are equal, and the windows around them differ\n'
    : `the two ${first.body.type} records differ in:\n${fields.map((each) => `  ${fieldLine(each)}\n`).join('')}`;
}

function nodeLine(name: string, parting: Parting | undefined): string {
  if (parting === undefined) return `  ${name.padEnd(10)} equal\n`;
  const { first, second, at } = parting;
  const place = first === undefined || second === undefined ? 'one history ends' : 'differs';
  return `  ${name.padEnd(10)} ${place} at ${formatTime(at)}, record ${(first ?? second)!.sequence}\n`;
}

/** What one run has at the parting, why, and what follows from it. */
async function tell(context: CommandContext, side: ComparedRun, names: readonly string[], { node, at }: Parting,
  record: HistoryRecord | undefined): Promise<void> {
  if (record === undefined || record.at > at) {
    context.out(`${side.run}\n  has nothing there${record === undefined ? ' any more'
      : `; next on ${names[node]!} is record ${record.sequence}, at ${formatTime(record.at)}`}\n`);
    return;
  }
  let lead = `${side.run}\n  `;
  const consequences = new Consequences(node, record);
  try {
    for await (const link of causeChain(side.lab, side.seeker, { node, sequence: record.sequence })) {
      context.out(`${lead}${formatTime(link.record.at)} ${names[link.node]!}/${link.record.sequence} ${link.text}\n`);
      lead = '    because ';
    }
    for await (const batch of wholeRecords(side.journal, side.run, side.lab, { from: record.at })) {
      for (const placed of batch) consequences.take(placed);
    }
  } catch (error) {
    if (!(error instanceof RestoreError)) throw error;
    context.out(`  its causes and effects cannot be followed: ${error.message}\n`);
    return;
  }
  const reached = [...consequences.reached].map(([other, { records, first }]) =>
    `${names[other]!} (${records}, from ${formatTime(first.record.at)})`);
  context.out(`  it causes ${consequences.total - 1} records: ${reached.join(', ')}\n`);
}
