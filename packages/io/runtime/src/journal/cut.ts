// Where to stop reading a run that may still be recorded. Its nodes' histories are read at different moments, so their
// ends do not belong together: a later one has effects whose causes an earlier one lacks.

import { NEVER, type SimTime } from '@netreel/sim';
import type { Journal, LastCommit } from './journal.js';

/**
 * The `upTo` for all reads that follow: the beginning of the newest stored window. A live lab has stored all windows
 * before that one, and some nodes may still be storing that one.
 */
export async function consistentCut(journal: Journal, run: string, nodes: readonly string[]): Promise<SimTime> {
  // A journal of one sequence is searched for each node's end.
  if (journal.scan !== undefined && (await journal.summary(run)) !== undefined) return NEVER;
  return cutAt(await Promise.all(nodes.map((node) => journal.last(run, node))));
}

/** The same from the nodes' last commits. */
export const cutAt = (ends: readonly LastCommit[]): SimTime =>
  ends.reduce((latest, { id }) => Math.max(latest, Number.parseInt(id, 10)), 0);
