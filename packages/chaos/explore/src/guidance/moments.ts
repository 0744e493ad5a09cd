// Samples the moments of a trial at which a fault can be aimed: log lines, sends, file calls and passed assertions.

import type { Activity } from '@netreel/host';
import type { SimTime } from '@netreel/sim';
import { type Moment, roleOf, testsSyncs } from '@netreel/world';
import { withoutNumbers } from '../verdict.js';
import { type Occurrence, UnsyncedWrites } from './unsynced.js';

const SORTS_MAX = 300;
/** Further room, which the many sorts of binary messages cannot take. */
const SORTS_OF_SYNCS = 50;
/** Beyond this many sorts, new ones are not told apart by state, which leaves room for other labels. */
const STATEFUL_SORTS_MAX = 150;
const MOMENTS_PER_SORT = { usual: 2, unsynced: 8 } as const;
/** So much of a text goes into its label. */
const LABEL_LENGTH = 48;
const VERBS = {
  log: 'printed',
  send: 'sent',
  file: 'called',
  assertion: 'reached',
  unsynced: 'sent a message with unsynced writes to',
  sync: 'synced',
} as const;

export class MomentProbe {
  private readonly bySort = new Map<string, Moment[]>();
  /** By container: its last log line, without numbers. */
  private readonly states = new Map<string, string>();
  /** By container: the time of its last file call, and the number of calls at that time. */
  private readonly bursts = new Map<string, { readonly at: SimTime; calls: number }>();
  private readonly unsynced = new Map<string, UnsyncedWrites>();

  constructor(private readonly span: readonly [SimTime, SimTime]) {}

  wants(at: SimTime): boolean {
    return at >= this.span[0] && at <= this.span[1];
  }

  seeActivity(container: string, activity: Activity): void {
    const { kind, label, at } = activity;
    const calls = kind === 'file' ? this.counted(container, at) : undefined;
    this.add(container, { kind, what: label, at, ...(calls !== undefined && { calls }) });
    const writes = this.unsynced.get(container) ?? new UnsyncedWrites();
    this.unsynced.set(container, writes);
    for (const each of writes.see(activity, calls ?? 0)) this.add(container, each);
  }

  see(kind: Moment['kind'], container: string, what: string, at: SimTime): void {
    this.add(container, { kind, what, at });
  }

  private add(container: string, { kind, what, at, calls, sort: given }: Occurrence): void {
    // A send begins with the peer's port, which is a random one in an answer.
    const start = (kind === 'send' ? what.replace(/^\d+ /, '') : what)
      .slice(0, LABEL_LENGTH)
      .trim()
      .replace(/[^\p{L}\p{N}\p{P}\p{S}]+|\ufffd+/gu, ' ');
    const label = `${kind} ${roleOf(container)} ${given ?? withoutNumbers(start)}`;
    const last = this.states.get(container) ?? '';
    if (kind === 'log') this.states.set(container, withoutNumbers(start));
    const state = this.bySort.size < STATEFUL_SORTS_MAX || this.bySort.has(sortOf({ label, state: last })) ? last : '';
    const sort = sortOf({ label, state });
    const kept = this.bySort.get(sort) ?? [];
    if (kept.length === 0 && this.bySort.size >= SORTS_MAX + (testsSyncs({ kind }) ? SORTS_OF_SYNCS : 0)) return;
    const text = `${VERBS[kind]} ${calls !== undefined ? start : `"${start}"`}`;
    kept.push({ kind, label, state, container, at, text, ...(calls !== undefined && { calls }) });
    this.bySort.set(
      sort,
      kept.sort((a, b) => rankOf(a) - rankOf(b)).slice(0, MOMENTS_PER_SORT[kind === 'unsynced' ? kind : 'usual']),
    );
  }

  moments(): Moment[] {
    return [...this.bySort.values()].flat();
  }

  private counted(container: string, at: SimTime): number {
    const last = this.bursts.get(container);
    if (last?.at === at) return ++last.calls;
    this.bursts.set(container, { at, calls: 1 });
    return 1;
  }
}

/** Moments are of one sort if the same is done in the same state. */
export const sortOf = ({ label, state }: Pick<Moment, 'label' | 'state'>): string => `${label}\n${state}`;

/** A hash of the time. Keeping the lowest ranks is an even sample that needs no random numbers. */
export function rankOf({ at, calls = 0 }: Moment): number {
  const mixed = Math.imul((at % 0x7fff_ffff) + calls, 0x9e37_79b1);
  return Math.imul(mixed ^ (mixed >>> 15), 0x85eb_ca6b) >>> 0;
}
