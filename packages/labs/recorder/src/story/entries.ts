// Puts each period under its change, so that one change makes one incident.

import type { LaterCause, Story, StoryEffect } from '@netreel/sim';
import type { State } from '../record/stretch.js';
import { Blame } from './blame.js';
import type { Difference } from './differences.js';
import { type Edge, type Period, endMsOf } from './periods.js';

/** A cause that lasts less is a step on the way to the next. */
const CAUSE_MS_MIN = 1_000;
const SAME_RECOVERY_MS = 1_500;
/** A gap of the clone is no cause, so it is told beside this. */
const NOT_JUDGED = 'nothing shows whether it works';

/** The most telling of the `periods` come first. */
export function entriesOf(
  states: readonly State[],
  differences: readonly Difference[],
  periods: readonly Period[],
  endMs: number,
): Story['entries'] {
  const blame = new Blame(states, differences);
  const byPlace = states.map((): Period[] => []);
  const unblamed: Period[][] = [];
  /** The state in which a deployment began, by the one that shows its new settings. */
  const beginnings = new Map<number, number>();
  for (const period of [...periods].sort((a, b) => a.start.atMs - b.start.atMs)) {
    const { place, atMs, ends } = period.start;
    if (place !== undefined) {
      const last = blame.sequel(place, ends)?.place ?? place;
      if (!beginnings.has(last)) beginnings.set(last, place);
      byPlace[beginnings.get(last)!]!.push(period);
    } else if (atMs - (unblamed.at(-1)?.[0]!.start.atMs ?? 0) < 1000) unblamed.at(-1)!.push(period);
    else unblamed.push([period]);
  }
  const ranks = new Map(periods.map((each, rank) => [each, rank]));
  const entry = (own: Period[], { atMs, place, ...rest }: Omit<Edge, 'ends'>) => ({
    atMs,
    change:
      place === 0
        ? 'the replay begins'
        : blame.ofStart({ ...rest, atMs, place, ends: own.flatMap(({ start }) => start.ends) }),
    effects: effectsOf(
      own.sort((a, b) => ranks.get(a)! - ranks.get(b)!),
      blame,
      endMs,
    ),
  });
  const changes = byPlace.flatMap((own, place) => {
    const [{ atMs }, { text }] = [states[place]!, differences[place]!];
    if (place === 0 || own.length > 0) return entry(own, { atMs, place });
    return text === '' ? [] : { atMs, change: text, effects: [] };
  });
  return [...changes, ...unblamed.map((own) => entry(own, own[0]!.start))].sort((a, b) => a.atMs - b.atMs);
}

/** Joins the periods that have the same cause and the same end. The longest observed outage comes first. */
function effectsOf(periods: readonly Period[], blame: Blame, endMs: number): StoryEffect[] {
  const effects = new Map<string, StoryEffect & { readonly connections: string[] }>();
  for (const period of periods) {
    const { kind, label, start, end, isDoubt, pauses, requests, subjects = [] } = period;
    const basis = period.seenMs === undefined ? ('predicted' as const) : ('observed' as const);
    const told = period.causes.map((each) => (each.text === each.gap ? { ...each, text: NOT_JUDGED } : each));
    const [causes, untilMs] = [causesOf({ ...period, causes: told }, endMs), end?.atMs ?? null];
    // A doubt is named for the place at which each connection meets it.
    const why = isDoubt || [causes.cause, causes.lastCause?.text];
    // The requests for several URLs are answered a moment apart.
    const isAlike = (each: Period): boolean => Math.abs(endMsOf(each) - endMsOf(period)) < SAME_RECOVERY_MS;
    const endKey = end?.sight === 'success' || end?.sight === 'handshake' ? endMsOf(periods.find(isAlike)!) : untilMs;
    const key = JSON.stringify([kind, basis, start.place, endKey, requests?.failed, why]);
    const { gap } = told.find(({ text }) => text === causes.cause) ?? {};
    const effect = effects.get(key) ?? {
      kind,
      basis,
      connections: [] as string[],
      ...causes,
      ...(gap !== undefined && { gap }),
      fromMs: start.atMs,
      untilMs,
      endedBy: end ? blame.ofEnd(end, start) : null,
      ...(kind === 'broken' && end && { ending: end.sight ?? ('cause-gone' as const) }),
      ...(pauses && { pauses }),
      ...(requests && { requests }),
      ...(basis === 'observed' && {
        isReproduced: period.causes.some(({ text, isReproduced }) => isReproduced && text === causes.cause),
      }),
    };
    const known = new Map([...(effect.subjects ?? []), ...subjects].map((each) => [JSON.stringify(each), each]));
    effects.set(key, { ...effect, ...(known.size > 0 && { subjects: [...known.values()] }) });
    if (label !== '' && !effect.connections.includes(label)) effect.connections.push(label);
  }
  const weight = ({ kind, untilMs, fromMs }: StoryEffect): number =>
    kind === 'broken' ? (untilMs ?? endMs) - fromMs! : -1;
  const isSeen = ({ kind, basis }: StoryEffect): number => Number(kind === 'broken' && basis === 'observed');
  return [...effects.values()].sort((a, b) => isSeen(b) - isSeen(a) || weight(b) - weight(a));
}

function causesOf(period: Period, endMs: number): Pick<StoryEffect, 'cause' | 'causes' | 'laterCauses' | 'lastCause'> {
  const distinct = (all: readonly LaterCause[]): LaterCause[] =>
    all.filter(({ text }, index) => text !== all[index - 1]?.text).map(({ atMs, text }) => ({ atMs, text }));
  const all = distinct(period.causes);
  const lastingMs = (index: number, lastMs: number): number => (all[index + 1]?.atMs ?? lastMs) - all[index]!.atMs;
  const totals = new Map<string, number>();
  all.forEach(({ text }, index) =>
    totals.set(text, (totals.get(text) ?? 0) + lastingMs(index, period.end?.atMs ?? endMs)),
  );
  const cause = [...totals].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '';
  const causes = distinct(
    all.filter(({ text }, index) => text === cause || lastingMs(index, endMsOf(period)) >= CAUSE_MS_MIN),
  );
  const later = causes.slice(causes.findIndex(({ text }) => text === cause) + 1);
  if (causes.length < 2) return { cause };
  return { cause, causes, laterCauses: later, lastCause: period.end ? undefined : causes.at(-1) };
}
