// A recorded run, one window after the other: what its nodes did in the same stretch of virtual time, read as it is
// wanted and never all at once.

import { type DecodeOptions, historyCodec } from '@netreel/protocol';
import type { Commit, LabSpec, SimTime } from '@netreel/sim';
import { type Journal, JournalFault, type StoredCommit } from './journal.js';
import { CommitMerge } from './merge.js';

/** What one node did in a window. */
export interface RecordedCommit {
  readonly node: number;
  readonly commit: Commit;
  readonly stored: StoredCommit;
}

/** By node index, ascending; only nodes that recorded something. */
export type RecordedWindow = readonly RecordedCommit[];

/** All windows that begin at `upTo` at the latest; every link of every chain is checked on the way. */
export async function* recordedWindows(journal: Journal, run: string, { nodes }: LabSpec,
  upTo?: SimTime, payloadBytes = 0, afterNumbers: readonly number[] = []): AsyncGenerator<RecordedWindow> {
  const options = upTo === undefined ? { payloadBytes } : { upTo, payloadBytes };
  await using merge = await CommitMerge.open(nodes.map(({ name }, node) =>
    journal.read(run, name, { ...options, afterNumber: afterNumbers[node] ?? 0 })));
  while (merge.next !== undefined) {
    const { from } = merge.next;
    // Commits of one node that start at the same moment belong to consecutive windows.
    const windows: RecordedCommit[][] = [];
    for (let nth = 0, previous = -1; merge.next?.from === from; await merge.advance()) {
      const { next: stored, place: node } = merge;
      nth = node === previous ? nth + 1 : 0;
      previous = node;
      (windows[nth] ??= []).push({ node, stored, commit: decodeStored(run, nodes[node]!.name, stored) });
    }
    for (const window of windows) yield window;
  }
}

/** The commit in stored bytes; a fault that names it when they hold none. */
export function decodeStored(run: string, node: string, stored: Pick<StoredCommit, 'number' | 'bytes'>,
  options?: DecodeOptions): Commit {
  const decoded = historyCodec.decodeCommit(stored.bytes, options);
  if (decoded.ok) return decoded.commit;
  throw new JournalFault('damaged', `run ${run}, ${node}, commit ${stored.number}: ${decoded.flaw}`);
}
