// The way of written bytes to their reader, in one direction of a connection.

import type { SimTime } from '@netreel/sim';
import type { Step } from './steps.js';

/** What a program has written after one step. */
export interface Piece {
  readonly cause: Step | undefined;
  readonly writtenAt: SimTime;
  readonly fromByte: number;
  toByte: number;
  sentAt: SimTime | undefined;
  /** Of its latest byte that has arrived in order. */
  arrivedAt: SimTime | undefined;
  /** How long its receiver has waited for retransmissions to leave. */
  stalledNs: number;
  /** A retransmission has left, and nothing has arrived since. */
  isStalled: boolean;
  /** A segment was sent again before it could leave. */
  isBehindLoss: boolean;
}

const RETRANSMISSIONS_MAX = 64;

export class Transit {
  /** Those that are not wholly read. */
  private readonly pieces: Piece[] = [];
  /** Since the latest arrival. `stamp` is the segment's TCP timestamp. */
  private retransmissions: { readonly at: SimTime; readonly stamp: number }[] = [];
  private readonly bytes = { written: 0, sent: 0, arrived: 0, read: 0 };
  private progressAt: SimTime = 0;

  wrote(count: number, at: SimTime, cause: Step | undefined): Piece {
    const { bytes, pieces } = this;
    const fromByte = bytes.written;
    bytes.written += count;
    const last = pieces.at(-1);
    if (last !== undefined && cause !== undefined && last.cause === cause)
      return Object.assign(last, { toByte: bytes.written });
    // The kernel sends within the write, so before it is reported.
    const [sentAt, arrivedAt] = [bytes.sent, bytes.arrived].map((done) => (done > fromByte ? at : undefined));
    const times = { writtenAt: at, sentAt, arrivedAt, stalledNs: 0, isStalled: false, isBehindLoss: false };
    pieces.push({ cause, fromByte, toByte: bytes.written, ...times });
    return pieces.at(-1)!;
  }

  sent(count: number, at: SimTime): void {
    for (const piece of this.between(this.bytes.sent, (this.bytes.sent += count))) piece.sentAt ??= at;
  }

  resent(at: SimTime, stamp: number): void {
    const waiting = this.between(this.bytes.arrived, this.bytes.sent);
    for (const piece of waiting) piece.isStalled = true;
    if (waiting.length > 0 && this.retransmissions.length < RETRANSMISSIONS_MAX)
      this.retransmissions.push({ at, stamp });
  }

  /** A lost segment of either direction holds back the unsent bytes, which wait for its acknowledgment. */
  noteLoss(): void {
    for (const piece of this.between(this.bytes.sent, Infinity)) piece.isBehindLoss ||= piece.sentAt === undefined;
  }

  /** The timestamp tells whether a retransmission has brought the bytes, or the segment that was only late. */
  arrived(count: number, at: SimTime, stamp: number | undefined): void {
    const resentAt = this.retransmissions.findLast((each) => each.stamp === (stamp ?? each.stamp))?.at ?? 0;
    const from = this.bytes.arrived;
    this.bytes.arrived += count;
    for (const piece of this.between(from, resentAt > 0 ? this.bytes.sent : this.bytes.arrived)) {
      piece.stalledNs += Math.max(0, resentAt - Math.max(this.progressAt, piece.sentAt ?? at));
      if (piece.fromByte < this.bytes.arrived) [piece.arrivedAt, piece.isStalled] = [at, false];
    }
    [this.progressAt, this.retransmissions] = [at, []];
  }

  /** Returns the pieces of these bytes, as they stand now. */
  read(count: number): Piece[] {
    const { bytes, pieces } = this;
    bytes.read += count;
    const rest = pieces.findIndex((piece) => piece.toByte > bytes.read);
    const whole = pieces.splice(0, rest < 0 ? pieces.length : rest);
    return pieces[0] !== undefined && pieces[0].fromByte < bytes.read ? [...whole, { ...pieces[0] }] : whole;
  }

  private between(fromByte: number, toByte: number): Piece[] {
    const { pieces } = this;
    const first = pieces.findLastIndex((piece) => piece.toByte <= fromByte) + 1;
    return pieces.slice(first).filter((piece) => piece.fromByte < toByte);
  }
}
