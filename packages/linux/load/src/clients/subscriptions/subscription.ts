// One subscription of a reader, until it leaves, fails or expires. An answer that ends is asked for again.

import type { ClientOperation, Habit, Subscription } from '@netreel/checkers';
import { unlessGivenUp } from '@netreel/patterns';
import { MILLISECOND, NEVER, type Operation, type RandomStream, type SimTime } from '@netreel/sim';
import { LATE } from '../../reasons.js';
import { type Answer, type Reply, completionOf, isMatch, positionAt, shortened } from '../answer.js';
import { drawPause } from '../maintenance.js';
import type { OperationPlan } from '../plan.js';
import type { Call, ClientRuntime } from '../runtime.js';
import type { Feed } from './feed.js';
import { type FeedEvent, MessageSplitter, eventsIn } from './messages.js';
import type { Listener } from './plan.js';

const POLL_NS = 200 * MILLISECOND;
/** The reader then reconnects, so that the limit of the history sees these events. */
const EVENTS_MAX = 5000;
/** A slow reader takes up to so many messages between two pauses. */
const SLOW = { pauseNs: 1000 * MILLISECOND, messages: 64, bufferBytes: 4096 } as const;

/** Where a reader stands. */
export interface Cursor {
  position: string;
  readonly passed: Set<string>;
}

export interface Terms {
  readonly client: number;
  readonly habit: Habit;
  readonly target: string | undefined;
  readonly until: SimTime;
  /** It leaves sooner if no new event of the workload comes for so long. */
  readonly patienceNs?: number;
  /** It leaves at the first event for which this holds. */
  readonly isLast?: ((event: FeedEvent) => boolean) | undefined;
  /** It makes pauses until then. */
  readonly pauses?: { readonly draws: RandomStream; readonly until: SimTime };
}

/** Adds to the last number of a position. */
export const moved = (position: string, by: bigint): string =>
  position.replace(/\d+$/, (number) => String(BigInt(number) + by));

