// netreel events: what was recorded, a line a record.

import { rooms } from '@netreel/protocol';
import { type LabSpec, isOmission, omissionRecords } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { recordName } from '@netreel/scenario';
import { isLive, manifestOf, mustBeNode, mustHaveReached, spanOf, type JournalChoice,
  wholeRecords, withRun } from '@netreel/lab';
import { didYouMean } from '@netreel/text';
import type { Placed } from '@netreel/views';
import type { CommandContext } from '../context.js';
import { RecordPrinter } from './record-printer.js';

export async function eventsCommand(context: CommandContext, reference: string,
  options: JournalChoice & { json?: boolean; node?: string; type?: string; from?: string; to?: string },
): Promise<void> {
  const type = options.type === undefined ? undefined : recordType(options.type);
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const lab = (await manifestOf(journal, run)).lab as unknown as LabSpec;
    const names = lab.nodes.map((node) => node.name);
    if (options.node !== undefined) mustBeNode(names, options.node);
    const { from, upTo } = spanOf(options, lab);
    if (!isLive(context.paths, run)) await mustHaveReached(journal, run, lab, from);
    const wanted = ({ node, record }: Placed): boolean => (options.node === undefined || names[node] === options.node)
      && (type === undefined || type === (isOmission(record) ? 'FrameCrossed' : record.body.type));
    const printer = new RecordPrinter(context, names, options.json === true);
    const payloads = options.json === true && !printer.isBare;
    const batches = wholeRecords(journal, run, lab, { from, upTo, wanted, payloads, notice: context.notice });
    for await (const batch of batches) await printer.print(batch);
  });
}

/** `FdbLearned`, however it was typed: `fdb learned` too, as in scenarios. */
function recordType(typed: string): string {
  const known = rooms.flatMap(({ table }) => (table === omissionRecords ? [] : Object.keys(table)));
  const wanted = recordName(typed);
  const found = known.find((type) => type === typed || type === wanted)
    ?? known.find((type) => type.toLowerCase() === wanted.toLowerCase());
  if (found !== undefined) return found;
  throw new UserError(EXIT.wrong, `no record is of type ${typed}${didYouMean(wanted, known)}`);
}
