// Words for a feed's anomalies, and their drawing: what was published, beside what a reader got and how it reconnected.

import { type ShownOperation, showOperation } from '../anomaly.js';
import type { ClientOperation, Subscription } from '../history.js';
import { type FeedLog, type Sighting, type Subscribe, eventOf, isSubscribe } from './feed-log.js';

/** An operation, or the event `index` of a subscription. The index behind its last event stands for its end. */
export interface Place {
  readonly by: ClientOperation;
  readonly index: number;
}

const on = ({ target }: ClientOperation): string => (target === undefined ? '' : ` on ${target}`);

export const nameReader = (by: Subscribe): string => `reader ${by.client} (${by.subscription.habit})${on(by)}`;

export const nameEntry = ({ change, position }: Sighting): string => `${eventOf(change)} at position ${position}`;

export const listEntries = (entries: readonly Sighting[]): string =>
  nameEntry(entries[0]!) + (entries.length > 1 ? ` and ${entries.length - 1} more` : '');

export const nameWitness = (sighting: Sighting): string =>
  isSubscribe(sighting.by)
    ? `${nameReader(sighting.by)} got ${nameEntry(sighting)}`
    : `${sighting.by.target ?? 'the server'} acknowledged ${nameEntry(sighting)}`;

export function showPlaces(log: FeedLog, wrong: Place, others: readonly Place[]): ShownOperation[] {
  const changeAt = ({ by, index }: Place) =>
    isSubscribe(by) ? log.changes.get(by.subscription.events[index]?.[2]) : by;
  const lead = isSubscribe(wrong.by) ? leadUpTo(log, wrong.by, wrong.index) : [];
  // An acknowledgement with the position makes a second reader needless as a witness.
  const witnesses = others.filter(
    (each) =>
      changeAt(each)?.position !== each.by.subscription?.events[each.index]?.[1]
      && !lead.some(({ by, index }) => by === each.by && index === each.index),
  );
  const changes = new Set([...lead, ...others, wrong].flatMap((each) => changeAt(each) ?? []));
  const moments = [...witnesses, ...lead, wrong].flatMap((each) =>
    isSubscribe(each.by) ? [showMoment(each.by, each.index, each === wrong)] : [],
  );
  return [...[...changes].map((each) => showOperation(each, each === wrong.by)), ...joinSimultaneous(moments)].sort(
    (a, b) => a.start - b.start,
  );
}

/** The reader's previous event, and its reconnection. The index -1 stands for the start of a subscription. */
function leadUpTo(log: FeedLog, by: Subscribe, index: number): Place[] {
  const start = { by, index: -1 };
  if (index > 0) return [start, { by, index: index - 1 }];
  const earlier = log.subscriptions
    .filter(({ client, end }) => client === by.client && end <= by.start)
    .filter(({ subscription }) => subscription.events.length > 0 || subscription.hasExpired)
    .at(-1);
  if (earlier === undefined) return [start];
  const count = earlier.subscription.events.length;
  return [...(count > 0 ? [{ by: earlier, index: count - 1 }] : []), { by: earlier, index: count }, start];
}

function showMoment(by: Subscribe, index: number, isWrong: boolean): ShownOperation {
  const { client, target = '', subscription } = by;
  const at = (start: number, text: string): ShownOperation => ({
    client,
    isReader: true,
    start,
    end: start,
    outcome: 'ok',
    text,
    target,
    reason: '',
    isWrong,
  });
  if (index < 0) return at(by.start, describeRequest(subscription));
  const { events, hasExpired, hasHungUp, oldest, ending } = subscription;
  const event = events[index];
  if (event !== undefined) return at(event[0], `got ${event[2] ?? 'a foreign event'}${event[1] && ` at ${event[1]}`}`);
  if (hasExpired) return at(by.end, oldest === undefined ? 'expired' : `expired before ${oldest}`);
  if (hasHungUp) return at(by.end, `hung up: ${ending!}`);
  return at(by.end, isWrong ? 'nothing more came' : `disconnected${ending === undefined ? '' : `: ${ending}`}`);
}

function describeRequest({ after, wasIdReset }: Subscription): string {
  if (after === '') return 'subscribe';
  return wasIdReset ? 'subscribe without Last-Event-ID, after an empty id' : `subscribe after ${after}`;
}

/** Events of one packet arrive at the same time, and share a bar. */
function joinSimultaneous(moments: readonly ShownOperation[]): ShownOperation[] {
  const joined = new Map<string, ShownOperation>();
  for (const moment of moments) {
    const key = `${moment.client} ${moment.start}`;
    const before = joined.get(key);
    joined.set(key, before === undefined ? moment : { ...moment, text: `${before.text}, ${moment.text}` });
  }
  return [...joined.values()];
}