export class OpenSubscription implements Listener {
  readonly receiveBufferBytes: number | undefined;
  private readonly operation: OperationPlan;
  private readonly events: Subscription['events'][number][] = [];
  private call: Call;
  private progressAt: SimTime;
  private messagesUntilPause = 1;
  private isAccepted = false;
  /** Set once it is over. */
  private end: Pick<Subscription, 'ending' | 'hasExpired' | 'oldest'> | undefined;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly feed: Feed,
    private readonly cursor: Cursor,
    private readonly terms: Terms,
  ) {
    this.operation = feed.operationOf('subscribe')!;
    this.receiveBufferBytes = terms.pauses && SLOW.bufferBytes;
    this.progressAt = runtime.now();
    this.call = this.nextCall();
  }

  get until(): SimTime {
    const { until, patienceNs = NEVER } = this.terms;
    return this.end === undefined ? Math.min(until, this.progressAt + patienceNs) : this.runtime.now();
  }

  *run(): Operation<ClientOperation> {
    const { runtime, operation, events } = this;
    const { client, habit, target } = this.terms;
    const [start, after] = [runtime.trueNow(), this.cursor.position];
    while (yield* this.ready()) {
      const limit = runtime.now() + this.feed.plan.timeoutNs;
      this.conclude((yield* runtime.send(operation, this.call, limit, this)) as Reply);
      if (runtime.now() < this.until) yield* runtime.sleep(Math.min(POLL_NS, this.until - runtime.now()));
      this.call = this.nextCall();
    }
    this.end ??= {};
    return {
      client,
      type: operation.type,
      ...(target && { target }),
      start,
      end: runtime.trueNow(),
      ...(this.isAccepted ? { outcome: 'ok' } : { outcome: 'failed', reason: this.end.ending ?? LATE }),
      subscription: { habit, after, events, ...this.end },
    };
  }

  accept(): void {
    this.isAccepted = true;
  }

  take(message: string, id?: string): void {
    if (this.end !== undefined) return;
    this.messagesUntilPause--;
    this.guarded(() => this.read(message, id));
  }

  *ready(onPause?: (isPaused: boolean) => void): Operation<boolean> {
    const { runtime } = this;
    const { pauses } = this.terms;
    if (pauses !== undefined && this.messagesUntilPause <= 0 && runtime.now() < Math.min(pauses.until, this.until)) {
      const { draws, until } = pauses;
      onPause?.(true);
      yield* runtime.sleep(Math.min(drawPause(draws, SLOW.pauseNs), until - runtime.now()));
      onPause?.(false);
      this.messagesUntilPause = 1 + draws.below(SLOW.messages);
    }
    return runtime.now() < this.until;
  }

  private nextCall(): Call {
    const { client, target } = this.terms;
    const after = this.cursor.position;
    const id = this.feed.recorder.nextId();
    return { type: 'subscribe', client, id, after, next: moved(after, 1n), ...(target && { target }) };
  }

  private read(text: string, id: string | undefined): void {
    const { operation, feed } = this;
    const answer = { status: operation.transport.kind === 'http' ? 200 : 0, text, errorText: '' };
    if (feed.plan.feed!.format.ignore.some((each) => isMatch(each, answer)) || this.expires(answer)) return;
    const found = eventsIn(text, id, feed.plan);
    const result = found.map(({ position, event }) => `${JSON.stringify(event)} at ${position}`);
    feed.recorder.exchanges.note(operation, this.call, answer, { outcome: 'ok', result });
    if (operation.failed.some((each) => isMatch(each, answer))) {
      this.end = { ending: shortened(text) };
      this.isAccepted = this.events.length > 0;
    }
    for (const each of found) if (this.end === undefined) this.receive(each);
  }

  private receive({ position, event }: FeedEvent): void {
    const { cursor, feed, events, runtime } = this;
    const [isOwn, isNew] = [feed.sent.has(event), position !== cursor.position && !cursor.passed.has(position)];
    this.accept();
    if (isOwn || isNew) events.push([runtime.trueNow(), position, isOwn ? (event as number | string) : null]);
    if (isOwn) feed.learn(event, position);
    if (isOwn && isNew) this.progressAt = runtime.now();
    if (isNew) {
      cursor.passed.add(cursor.position);
      cursor.position = position;
    }
    if (this.terms.isLast?.({ position, event }) || events.length === EVENTS_MAX) this.end = {};
  }

  private expires(answer: Answer): boolean {
    const { plan } = this.feed;
    const { format } = plan.feed!;
    const oldest = format.oldest && positionAt(answer.text, format.oldest, plan);
    // Some servers have the field in every message, with 0 for no expiry.
    const hasExpired =
      format.expired.length > 0 ? format.expired.some((each) => isMatch(each, answer)) : (oldest ?? '0') !== '0';
    if (!hasExpired) return false;
    this.accept();
    this.end = { hasExpired, ...(oldest && { oldest }) };
    return true;
  }

  /** Functions and sessions have their messages in the reply. */
  private conclude(reply: Reply): void {
    const { operation, feed } = this;
    if (this.end === undefined && 'status' in reply) this.guarded(() => this.expires(reply));
    if (this.end !== undefined) return;
    const completion = completionOf(reply, operation, feed.plan);
    if ('reason' in reply || completion.outcome !== 'ok') {
      feed.recorder.exchanges.note(operation, this.call, reply, completion);
      this.end = this.runtime.now() < this.until ? { ending: completion.reason! } : {};
      return;
    }
    this.accept();
    const messages = new MessageSplitter((message) => this.take(message));
    messages.push(reply.text);
    messages.end();
  }

  /** A user's regular expression may give up. */
  private guarded(work: () => unknown): void {
    unlessGivenUp(work, (ending) => (this.end = { ending }));
  }
}
