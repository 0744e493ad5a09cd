// Messages that are passed on a limited number of times, as memberlist's TransmitLimitedQueue does it: what was sent
// least goes first, and of that the newest. An epidemic that dies out: now and then it misses a host.

import { RowMap } from '@netreel/sim';
import { RetransmitBucket } from './retransmit-bucket.js';

/** Transmissions of one message by one host: this many for each digit of the number of hosts. */
const RETRANSMIT_FACTOR = 4;

/** What waits where all kinds of things are told. */
export interface Broadcast<M> {
  readonly name: string;
  readonly message: M;
  readonly sizeBytes: number;
}

/** What a queue asks of its messages, which are objects that are there anyway: there may be many thousands. */
export interface Reading<N> {
  /** A message of the same name and topic takes the place of what waits. */
  nameOf(broadcast: N): string;
  /** Names are ids as they are: put together with what they are of, each would be another long text. */
  topicOf(broadcast: N): 0 | 1;
  sizeOf(broadcast: N): number;
}

export const NAMED: Reading<Broadcast<unknown>> = {
  nameOf: ({ name }) => name, topicOf: () => 0, sizeOf: ({ sizeBytes }) => sizeBytes,
};

class BroadcastMap<N> extends RowMap<string, N> {
  constructor(private readonly reading: Reading<N>) {
    super();
  }

  protected keyAt(place: number): string {
    return this.reading.nameOf(this.rows[place]!);
  }
}

export class Broadcasts<N> {
  /** By how often each was sent; the newest last. Some of them may be superseded. */
  private readonly buckets: RetransmitBucket<N>[] = [];
  /** By topic and name. */
  private readonly latest: readonly RowMap<string, N>[];

  /** The smallest that ever waited: where it does not fit nothing does. */
  private leastBytes = Infinity;

  constructor(private readonly reading: Reading<N>) {
    this.latest = [new BroadcastMap(reading), new BroadcastMap(reading)];
  }

  get length(): number {
    return this.latest[0]!.size + this.latest[1]!.size;
  }

  add(broadcast: N): void {
    const { reading } = this;
    const sizeBytes = reading.sizeOf(broadcast);
    if (sizeBytes < this.leastBytes) this.leastBytes = sizeBytes;
    const names = this.latest[reading.topicOf(broadcast)]!;
    const name = reading.nameOf(broadcast);
    // A replaced message stays where it is until its turn comes; the same one again is sent as often as a new one.
    if (names.get(name) === broadcast) for (const bucket of this.buckets) bucket.drop(broadcast);
    names.set(name, broadcast);
    this.put(broadcast, 0);
  }

  /** What one packet with `roomBytes` left may carry to one of `count` hosts; each counts as sent once. */
  take(roomBytes: number, overheadBytes: number, count: number): N[] {
    const { reading } = this;
    const taken: N[] = [];
    const sent: number[] = [];
    let room = roomBytes;
    // Usually nothing is superseded, which saves a lookup for each message.
    const hasSuperseded = this.buckets.reduce((sum, { length }) => sum + length, 0) > this.length;
    const tooLarge: N[] = [];
    for (let times = 0; times < this.buckets.length && this.leastBytes + overheadBytes <= room; times++) {
      const bucket = this.buckets[times]!;
      while (bucket.length > 0 && this.leastBytes + overheadBytes <= room) {
        const next = bucket.pop()!;
        if (hasSuperseded && !this.isLatest(next)) continue;
        const sizeBytes = reading.sizeOf(next);
        if (sizeBytes + overheadBytes > room) {
          tooLarge.push(next);
          if (tooLarge.length > 2) break;
          continue;
        }
        room -= sizeBytes + overheadBytes;
        taken.push(next);
        sent.push(times + 1);
      }
      while (tooLarge.length > 0) bucket.push(tooLarge.pop()!);
    }
    const limit = retransmitLimit(count);
    // The newest went first; it is to do so again.
    for (let place = taken.length - 1; place >= 0; place--) {
      const each = taken[place]!;
      if (sent[place]! >= limit) this.latest[reading.topicOf(each)]!.delete(reading.nameOf(each));
      else this.put(each, sent[place]!);
    }
    // What is left in the tiers was superseded.
    if (this.length === 0) this.buckets.length = 0;
    return taken;
  }

  clear(): void {
    this.buckets.length = 0;
    for (const names of this.latest) names.clear();
  }

  private isLatest(broadcast: N): boolean {
    return this.latest[this.reading.topicOf(broadcast)]!.get(this.reading.nameOf(broadcast)) === broadcast;
  }

  private put(broadcast: N, sent: number): void {
    while (this.buckets.length <= sent) this.buckets.push(new RetransmitBucket());
    this.buckets[sent]!.push(broadcast);
  }
}

/** 4 x ceil(log10(N + 1)). */
export function retransmitLimit(count: number): number {
  let digits = 1;
  for (let power = 10; power < count + 1; power *= 10) digits++;
  return RETRANSMIT_FACTOR * digits;
}
