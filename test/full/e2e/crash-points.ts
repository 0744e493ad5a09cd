// A journal that crashes its node at a chosen append: before it, or after it was stored and before anybody heard.

import type { PackedCommits } from '@netreel/protocol';
import type { AppendResult, CommitBytes, Journal, NodeWriter } from '@netreel/runtime';

/** What a node dies of. */
export class Crash extends Error {}

export interface CrashPoint {
  /** The append that carries the commit of this number. `after` cuts that append off behind it. */
  readonly commit: number;
  readonly where: 'before' | 'after';
}

/** `journal`, whose appends crash at `points`; each strikes once. */
export function crashingJournal(journal: Journal, points: readonly CrashPoint[]): Journal {
  const left = new Set(points);
  const append = async (writer: NodeWriter, commits: readonly CommitBytes[]): Promise<AppendResult> => {
    const point = [...left].find((each) => commits.some(({ number }) => number === each.commit));
    if (point === undefined) return writer.append(commits);
    left.delete(point);
    if (point.where === 'after') await writer.append(commits.filter(({ number }) => number <= point.commit));
    throw new Crash(`${point.where} ${point.commit}`);
  };
  return new Proxy(journal, {
    get: (target, name) => {
      if (name !== 'writer') return (target[name as keyof Journal] as (...words: unknown[]) => unknown).bind(target);
      return async (run: string, node: string): Promise<NodeWriter> => {
        const writer = await target.writer(run, node);
        // After a crash, all further appends of that life fail too.
        let last: Promise<AppendResult> = Promise.resolve({ kind: 'identical' });
        return {
          epoch: writer.epoch,
          get last() { return writer.last; },
          append: (commits: readonly CommitBytes[]) => (last = last.then(() => append(writer, commits))),
          appendPacked: (packed: PackedCommits) => writer.appendPacked(packed),
          close: () => writer.close(),
        };
      };
    },
  });
}
