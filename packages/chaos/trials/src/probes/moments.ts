// Samples the moments of a trial at which a fault can be aimed: log lines, sends, file calls and passed assertions.

import { engineEvents } from '@netreel/engine/events';
import type { Activity } from '@netreel/host';
import { type Moment, rankOf, roleOf, sortOf, testsSyncs } from '@netreel/schedules';
import { type SimTime, assertionEvents, isRecord } from '@netreel/sim';
import { withoutNumbers } from '../signature.js';
import { referenceOf } from './inventory.js';
import type { Probe, ProbedLab } from './probe.js';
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

/** A sample of the moments in the span, from the first `meanwhile` step on. */
export function momentProbe(lab: ProbedLab, [first, last]: readonly [SimTime, SimTime]): Probe<readonly Moment[]> {
  const { fold, maker, firstStepAt = 0 } = lab;
  const sample = new MomentSample();
  /** `container` is an id or a name. Undefined outside the span. */
  const referenceAt = (host: string, container: string, at: SimTime): string | undefined => {
    if (at < Math.max(first, firstStepAt) || at > last) return undefined;
    const engine = fold.host(host)?.engine;
    const row = engine?.containers.get(container) ?? engine?.containersByName.get(container);
    return row && referenceOf(row);
  };
  const note = (kind: Moment['kind'], node: number, container: string, what: string, at: SimTime): void => {
    const reference = referenceAt(fold.lab.nodes[node]!.name, container, at);
    if (reference !== undefined) sample.see(kind, reference, what, at);
  };
  maker.onActivity = (activity) => {
    const reference = referenceAt(activity.host, activity.container, activity.at);
    if (reference !== undefined) sample.seeActivity(reference, activity);
  };
  return {
    watches: ({ type }) => type === 'OutputWritten' || type === 'AssertionReported',
    see(node, { body, at }) {
      if (isRecord(assertionEvents, body, 'AssertionReported') && body.outcome === 'true')
        note('assertion', node, body.container, body.message, at);
      if (isRecord(engineEvents, body, 'OutputWritten') && body.exec === '')
        note('log', node, body.container, body.text, at);
    },
    end: () => sample.moments(),
  };
}

export class MomentSample {
  private readonly bySort = new Map<string, Moment[]>();
  /** By container: its last log line, without numbers. */
  private readonly states = new Map<string, string>();
  /** By container: the time of its last file call, and the number of calls at that time. */
  private readonly bursts = new Map<string, { readonly at: SimTime; calls: number }>();
  private readonly unsynced = new Map<string, UnsyncedWrites>();

  seeActivity(container: string, activity: Activity): void {
    const { kind, label, at, file } = activity;
    const calls = kind === 'file' ? this.counted(container, at) : undefined;
    const isSync = file?.call === 'fsync' || file?.call === 'sync';
    this.add(container, { kind, what: label, at, ...(calls !== undefined && { calls }), ...(isSync && { isSync }) });
    const writes = this.unsynced.get(container) ?? new UnsyncedWrites();
    this.unsynced.set(container, writes);
    for (const each of writes.see(activity, calls ?? 0)) this.add(container, each);
  }

  see(kind: Moment['kind'], container: string, what: string, at: SimTime): void {
    this.add(container, { kind, what, at });
  }

  private add(container: string, { kind, what, at, calls, isSync, sort: given }: Occurrence): void {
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
    kept.push({
      kind,
      label,
      state,
      container,
      at,
      text,
      ...(calls !== undefined && { calls }),
      ...(isSync && { isSync }),
    });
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
