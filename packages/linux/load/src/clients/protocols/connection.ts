// What the built-in clients share. In their texts, a character is a byte.

import type { TcpSocket } from '@netreel/kernel';
import { type Sys, bytesOf, textOf } from '@netreel/process';
import { receiveSome } from '@netreel/programs';
import type { Operation, SimTime } from '@netreel/sim';
import { sendUntil } from '../../deadline.js';
import { inWords } from '../../reasons.js';
import { ANSWER_LENGTH_MAX, TOO_LONG, shortened } from '../answer.js';
import type { Listener } from '../subscriptions/plan.js';

export interface Order {
  /** `add`, `read`, `leader`, `enqueue`, `dequeue`, `publish`, `subscribe` or `trim`. */
  readonly type: string;
  /** Of the set, queue, stream or node that holds the values. */
  readonly name: string;
  readonly value: string;
  /** Spaces that are stored with the value. */
  readonly padding: string;
  /** Of a trim, or the one after which a subscription begins. */
  readonly position: string;
  readonly listener: Listener | undefined;
  /** Maintenance has its own command. */
  readonly command?: string | undefined;
  readonly user: string;
  readonly password: string;
  readonly path: string;
  /** The number of members that should hold the values. */
  readonly copies: number;
  /** The parameters of the URL. */
  readonly options: Readonly<Record<string, string>>;
  readonly timeoutNs: number;
  /** Whether it is an operation before or after the clients' work. */
  readonly isAudit: boolean;
  /** A read must come from the member's own replica. */
  readonly isLocal: boolean;
}

/** Ends an operation that has not succeeded. */
export class Refusal extends Error {
  constructor(reason: string) {
    super(shortened(reason));
  }
}

export const NOT_LEADER = 'Not the leader';

export class Connection {
  /** False while a failure would leave the server's data as it is. */
  mayHaveEffect = true;
  /** A message that has arrived, and whose acknowledgement may or may not remove it. */
  received: string | undefined = undefined;
  private unread = '';
  private listener: Listener | undefined;

  constructor(
    private readonly sys: Sys,
    private readonly socket: TcpSocket,
    private readonly limit: SimTime,
  ) {}

  private get until(): SimTime {
    return this.listener?.until ?? this.limit;
  }

  /** The server has taken a subscription, so the connection lasts as long as its reader wants. */
  listen(listener: Listener): void {
    this.listener = listener;
    listener.accept();
  }

  *send(text: string): Operation<void> {
    const failure = yield* sendUntil(this.sys, this.socket, bytesIn(text), this.until);
    if (failure !== undefined) throw new Refusal(inWords(failure));
  }

  *take(length: number): Operation<string> {
    while (this.unread.length < length) yield* this.receive();
    const taken = this.unread.slice(0, length);
    this.unread = this.unread.slice(length);
    return taken;
  }

  *line(): Operation<string> {
    while (!this.unread.includes('\n')) yield* this.receive();
    return (yield* this.take(this.unread.indexOf('\n') + 1)).trimEnd();
  }

  private *receive(): Operation<void> {
    if (this.unread.length > ANSWER_LENGTH_MAX) throw new Refusal(TOO_LONG.reason);
    const piece = yield* receiveSome(this.sys, this.socket, this.until);
    if (typeof piece === 'string') throw new Refusal(inWords(piece));
    if (piece.length === 0) throw new Refusal(inWords('cut'));
    this.unread += characters(piece);
  }
}

export const bytesIn = (text: string): Uint8Array => Uint8Array.from(text, (each) => each.charCodeAt(0));

export const characters = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

export const utf8 = (text: string): string => characters(bytesOf(text));
export const fromUtf8 = (text: string): string => textOf(bytesIn(text));

/** A big-endian integer of `size` bytes. */
export function integer(value: number, size: number): string {
  if (size === 0) return '';
  return integer(Math.floor(value / 256), size - 1) + String.fromCharCode(value & 0xff);
}

export const integerAt = (text: string, at: number, size: number): number =>
  [...text.slice(at, at + size)].reduce((sum, each) => sum * 256 + each.charCodeAt(0), 0);

/** A text behind its length, which takes `size` bytes. */
export const sized = (text: string, size: number): string => integer(text.length, size) + text;
