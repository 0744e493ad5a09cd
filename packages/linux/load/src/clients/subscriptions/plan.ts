// What a workload with subscriptions has beside its operations, and what its readers share with the transports.

import type { FeedTraits, Habit } from '@netreel/checkers';
import type { Operation, SimTime } from '@netreel/sim';
import type { AnswerPattern, ValuePlace } from '../../http/plan.js';
import type { EventBlock } from '../../stream/events.js';

export const FEED_PLACEHOLDERS = ['after', 'next', 'position'] as const;

export interface FeedPlan {
  readonly traits: FeedTraits;
  readonly readers: readonly Habit[];
  /** The share of the changes that are deletes, and the mean time between trims. 0 for none. */
  readonly deletesPpm: number;
  readonly trimEveryNs: number;
  /** `$after` while no position is known. */
  readonly start: string;
  /** The built-in clients pad a value with so many spaces. */
  readonly size: number;
  readonly format: MessageFormat;
}

/** `events` and `oldest` are places in a message, and the others in one event. */
export interface MessageFormat extends Readonly<
  Partial<Record<'events' | 'oldest' | 'position' | 'value' | 'key', ValuePlace | undefined>>
> {
  readonly expired: readonly AnswerPattern[];
  readonly ignore: readonly AnswerPattern[];
  /** The types of server-sent events that have the workload's values. */
  readonly types?: readonly string[] | undefined;
}

/** Gets what arrives on one connection. */
export interface Listener {
  /** When the reader leaves. A message may change that. */
  readonly until: SimTime;
  /** A slow reader has a small socket buffer, so that its server soon has to wait. */
  readonly receiveBufferBytes: number | undefined;
  /** For the header `Last-Event-ID`; empty for none. */
  readonly lastEventId: string;
  /** The server has agreed to the subscription. */
  accept(): void;
  /** `id` is the position that the protocol gives the message. */
  take(message: string, id?: string): void;
  /** Takes a block of server-sent events. */
  takeBlock(block: EventBlock): void;
  /** More of a long message has arrived, so the reader waits for the rest. */
  awaitRest(): void;
  /** The reader cannot go on, through no fault of the server. */
  hangUp(reason: string): void;
  /** Waits while the reader does not read. `onPause` is told when that begins and ends. False once it has left. */
  ready(onPause?: (isPaused: boolean) => void): Operation<boolean>;
}
