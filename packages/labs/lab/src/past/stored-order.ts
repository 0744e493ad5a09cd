// All commits of a run in an order in which a walk through them may stop anywhere: as they lie in a journal of one
// sequence, else by the time at which their windows start.

import { genesisHash } from '@netreel/protocol';
import { ChainReader, CommitMerge, type Journal, type PlacedCommit, type StoredCommit,
  consistentCut } from '@netreel/runtime';
import { type LabSpec, NEVER } from '@netreel/sim';

export { decodeStored } from '@netreel/runtime';

/** Where a walk starts: a place in the sequence, and how many commits of each node were seen. */
export interface WalkStart {
  readonly offset: number;
  readonly numbers: readonly number[];
}

/** A stretch of a journal: the commits of the nodes in `wanted`, from a start until a place (or the end). */
export async function* commitsFrom(journal: Journal, run: string, names: readonly string[], wanted: readonly number[],
  start: WalkStart, untilOffset: number): AsyncGenerator<PlacedCommit> {
  if (journal.scan !== undefined) {
    const chosen = new Set(wanted.map((node) => names[node]!));
    yield* journal.scan(run, start.offset, untilOffset, (node) => chosen.has(node));
    return;
  }
  const upTo = await consistentCut(journal, run, wanted.map((node) => names[node]!));
  await using merge = await CommitMerge.open(wanted.map((node) =>
    journal.read(run, names[node]!, { afterNumber: start.numbers[node]!, upTo })));
  for (; merge.next !== undefined; await merge.advance()) {
    yield { ...merge.next, node: names[wanted[merge.place]!]!, end: 0 };
  }
}

/** With more nodes, one pass over the whole journal is quicker than one for each of them. */
const READ_APART_MAX = 8;

export const isReadInOnePass = (journal: Journal, lab: LabSpec): boolean =>
  journal.scan !== undefined && lab.nodes.length > READ_APART_MAX;

/** Every commit with the index of its node and its hash checked. Those of one node come in order. */
export async function* checkedCommits(journal: Journal, run: string,
  lab: LabSpec): AsyncGenerator<readonly [node: number, stored: StoredCommit]> {
  if (!isReadInOnePass(journal, lab)) {
    const upTo = await consistentCut(journal, run, lab.nodes.map(({ name }) => name));
    for (const [node, { name }] of lab.nodes.entries()) {
      for await (const stored of journal.read(run, name, { upTo })) yield [node, stored];
    }
    return;
  }
  const readers = new Map(lab.nodes.map(({ name }, node) =>
    [name, { node, chain: new ChainReader(`${run}/${name}`, 0, genesisHash(name)) }]));
  for (const stored of journal.scan!(run, 0, NEVER, (name) => readers.has(name))) {
    const { node, chain } = readers.get(stored.node)!;
    yield [node, chain.check({ ...stored, bytes: Buffer.from(stored.bytes) })];
  }
}
