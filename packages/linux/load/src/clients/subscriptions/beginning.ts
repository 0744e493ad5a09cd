// What precedes the work on a feed: a first event after which readers can begin, and the proof of the operations.

import { type ClientOperation, type Invocation, type Unfinished, eventOf, findWrongEvents } from '@netreel/checkers';
import { type Operation, writeDuration } from '@netreel/sim';
import { RETRY_NS } from '../audit.js';
import type { ClientRuntime } from '../runtime.js';
import type { Feed } from './feed.js';
import type { FeedEvent } from './messages.js';
import { Reader } from './reader.js';

const KEPT_CURSOR = 'with "cursor: server", the server must keep the events for $client while that reader is away';

/** Sets the feed's origin, or returns why there is none. */
export function* findOrigin(runtime: ClientRuntime, feed: Feed): Operation<Unfinished | undefined> {
  const publish = (own: ClientRuntime) => feed.insist(own, () => feed.nextChange(), 'first');
  const isTold = feed.operationOf('publish')!.position !== undefined;
  const { outcome, reason, position } = yield* isTold ? publish(runtime) : overhear(runtime, feed, publish);
  if (outcome !== 'ok')
    return { kind: 'nothing succeeded', detail: `no publish was acknowledged; the last: ${reason!}` };
  const origin = position ?? feed.positions[0];
  if (origin === undefined) {
    const detail = isTold
      ? 'the answer to publish has no usable position where "position" says'
      : feed.plan.feed!.traits.cursor
        ? 'a reader got no published value; "events" and "value" say where they are'
        : 'a reader got no published value with a usable position; "events", "position" and "value" say where they are';
    return { kind: 'unreadable answer', detail };
  }
  feed.origin = origin;
  return undefined;
}

/** A reader listens while values are published, since some feeds have no past for a reader without a position. */
function* overhear(
  runtime: ClientRuntime,
  feed: Feed,
  publish: (own: ClientRuntime) => Operation<ClientOperation>,
): Operation<ClientOperation> {
  const { timeoutNs, recoverNs } = feed.plan;
  const reader = new Reader(feed, 0, 'resume', 0);
  const isLast = ({ event }: FeedEvent): boolean => {
    feed.values.avoid(event);
    return feed.sent.has(event);
  };
  let last: ClientOperation | undefined;
  for (const until = runtime.now() + recoverNs; ; reader.moveOn()) {
    yield* runtime.together([
      function* (own) {
        yield* reader.subscribe(own, { until: own.now() + RETRY_NS + 2 * timeoutNs, isLast });
      },
      function* (own) {
        yield* own.sleep(RETRY_NS);
        last = yield* publish(own);
      },
    ]);
    if (feed.positions.length > 0 || runtime.now() >= until) return last!;
  }
}

/** Makes a few changes, and reads them from the origin before and after a trim. Returns what went wrong. */
export function* proveFeed(runtime: ClientRuntime, feed: Feed): Operation<string | undefined> {
  const { cursor } = feed.plan.feed!.traits;
  // The first event has shown all that a feed without a past can do.
  if (cursor === 'none') return undefined;
  const insist = (next: () => Invocation) => feed.insist(runtime, next, 'calibration');
  const problemOf = ({ type, reason }: ClientOperation): string =>
    `no ${type} succeeded within ${writeDuration(feed.plan.recoverNs)}; the last: ${reason!}`;
  const events: unknown[] = [];
  for (const wantsDelete of [false, feed.operationOf('delete') !== undefined, false, false]) {
    const deletion = wantsDelete ? feed.nextChange(true) : undefined;
    const done = yield* insist(() => deletion ?? feed.nextChange());
    if (done.outcome !== 'ok') return problemOf(done);
    events.push(eventOf(done));
  }
  const problem = yield* readBack(runtime, feed, events.at(-1));
  if (problem !== undefined && cursor === 'server') return `${problem}; ${KEPT_CURSOR}`;
  if (problem !== undefined || feed.operationOf('trim') === undefined) return problem;
  const trim = yield* insist(() => ({ type: 'trim', position: feed.sent.get(events.at(-2))! }));
  if (trim.outcome !== 'ok') return problemOf(trim);
  const afterTrim = yield* readBack(runtime, feed, events.at(-1));
  return afterTrim && `after a trim, ${afterTrim}; trim must keep $position, and "expired" or "oldest" tell an expiry`;
}

/** One target that delivers the changes proves the operations. The check itself judges the others. */
function* readBack(runtime: ClientRuntime, feed: Feed, lastEvent: unknown): Operation<string | undefined> {
  const { recorder, plan } = feed;
  const isLast = ({ event }: FeedEvent): boolean => event === lastEvent;
  for (let attempt = 0, until = runtime.now() + plan.recoverNs; ; attempt++) {
    const reader = new Reader(feed, 0, 'oldest', attempt);
    const all = yield* reader.subscribe(runtime, { until: runtime.now() + plan.timeoutNs, isLast });
    const last: ClientOperation = { ...all.pop()!, phase: 'final' };
    const problem = problemOfReading(feed, [...all, last], lastEvent);
    if (problem === undefined || (runtime.now() >= until && attempt + 1 >= plan.targets.length)) {
      for (const each of [...all, last]) recorder.record({ ...each, phase: 'calibration' });
      return problem;
    }
    yield* runtime.sleep(RETRY_NS);
  }
}

function problemOfReading(feed: Feed, all: readonly ClientOperation[], lastEvent: unknown): string | undefined {
  const { traits } = feed.plan.feed!;
  const { outcome, reason } = all.at(-1)!;
  if (outcome !== 'ok') return `no subscribe succeeded; the last: ${reason!}`;
  if (traits.cursor === undefined) return findWrongEvents([...feed.recorder.operations, ...all], traits, true)?.detail;
  return feed.sent.get(lastEvent) === undefined
    ? `a reader reconnected, and never got ${String(lastEvent)}`
    : undefined;
}
