// Orders the runs of a sweep so that a process takes those that begin alike one after the other.

import { NEVER, type SimTime } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { beginningKeysOf } from './beginning.js';

/** What a run has in common with those that follow it. A wrong hint costs time, and changes no history. */
export interface StartHint {
  /** The numbers of first steps that it shares: with all runs of its lab, and then with its nearest ones. */
  readonly steps: readonly number[];
  /** The first moment of `meanwhile` in any of them. */
  readonly until?: SimTime;
  /** How many more of them the same process can expect. */
  readonly runsLeft: number;
  /** Runs with the same number belong in the same process. */
  readonly lane: number;
}

interface Entry<T> {
  readonly item: T;
  readonly keys: readonly (string | undefined)[];
  readonly until: SimTime;
}

/** The runs of one lab that have not begun. */
interface Group<T> {
  readonly runs: { readonly item: T; readonly hint: Pick<StartHint, 'steps' | 'until'> }[];
  /** The number of processes that take from it. */
  lanes: number;
  times?: CopyTimes | undefined;
}

/** The CPU times of a run that has continued a copy. */
export interface CopyTimes {
  readonly startMs: number;
  readonly restMs: number;
}

export class StartPlan<T> {
  private readonly groups: Group<T>[];
  private readonly groupOfLane = new Map<number, Group<T>>();

  /** `read` is called once for each item, and returns undefined for one that shares nothing. */
  constructor(items: readonly T[], read: (item: T) => Scenario | undefined) {
    const labs = new Map<unknown, Entry<T>[]>();
    for (const item of items) {
      const scenario = read(item);
      const keys = scenario === undefined ? [] : beginningKeysOf(scenario);
      const lab = keys[0] ?? Symbol();
      if (!labs.has(lab)) labs.set(lab, []);
      labs.get(lab)!.push({ item, keys, until: scenario?.meanwhile?.[0]?.at ?? NEVER });
    }
    this.groups = [...labs.values()].map((entries) => ({ runs: runsOf(entries), lanes: 0 }));
  }

  /**
   * The next run of a process, after one with these `times`. Undefined if the others will finish before it could make
   * another start.
   */
  next(lane: number, times?: CopyTimes): { readonly item: T; readonly hint?: StartHint } | undefined {
    let group = this.groupOfLane.get(lane);
    if (group !== undefined) group.times = times;
    if (!group?.runs.length) {
      group = this.groups.find(({ lanes }) => lanes === 0) ?? this.groupToJoin();
      if (group === undefined) return undefined;
      group.lanes++;
      this.groupOfLane.set(lane, group);
    }
    // Neighbours share the most, so two processes work from both ends.
    const { item, hint } = (lane % 2 === 0 ? group.runs.shift() : group.runs.pop())!;
    return { item, ...(hint.steps.length > 0 && { hint: { ...hint, lane, runsLeft: Math.ceil(shareOf(group)) } }) };
  }

  private groupToJoin(): Group<T> | undefined {
    return this.groups
      .filter((group) => shareOf(group) * (group.times?.restMs ?? 1) > (group.times?.startMs ?? 0))
      .sort((a, b) => shareOf(b) - shareOf(a))[0];
  }
}

const shareOf = ({ runs, lanes }: Group<unknown>): number => runs.length / lanes;

function runsOf<T>(entries: readonly Entry<T>[]): Group<T>['runs'] {
  const counts = new Map<string | undefined, number>();
  for (const { keys } of entries) for (const key of keys) if (key) counts.set(key, (counts.get(key) ?? 0) + 1);
  const until = entries.reduce((least, each) => Math.min(least, each.until), NEVER);
  const byNearest = new Map<string | undefined, Group<T>['runs']>();
  for (const { item, keys } of entries) {
    const sharedBy = (runs: number): number =>
      keys.map((key) => (counts.get(key) ?? 0) >= Math.max(runs, 2)).lastIndexOf(true);
    const steps = [...new Set([sharedBy(entries.length), sharedBy(2)])].filter((step) => step > 0);
    const nearest = keys[steps.at(-1) ?? 0];
    if (!byNearest.has(nearest)) byNearest.set(nearest, []);
    byNearest.get(nearest)!.push({ item, hint: { steps, ...(until < NEVER && { until }) } });
  }
  return [...byNearest.values()].flat();
}
