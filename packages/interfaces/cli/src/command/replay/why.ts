// netreel why: the chain of causes of one record, back to the typed line, the fault or the boot that began it.

import { type LabSpec, formatTime } from '@netreel/sim';
import { type JournalChoice, causesOf, openRun, withRun } from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';

export type WhyOptions = JournalChoice & { readonly json?: boolean };

export async function whyCommand(context: CommandContext, reference: string, event: string,
  options: WhyOptions): Promise<void> {
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const { lab, seeker } = await openRun(context.paths, journal, run);
    const chain = await causesOf(lab, seeker, eventOf(lab, event));
    const names = lab.nodes.map((node) => node.name);
    if (options.json === true) {
      context.json(chain.map(({ node, record, text }) =>
        ({ node: names[node], sequence: record.sequence, at: record.at, kind: record.kind, text })));
      return;
    }
    chain.forEach(({ node, record, text }, depth) => {
      const to = record.kind !== 'envelope' ? ''
        : ` to ${names[record.target]!}, there at ${formatTime(record.arrivesAt)}`;
      context.out(`${depth === 0 ? '' : `${'  '.repeat(depth - 1)}because  `}` +
        `${formatTime(record.at)} ${names[node]!}/${record.sequence} ${text}${to}\n`);
    });
    const { record } = chain[chain.length - 1]!;
    if (record.kind !== 'input') context.out(`${'  '.repeat(chain.length - 1)}because  0s the node was booted\n`);
  });
}

/** `host1/123`, as `events` and `replay` print it. */
export function eventOf(lab: LabSpec, text: string): { readonly node: number; readonly sequence: number } {
  const match = /^([\w-]+)\/(\d+)$/.exec(text);
  const node = lab.nodes.findIndex(({ name }) => name === match?.[1]);
  if (match === null || node < 0) throw new UserError(EXIT.wrong,
    `${JSON.stringify(text)} is not a record; expected NODE/NUMBER, for example ${lab.nodes[0]!.name}/12`);
  return { node, sequence: Number(match[2]) };
}
