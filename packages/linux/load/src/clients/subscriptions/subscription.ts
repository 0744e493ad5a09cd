// One subscription of a reader, until it leaves, fails or expires. An answer that ends is asked for again.

import type { ClientOperation, Habit, Subscription } from '@netreel/checkers';
import { unlessGivenUp } from '@netreel/patterns';
import { MILLISECOND, NEVER, type Operation, type RandomStream, type SimTime } from '@netreel/sim';
import { LATE } from '../../reasons.js';
import { type EventBlock, USUAL_EVENT_TYPE } from '../../stream/events.js';
import { type Answer, TOO_LONG, type Reply, completionOf, isMatch, positionAt, shortened } from '../answer.js';
import { drawPause } from '../maintenance.js';
import type { OperationPlan } from '../plan.js';
import type { Call, ClientRuntime } from '../runtime.js';
import type { Feed } from './feed.js';
import { type FeedEvent, eventsIn, positionOnly } from './messages.js';
import type { Listener } from './plan.js';
import { MessageSplitter } from './splitter.js';

const POLL_NS = 200 * MILLISECOND;
/** The reader then reconnects, so that the limit of the history sees these events. */
const EVENTS_MAX = 5000;
/** A slow reader takes up to so many messages between two pauses. */
const SLOW = { pauseNs: 1000 * MILLISECOND, messages: 64, bufferBytes: 4096 } as const;

/** Where a reader stands. */
export interface Cursor {
  /** Empty while none is known. */
  position: string;
  /** The positions that it has reached, or its events if they have none. */
  readonly passed: Set<string>;
  /** The last id of a server-sent event was empty. */
  isIdReset?: boolean;
}

