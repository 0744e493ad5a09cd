// Checks a feed whose readers give no position, since the server keeps their cursors or the feed has no past.
//
// A reader is certainly subscribed once it has got an event, and is owed all acknowledged events that were sent later.
// The only known order is that of one target: what it had acknowledged precedes what was sent to it afterwards.

import type { ClientOperation } from '../history.js';
import { type FeedLog, type Subscribe, eventOf } from './feed-log.js';
import { Findings } from './findings.js';
import { nameReader } from './show.js';

/** The event `index` of a subscription. */
interface Delivery {
  readonly by: Subscribe;
  readonly index: number;
  readonly at: number;
  readonly change: ClientOperation;
}

const precedes = (one: ClientOperation, other: ClientOperation): boolean =>
  one.outcome === 'ok' && one.target === other.target && one.end < other.start;

export function checkWithoutPositions(log: FeedLog, cursor: 'server' | 'none', allowsRepeats: boolean): Findings {
  const findings = new Findings(log);
  // A session is what the server owes one sequence of events: a reader with a cursor there, or else a connection.
  const sessions = new Map<unknown, Subscribe[]>();
  for (const each of log.subscriptions) {
    const key = cursor === 'server' ? each.client : each;
    sessions.set(key, [...(sessions.get(key) ?? []), each]);
  }
  for (const subscriptions of sessions.values()) {
    const session = new SessionCheck(log, findings, subscriptions);
    session.follow(allowsRepeats);
    session.checkLosses(cursor);
  }
  return findings;
}

class SessionCheck {
  /** The first delivery of each change, in their order. */
  private readonly firsts = new Map<ClientOperation, Delivery>();

  constructor(
    private readonly log: FeedLog,
    private readonly findings: Findings,
    private readonly subscriptions: readonly Subscribe[],
  ) {}

  follow(allowsRepeats: boolean): void {
    const { findings, firsts } = this;
    const newestByTarget = new Map<string | undefined, Delivery>();
    for (const delivery of this.subscriptions.flatMap((each) => this.deliveriesOf(each))) {
      const { by, change } = delivery;
      const got = `${nameReader(by)} got ${eventOf(change)}`;
      if (firsts.has(change)) {
        if (!allowsRepeats) findings.report('duplicated event', `${got} twice`, delivery);
        continue;
      }
      firsts.set(change, delivery);
      if (change.outcome === 'failed')
        findings.report('invented event', `${got}, although its ${change.type} had failed`, delivery);
      const newest = newestByTarget.get(change.target) ?? delivery;
      if (precedes(change, newest.change))
        findings.report('step back', `${got} after ${eventOf(newest.change)}, which was sent later`, delivery, [
          newest,
        ]);
      if (change.start >= newest.change.start) newestByTarget.set(change.target, delivery);
    }
  }

  checkLosses(cursor: 'server' | 'none'): void {
    const final = this.subscriptions.find(({ phase, outcome }) => phase === 'final' && outcome === 'ok');
    const deliveries = [...this.firsts.values()];
    const subscribedAt = deliveries[0]?.at ?? final?.start ?? Infinity;
    const leftAt = this.subscriptions.at(-1)!.end;
    const missed = [...this.log.changes.values()].filter(
      (change) =>
        change.outcome === 'ok' && change.start > subscribedAt && change.start < leftAt && !this.firsts.has(change),
    );
    const killed = this.subscriptions.filter(({ phase, subscription }) => !phase && subscription.wasKilled);
    const skipped = new Map<Delivery, ClientOperation[]>();
    const tail: ClientOperation[] = [];
    for (const change of missed) {
      const next = deliveries.find((each) => precedes(change, each.change));
      // Each killed command may have taken with it the one event that was next.
      const taker = killed.findIndex(({ end }) => change.start < end && end < (next?.at ?? Infinity));
      if (taker >= 0) killed.splice(taker, 1);
      else if (next === undefined) tail.push(change);
      else skipped.set(next, [...(skipped.get(next) ?? []), change]);
    }
    for (const [next, changes] of skipped) {
      const got = `${nameReader(next.by)} got ${eventOf(next.change)}`;
      this.findings.report('gap', `${got}, and never the earlier ${listChanges(changes)}`, next, changes.map(placeOf));
    }
    if (final === undefined) return;
    // Without a past, what was under way on a broken connection is gone. Only another connection can tell more.
    if (cursor === 'none' && final.subscription.ending !== undefined) {
      this.findings.lagging.add(final.client);
      if (deliveries.length > 0) return;
    }
    this.checkTail(
      final,
      tail.filter(({ start }) => start < final.end),
    );
  }

  private checkTail(final: Subscribe, tail: readonly ClientOperation[]): void {
    if (tail.length === 0) return;
    const end = { by: final, index: final.subscription.events.length };
    this.findings.lagging.add(final.client);
    this.findings.report('lost tail', `${nameReader(final)} never got ${listChanges(tail)}`, end, tail.map(placeOf));
  }

  private deliveriesOf(by: Subscribe): Delivery[] {
    return by.subscription.events.flatMap(([at, , event], index) => {
      const change = this.log.changes.get(event);
      return change === undefined ? [] : [{ by, index, at, change }];
    });
  }
}

const placeOf = (by: ClientOperation) => ({ by, index: 0 });

const listChanges = (changes: readonly ClientOperation[]): string =>
  `${eventOf(changes[0]!)}${changes.length > 1 ? ` and ${changes.length - 1} more` : ''}`;
