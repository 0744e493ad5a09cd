// The chain of causes of one record, back to the typed line, the fault or the boot that began it.

import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, type LabSpec, isFrameRecord, isRecord } from '@netreel/sim';
import { LabFold, Names, type Placed, tellRecord } from '@netreel/views';
import { EXIT, UserError } from '@netreel/errors';
import { netreelLine, runWords } from '../invocation.js';
import { maskedFields } from '../past/masked-records.js';
import { recordsInOrder } from '../past/records.js';
import type { Seeker } from '../past/seek.js';
import { restoredFramesOf } from './restored-frames.js';

interface RecordPlace {
  readonly node: number;
  readonly sequence: number;
}

/** One record of the chain, in words. */
export interface Link {
  readonly node: number;
  readonly record: HistoryRecord;
  readonly text: string;
}

/** The record, what it follows from, what that follows from … */
export async function causesOf(lab: LabSpec, seeker: Seeker, place: RecordPlace): Promise<readonly Link[]> {
  const chain: Link[] = [];
  for await (const link of causeChain(lab, seeker, place)) chain.push(link);
  return chain;
}

/** The same, a link at a time. */
export async function* causeChain(lab: LabSpec, seeker: Seeker, place: RecordPlace): AsyncGenerator<Link> {
  for await (const placed of withTypedLine(seeker, place)) yield await linkOf(lab, seeker, placed);
}

/** The chain, with a typed line in the place of its keys. */
async function* withTypedLine(seeker: Seeker, place: RecordPlace, mostFrames?: number): AsyncGenerator<Placed> {
  let effect: Placed | undefined;
  for await (const placed of causeRecords(seeker, place, mostFrames)) {
    const line = effect && (await typedLineOf(seeker, placed, effect));
    if (line === undefined) yield placed;
    else if (line.record.sequence !== effect!.record.sequence) yield line;
    effect = placed;
  }
}

/** Keys that were given to a host's shell stand for the last line that they began before their effect. */
async function typedLineOf(seeker: Seeker, keys: Placed, effect: Placed): Promise<Placed | undefined> {
  const { at, sequence, body } = keys.record;
  if (!isRecord(hostInputs, body, 'ShellInputGiven')) return undefined;
  const isLine = ({ node, record }: Placed): boolean =>
    node === keys.node
    && record.kind === 'event'
    && record.causeSequence === sequence
    && record.sequence <= effect.record.sequence
    && isRecord(hostEvents, record.body, 'ShellLineBegan');
  const { journal, run, lab } = seeker;
  const { numbers } = await seeker.tablesAt(Math.max(0, at - 1), [...lab.nodes.keys()]);
  let line: Placed | undefined;
  for await (const batch of recordsInOrder(journal, run, lab, { from: at, upTo: effect.record.at, numbers }))
    line = batch.filter(isLine).at(-1) ?? line;
  return line;
}

/** The words for a record need the tables of its moment, so a call folds a part of the history. */
export async function linkOf(lab: LabSpec, seeker: Seeker, { node, record }: Placed): Promise<Link> {
  // Those for a frame need none.
  if (isFrameRecord(record)) return { node, record, text: tellRecord(record, new Names(new LabFold(lab, []), node)) };
  const wanted = lab.nodes.flatMap(({ kind }, index) => (index === node || kind === 'overlay' ? [index] : []));
  const { fold } = await seeker.tablesAt(record.at, wanted);
  return { node, record, text: tellRecord(maskedFields(record), new Names(fold, node)) };
}

/** The last record of the chain, which ends early if it has more than so many frames. */
export async function rootOf(seeker: Seeker, place: RecordPlace, mostFrames?: number): Promise<Placed | undefined> {
  let root: Placed | undefined;
  for await (const placed of withTypedLine(seeker, place, mostFrames)) root = placed;
  return root;
}

/** The chain without words. */
export async function* causeRecords(seeker: Seeker, place: RecordPlace, mostFrames = Infinity): AsyncGenerator<Placed> {
  let { node, sequence } = place;
  const frames = restoredFramesOf(seeker);
  for (let frameCount = 0; sequence > 0;) {
    const found = frames.nearby(node, sequence) ?? (await seeker.record(node, sequence));
    if ((found === 'omitted' || (found !== undefined && isFrameRecord(found))) && ++frameCount > mostFrames) return;
    const record = found === 'omitted' ? await frames.find(node, sequence) : found;
    if (record === undefined) {
      const { name } = seeker.lab.nodes[node]!;
      const events = netreelLine('events', ...runWords(seeker.run), '--node', name);
      throw new UserError(EXIT.missing, `${name} has no record ${sequence}; \`${events}\` lists those that exist`);
    }
    yield { node, record };
    if (record.kind === 'input') break;
    node = record.causeNode;
    sequence = record.causeSequence;
  }
}
