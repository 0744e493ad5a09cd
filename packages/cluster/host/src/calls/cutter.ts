// Cuts what a client writes and reads on one connection into calls, as the bytes come.

import type { Errno } from '@netreel/kernel';
import { MILLISECOND, type SimTime } from '@netreel/sim';
import { type Call, type CallProtocol, NO_ANSWER, type Outcome, isTurn } from './call.js';
import { type Dialect, dialectOf } from './dialects.js';

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** A call before its end. */
export interface OpenCall extends Mutable<Pick<Call, 'protocol' | 'method' | 'path' | 'startedAt' | 'traceparent'>> {
  /** Its request's bytes in the stream. */
  readonly fromByte: number;
  toByte: number;
  /** Set if it has waited for its connection. */
  readonly establishedAt: SimTime | undefined;
  /** Where its answer has ended in the other stream. */
  answerToByte?: number;
  /** Of a turn: its latest read. */
  answeredAt?: SimTime;
}

export interface CallListener {
  began(call: OpenCall): void;
  /** `outcome` is undefined for what has turned out to be no call. */
  ended(call: OpenCall, outcome: Outcome | undefined, at: SimTime): void;
}

/** A program that writes so soon after the handshake has waited for it. A pool that connects in advance has not. */
const PROMPT_NS = MILLISECOND;
/** A last write after which its client closes so soon, such as the farewell of TLS, has wanted no answer. */
const FAREWELL_NS = 10 * MILLISECOND;
const UNREADABLE: Outcome = { result: 'unreadable', isError: true };
const TLS_HANDSHAKE = 0x16;
const ANSWERED: Outcome = { result: 'ok', isError: false };
const FAILURES: Partial<Record<Errno | 'eof', string>> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'reset',
  EPIPE: 'reset',
  ETIMEDOUT: NO_ANSWER.result,
  eof: 'closed',
};

export const failureOf = (how: Errno | 'eof' | 'closed'): Outcome =>
  how === 'closed' ? NO_ANSWER : { result: FAILURES[how] ?? 'unreachable', isError: true };

export class Cutter {
  /** The oldest first. Until the first write it has one for the connection itself. */
  readonly open: OpenCall[] = [];
  private establishedAt: SimTime | undefined;
  private protocol: CallProtocol = 'none';
  private dialect: Dialect | undefined;
  private latest: OpenCall | undefined;
  private writtenBytes = 0;
  private readBytes = 0;
  private hasAnswers = false;
  private isOver = false;

  constructor(
    private readonly connectedAt: SimTime,
    private readonly listener: CallListener,
  ) {
    this.begin(connectedAt);
  }

  established(at: SimTime): void {
    this.establishedAt = at;
    this.end(undefined, at);
  }

  wrote(bytes: Uint8Array, at: SimTime): void {
    if (this.isOver) return;
    if (this.protocol === 'none') this.dialect = dialectOf(bytes, () => this.open[0]?.method);
    const { dialect } = this;
    if (dialect === undefined) return this.wroteTurn(bytes, at);
    const { requests } = dialect;
    this.protocol = dialect.protocol;
    for (let place = 0; place < bytes.length;) {
      const [wasIdle, from] = [requests.isIdle, place];
      place = requests.feed(bytes, place);
      const isOfCall = !requests.isIdle || requests.hasEnded;
      if (wasIdle && isOfCall) this.begin(at);
      this.writtenBytes += place - from;
      if (isOfCall) Object.assign(this.latest!, dialect.request(), { toByte: this.writtenBytes });
    }
    if (requests.isOpaque) this.leaveProtocol(at, false);
  }

  read(bytes: Uint8Array, at: SimTime): void {
    const { dialect, readBytes } = this;
    this.readBytes += bytes.length;
    if (this.isOver) return;
    if (dialect === undefined) {
      if (this.open[0] !== undefined) this.open[0].answeredAt = at;
      return;
    }
    const { answers } = dialect;
    for (let place = 0; place < bytes.length && !answers.isOpaque;) {
      place = answers.feed(bytes, place);
      const outcome = answers.hasEnded ? dialect.outcome() : undefined;
      if (outcome === undefined || this.open[0] === undefined) continue;
      this.open[0].answerToByte = readBytes + place;
      this.end(outcome, at);
    }
    if (answers.isOpaque) this.leaveProtocol(at, answers.hasEnded);
  }

  ended(how: Errno | 'eof' | 'closed', at: SimTime): void {
    const last = how === 'eof' || how === 'closed' ? this.dialect?.outcomeAtEnd?.() : undefined;
    if (last !== undefined && !this.isOver) this.end(last, at);
    this.isOver = true;
    for (const call of [...this.open]) {
      if (call.answeredAt !== undefined) this.end(ANSWERED, call.answeredAt);
      else
        this.end(
          isTurn(call) && how === 'closed' && at - call.startedAt < FAREWELL_NS ? undefined : failureOf(how),
          at,
        );
    }
  }

  private wroteTurn(bytes: Uint8Array, at: SimTime): void {
    const { answeredAt } = this.open[0] ?? {};
    if (answeredAt !== undefined) this.end(ANSWERED, answeredAt);
    if (!isTurn({ protocol: this.protocol })) this.protocol = bytes[0] === TLS_HANDSHAKE ? 'tls' : 'other';
    if (this.open.length === 0) this.begin(at);
    this.latest!.toByte = this.writtenBytes += bytes.length;
  }

  /** After an upgrade or a subscription there are no more calls. A mistaken or broken protocol has turns. */
  private leaveProtocol(at: SimTime, isAgreed: boolean): void {
    const outcome = this.hasAnswers && !isAgreed ? UNREADABLE : undefined;
    this.isOver = isAgreed;
    this.dialect = undefined;
    while (this.open.length > 0) this.end(outcome, at);
  }

  private begin(at: SimTime): void {
    const { protocol, writtenBytes, establishedAt } = this;
    const hasWaited = writtenBytes === 0 && establishedAt !== undefined && at - establishedAt <= PROMPT_NS;
    this.latest = {
      protocol,
      method: protocol === 'none' ? 'connect' : isTurn({ protocol }) ? 'turn' : '',
      path: '',
      startedAt: hasWaited ? this.connectedAt : at,
      establishedAt: hasWaited ? establishedAt : undefined,
      fromByte: writtenBytes,
      toByte: writtenBytes,
    };
    this.open.push(this.latest);
    this.listener.began(this.latest);
  }

  private end(outcome: Outcome | undefined, at: SimTime): void {
    const call = this.open.shift();
    this.hasAnswers ||= outcome !== undefined;
    if (call !== undefined) this.listener.ended(call, outcome, at);
  }
}
