// What became of the writes to a group of replicated servers.

import { type ClientHistory, type ClientOperation, DECLINED, type GroupHistory } from './history.js';

/** An acknowledged write. */
export interface GroupWrite {
  readonly member: string;
  readonly start: number;
  readonly end: number;
  /** No member that has the newest write has this one. */
  readonly isLost?: true;
}

export interface GroupRecord extends Omit<GroupHistory, 'targets'> {
  /** In the order of their acknowledgements. */
  readonly writes: readonly GroupWrite[];
  /** The last read of each member. One that declines it, as another shard does, has no entry. */
  readonly copies: readonly {
    readonly member: string;
    /** Why it gave no answer. */
    readonly failure?: string;
    /** The number of writes that it lacks, without the lost ones. */
    readonly missing: number;
    /** Set if it lacks none of those, and still is unlike the most common such copy, as by a write that timed out. */
    readonly difference?: { readonly from: string; readonly values: number };
  }[];
  /** What each member said to its last write, if that failed. */
  readonly refusals: readonly { readonly member: string; readonly reason: string }[];
}

interface Copy {
  readonly read: ClientOperation;
  readonly values: ReadonlySet<unknown>;
}

/** Undefined for a workload without a group. */
export function groupRecordOf({ group, operations }: ClientHistory): GroupRecord | undefined {
  if (group === undefined) return undefined;
  const { targets, ...named } = group;
  const memberOf = ({ target }: ClientOperation): string => group.members[targets.indexOf(target!)]!;
  const changes = operations.filter(({ type }) => type !== 'read');
  const acknowledged = changes.filter(({ outcome }) => outcome === 'ok');
  const reads = operations
    .filter(({ phase, reason }) => phase === 'final' && reason !== DECLINED)
    .map((read): Copy => ({ read, values: new Set([read.result ?? []].flat()) }));
  const answered = reads.filter(({ read }) => read.outcome === 'ok');
  const newest = acknowledged.at(-1);
  const current = answered.filter(({ values }) => values.has(newest?.value));
  // A silent member may have what all others lack, unless they have gone on without it.
  const witnesses = current.length > 0 || answered.length < reads.length ? current : answered;
  const isLost = ({ value }: ClientOperation): boolean =>
    witnesses.length > 0 && !witnesses.some(({ values }) => values.has(value));
  const kept = acknowledged.filter((write) => !isLost(write));
  const missingIn = ({ values }: Copy): number => kept.filter(({ value }) => !values.has(value)).length;
  const whole = answered.filter((copy) => missingIn(copy) === 0);
  const twinsOf = (copy: Copy): number => whole.filter((other) => distanceOf(copy, other) === 0).length;
  const [usual] = [...whole].sort((a, b) => twinsOf(b) - twinsOf(a));
  return {
    ...named,
    writes: acknowledged.map((write) => ({
      member: memberOf(write),
      start: write.start,
      end: write.end,
      ...(isLost(write) && { isLost: true }),
    })),
    copies: reads.map((copy) => {
      const values = whole.includes(copy) ? distanceOf(copy, usual!) : 0;
      return {
        member: memberOf(copy.read),
        ...(copy.read.reason !== undefined && { failure: copy.read.reason }),
        missing: missingIn(copy),
        ...(values > 0 && { difference: { from: memberOf(usual!.read), values } }),
      };
    }),
    refusals: [...new Map(changes.map((each) => [memberOf(each), each.reason]))].flatMap(([member, reason]) =>
      reason === undefined ? [] : [{ member, reason }],
    ),
  };
}

/** The number of values that only one of the two has. */
function distanceOf({ values: ours }: Copy, { values: theirs }: Copy): number {
  const shared = [...ours].filter((value) => theirs.has(value)).length;
  return ours.size + theirs.size - 2 * shared;
}
