// A journal that crashes its node at a chosen append: before it, or after it was stored and before anybody heard.

import type { PackedCommits } from '@netreel/protocol';
import type { CommitBytes, Journal, NodeWriter } from '@netreel/runtime';

/** What a node dies of. */
export class Crash extends Error {}

export interface CrashPoint {
  /** The append that carries the commit of this number. */
  readonly commit: number;
  readonly where: 'before' | 'after';
}

/** `journal`, whose appends crash at `points`; each strikes once. */
export function crashingJournal(journal: Journal, points: readonly CrashPoint[]): Journal {
  const left = new Set(points);
  const crashAt = (where: CrashPoint['where'], commits: readonly CommitBytes[]): void => {
    const point = [...left]
      .find((each) => each.where === where && commits.some(({ number }) => number === each.commit));
    if (point === undefined) return;
    left.delete(point);
    throw new Crash(`${where} ${point.commit}`);
  };
  return new Proxy(journal, {
    get: (target, name) => {
      if (name !== 'writer') return (target[name as keyof Journal] as (...words: unknown[]) => unknown).bind(target);
      return async (run: string, node: string): Promise<NodeWriter> => {
        const writer = await target.writer(run, node);
        return {
          epoch: writer.epoch,
          get last() { return writer.last; },
          append: async (commits: readonly CommitBytes[]) => {
            crashAt('before', commits);
            const result = await writer.append(commits);
            crashAt('after', commits);
            return result;
          },
          appendPacked: (packed: PackedCommits) => writer.appendPacked(packed),
          close: () => writer.close(),
        };
      };
    },
  });
}
