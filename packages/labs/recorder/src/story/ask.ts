// Asks `trace` about connections at one moment of a replay.

import { copierOf } from '@netreel/lab';
import { type Asked, type Explanation, Scene, judgeBy, traceStates } from '@netreel/reach';
import type { Evidence, SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';

export type Found = NonNullable<ReturnType<typeof traceStates>[number]> & {
  /** Why the copy alone cannot follow the connection. */
  readonly gap?: Explanation | undefined;
};

/** An answer is undefined if the copy lacks the sender. */
export function ask(fold: LabFold, at: SimTime, asked: readonly Asked[], evidence: Evidence): (Found | undefined)[] {
  const tables = copierOf(fold)();
  const judge = judgeBy(evidence, new Scene(tables));
  return traceStates(tables, at, asked).map(
    (found, place) =>
      found && {
        ...judge(asked[place]!.from, { ...found, target: asked[place]!.target }),
        gap: found.state === 'unknown' ? found.cause : undefined,
      },
  );
}

/** The lab draws its own ids of tasks, and makes up the networks between hosts. */
export function serversWords({ id, text }: Explanation): string {
  if (id === 'unrouted-network') return 'the routes no longer lead to the network of the other end';
  return text.replace(/(?<=\w)(\.[a-z\d]{25})+\b/g, '').replace(/\bnet-(\d+)-(\d+)-(\d+)-(\d+)\b/g, '$1.$2.$3.$4');
}
