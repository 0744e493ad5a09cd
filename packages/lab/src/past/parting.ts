// Where the histories of two runs of the same lab first differ.

import { describeRecord, historyCodec } from '@netreel/protocol';
import type { StoredCommit } from '@netreel/runtime';
import { EXIT, UserError } from '@netreel/scenario';
import type { Commit, HistoryRecord } from '@netreel/sim';
import type { Parting } from '@netreel/views';
import { decodeStored } from './stored-order.js';
import type { MarkedRun } from './walk.js';

type Side = Omit<MarkedRun, 'marks'>;

/** By node, its first difference, if any; and by name, the hash of what both runs have in common. */
export async function partingsOf(a: Side, b: Side):
Promise<{ readonly partings: readonly (Parting | undefined)[]; readonly chains: Map<string, string> }> {
  const [ours, theirs] = [a, b].map(({ lab }) => lab.nodes.map(({ name }) => name).join(', '));
  if (ours !== theirs) {
    throw new UserError(EXIT.failed, `${a.run} and ${b.run} are of different labs: ${ours!} and ${theirs!}`);
  }
  const chains = new Map<string, string>();
  const partings: (Parting | undefined)[] = [];
  for (const node of a.lab.nodes.keys()) partings.push(await partingOf(a, b, node, chains));
  return { partings, chains };
}

/** The first difference of one node. Commits with equal links are equal: only the first two that differ are read. */
async function partingOf(a: Side, b: Side, node: number, chains: Map<string, string>): Promise<Parting | undefined> {
  const { name } = a.lab.nodes[node]!;
  const [left, right] = [a, b].map(({ journal, run }) => journal.read(run, name)[Symbol.asyncIterator]());
  for (;;) {
    const [one, two] = await Promise.all([left!.next(), right!.next()]) as IteratorResult<StoredCommit, undefined>[];
    if (one!.done === true && two!.done === true) return undefined;
    if (one!.value?.chain === two!.value?.chain) {
      chains.set(name, one!.value!.chain);
      continue;
    }
    await Promise.all([left!.return?.(), right!.return?.()]);
    const commit = (side: Side, stored: StoredCommit | undefined): Commit | undefined =>
      (stored === undefined ? undefined : decodeStored(side.run, name, stored));
    return firstDifference(node, commit(a, one!.value), commit(b, two!.value));
  }
}

function firstDifference(node: number, first: Commit | undefined, second: Commit | undefined): Parting {
  const length = Math.max(first?.records.length ?? 0, second?.records.length ?? 0);
  const line = (record: HistoryRecord | undefined): string => (record === undefined ? ''
    : `${describeRecord(record, historyCodec)} ${Buffer.from(historyCodec.encodeRecord(record.body)).toString('hex')}`);
  for (let index = 0; index < length; index++) {
    const [was, is] = [first?.records[index], second?.records[index]];
    if (line(was) === line(is)) continue;
    return { node, at: Math.min(was?.at ?? is!.at, is?.at ?? was!.at), first: was, second: is };
  }
  // The records are equal, the windows around them are not.
  return { node, at: Math.min((first ?? second)!.from, (second ?? first)!.from), first: first?.records[0],
    second: second?.records[0] };
}
