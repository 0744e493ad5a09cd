// A reader of a feed, whose habit says when it reconnects, to which member, and from which position.

import type { ClientOperation, Habit } from '@netreel/checkers';
import { MICROSECOND, MILLISECOND, type Operation, type RandomStream, type SimTime } from '@netreel/sim';
import { drawPause } from '../maintenance.js';
import type { ClientRuntime } from '../runtime.js';
import type { Feed } from './feed.js';
import { type Cursor, OpenSubscription, type Terms, moved } from './subscription.js';

/** The mean time that a restless reader stays, and that any reader is away. */
const VISIT_NS = 700 * MILLISECOND;
const ABSENCE_NS = 250 * MILLISECOND;
/** No workload gets so far, whether positions count events or microseconds. */
const FAR_AHEAD = 1_000_000_000_000n;

/** Such a habit has one reader for each member. */
export const keepsToMember = (habit: Habit): boolean => habit === 'stay' || habit === 'ahead';

export class Reader {
  private cursor: Cursor;

  constructor(
    private readonly feed: Feed,
    readonly number: number,
    readonly habit: Habit,
    private targetIndex: number,
  ) {
    this.cursor = this.firstCursor();
  }

  moveOn(): void {
    this.targetIndex++;
  }

  /** Listens for one `timeout` beyond the publishers' end, since their last events are still under way. */
  *run(
    runtime: ClientRuntime,
    draws: RandomStream,
    endsAt: SimTime,
    isWanted = () => true,
    onSubscribe?: () => void,
  ): Operation<void> {
    const { habit } = this;
    const { recorder, plan } = this.feed;
    while (runtime.now() < endsAt && isWanted() && !recorder.isFull) {
      onSubscribe?.();
      if (habit === 'oldest' && !recorder.isHalfFull) this.cursor = this.firstCursor();
      const isRestless = habit === 'resume' || habit === 'oldest';
      const until = isRestless ? runtime.now() + drawPause(draws, VISIT_NS) : endsAt + plan.timeoutNs;
      const pauses = habit === 'slow' && { pauses: { draws, until: endsAt } };
      for (const each of yield* this.subscribe(runtime, { until, ...pauses })) recorder.record(each);
      if (!keepsToMember(habit)) this.moveOn();
      if (runtime.now() < endsAt) yield* runtime.sleep(drawPause(draws, ABSENCE_NS));
    }
  }

  /** After an expiry it subscribes again at once, from exactly the oldest position that is kept. */
  *subscribe(runtime: ClientRuntime, terms: Omit<Terms, 'client' | 'habit' | 'target'>): Operation<ClientOperation[]> {
    const { feed, cursor, habit, number: client } = this;
    const targets = feed.targetsOf('subscribe');
    const target = targets[this.targetIndex % targets.length];
    const all: ClientOperation[] = [];
    for (;;) {
      all.push(yield* new OpenSubscription(runtime, feed, cursor, { ...terms, client, habit, target }).run());
      const { hasExpired, oldest } = all.at(-1)!.subscription!;
      const hasPredecessor = oldest !== undefined && feed.canCount(oldest) && Number(/\d+$/.exec(oldest)) > 0;
      const next = hasPredecessor ? moved(oldest, -1n) : (oldest ?? feed.trimmedAt);
      if (!hasExpired || next === undefined || next === cursor.position || cursor.passed.has(next)) return all;
      cursor.passed.add(cursor.position);
      cursor.position = next;
      cursor.isIdReset = false;
      yield* runtime.sleep(MICROSECOND);
    }
  }

  private firstCursor(): Cursor {
    const { origin } = this.feed;
    const position = this.habit === 'ahead' ? origin.replace(/^\d+/, (first) => moved(first, FAR_AHEAD)) : origin;
    return { position, passed: new Set() };
  }
}