export interface Terms {
  readonly client: number;
  readonly habit: Habit;
  readonly target: string | undefined;
  readonly until: SimTime;
  /** It leaves sooner if no new event of the workload comes for so long. */
  readonly patienceNs?: number;
  /** Its patience begins only then. */
  readonly patientFrom?: SimTime;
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
  /** When a part of a long message last arrived. */
  private partAt: SimTime = 0;
  /** The last id of this stream, which a server-sent event without one inherits. */
  private streamId = '';
  private messagesUntilPause = 1;
  private isAccepted = false;
  /** Set once it is over. */
  private end: Pick<Subscription, 'ending' | 'hasHungUp' | 'hasExpired' | 'oldest'> | undefined;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly feed: Feed,
    private readonly cursor: Cursor,
    private readonly terms: Terms,
  ) {
    this.operation = feed.operationOf('subscribe')!;
    this.receiveBufferBytes = terms.pauses && SLOW.bufferBytes;
    this.progressAt = terms.patientFrom ?? runtime.now();
    this.call = this.nextCall();
  }

  get until(): SimTime {
    const { until, patienceNs = NEVER } = this.terms;
    if (this.end !== undefined) return this.runtime.now();
    return Math.min(until, Math.max(this.progressAt, this.partAt) + patienceNs);
  }

  get lastEventId(): string {
    return this.cursor.isIdReset ? '' : this.cursor.position;
  }

  *run(): Operation<ClientOperation> {
    const { runtime, operation, events } = this;
    const { client, habit, target } = this.terms;
    const start = runtime.trueNow();
    const { position: after, isIdReset } = this.cursor;
    const { cursor: keeper } = this.feed.plan.feed!.traits;
    while (yield* this.ready()) {
      const limit = runtime.now() + this.feed.plan.timeoutNs;
      this.conclude((yield* runtime.send(operation, this.call, limit, this)) as Reply);
      // A feed without a past owes nothing between two connections.
      if (keeper === 'none' && operation.transport.kind !== 'function') this.end ??= {};
      if (runtime.now() < this.until) yield* runtime.sleep(Math.min(POLL_NS, this.until - runtime.now()));
      this.call = this.nextCall();
    }
    this.end ??= {};
    const wasKilled = keeper === 'server' && operation.transport.kind === 'command' && this.end.ending === undefined;
    return {
      client,
      type: operation.type,
      ...(target && { target }),
      start,
      end: runtime.trueNow(),
      ...(this.isAccepted ? { outcome: 'ok' } : { outcome: 'failed', reason: this.end.ending ?? LATE }),
      subscription: {
        habit,
        after,
        ...(isIdReset && { wasIdReset: true }),
        events,
        ...this.end,
        ...(wasKilled && { wasKilled }),
      },
    };
  }

  accept(): void {
    this.isAccepted = true;
  }

  take(message: string, id?: string, hasValues = true): void {
    if (this.isDeaf) return;
    this.messagesUntilPause--;
    this.guarded(() => this.read(message, id, hasValues));
  }

  takeBlock({ data, type, id }: EventBlock): void {
    if (this.isDeaf) return;
    const { format, traits } = this.feed.plan.feed!;
    const isPlacedById = format.position === undefined && traits.cursor === undefined;
    this.streamId = id ?? this.streamId;
    if (id !== undefined) this.cursor.isIdReset = id === '';
    // A named event without a position of its own is a heartbeat or a notice, whatever its data.
    const isChosen = format.types?.includes(type) ?? (type === USUAL_EVENT_TYPE || id !== undefined || !isPlacedById);
    this.take(data ?? '', this.streamId, isChosen && data !== undefined);
  }

  awaitRest(): void {
    const { runtime, feed, terms } = this;
    this.partAt = runtime.now();
    if (this.partAt > this.progressAt + (terms.patienceNs ?? NEVER) + feed.plan.recoverNs)
      this.hangUp('A message took longer than "recover" to arrive');
  }

  hangUp(ending: string): void {
    this.end ??= { ending, hasHungUp: true };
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

  /** A server that keeps the cursor does not repeat what has arrived, so its reader takes that even as it leaves. */
  private get isDeaf(): boolean {
    return this.end !== undefined && this.feed.plan.feed!.traits.cursor !== 'server';
  }

  private nextCall(): Call {
    const { client, target } = this.terms;
    const after = this.cursor.position || this.feed.plan.feed!.start;
    const id = this.feed.recorder.nextId();
    return { type: 'subscribe', client, id, after, next: moved(after, 1n), ...(target && { target }) };
  }

  private read(text: string, id: string | undefined, hasValues: boolean): void {
    const { operation, feed } = this;
    const answer = { status: operation.transport.kind === 'http' ? 200 : 0, text, errorText: '' };
    if (feed.plan.feed!.format.ignore.some((each) => isMatch(each, answer)) || this.expires(answer)) return;
    const found = hasValues ? eventsIn(text, id, feed.plan) : positionOnly(id, feed.plan);
    const result = found.map(({ position, event }) => JSON.stringify(event) + (position && ` at ${position}`));
    if (text !== '') feed.recorder.exchanges.note(operation, this.call, answer, { outcome: 'ok', result });
    if (operation.failed.some((each) => isMatch(each, answer))) {
      this.end = { ending: shortened(text) };
      this.isAccepted = this.events.length > 0;
    }
    for (const each of found) if (!this.isDeaf) this.receive(each);
  }

  private receive({ position, event }: FeedEvent): void {
    const { cursor, feed, events, runtime } = this;
    const own = feed.sent.has(event) ? (event as number | string) : null;
    const mark = position || String(own ?? '');
    // A server may send an id ahead of its value, alone or in an event of another type.
    const wasAnnounced = own !== null && events.at(-1)?.[1] === position && events.at(-1)![2] === null;
    if (wasAnnounced) events.pop();
    const isNew = wasAnnounced || (mark !== cursor.position && !cursor.passed.has(mark));
    if (isNew) {
      cursor.passed.add(cursor.position).add(mark);
      cursor.position = position;
    }
    // A line with neither a position nor a value may be a command's own chatter.
    if (mark !== '') this.accept();
    if (own !== null || isNew) events.push([runtime.trueNow(), position, own]);
    if (own !== null) feed.learn(event, position);
    if (own !== null && isNew) this.progressAt = Math.max(this.progressAt, runtime.now());
    if (this.terms.isLast?.({ position, event })) this.end ??= {};
    if (events.length >= EVENTS_MAX) this.hangUp(`The reader takes ${EVENTS_MAX} events on one connection`);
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
    if ('reason' in reply && reply.reason === TOO_LONG.reason) this.hangUp(reply.reason);
    if (this.end !== undefined) return;
    const completion = completionOf(reply, operation, feed.plan);
    if ('reason' in reply || completion.outcome !== 'ok') {
      feed.recorder.exchanges.note(operation, this.call, reply, completion);
      this.end = this.runtime.now() < this.until ? { ending: completion.reason! } : {};
      return;
    }
    this.accept();
    const messages = new MessageSplitter(feed.plan.feed!.format, this);
    messages.push(reply.text);
    messages.end();
  }

  /** A user's regular expression may give up. */
  private guarded(work: () => unknown): void {
    unlessGivenUp(work, (reason) => this.hangUp(reason));
  }
}
