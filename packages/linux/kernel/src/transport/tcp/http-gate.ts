// Faults of HTTP/1.x at a server's socket. The gate stands between the receive buffer and the program, so it works with
// any program, and TCP is untouched. It follows every accepted connection from its start, since a fault may come later.

import {
  HTTP_LINE_BYTES_MAX,
  HttpAnswerFramer,
  HttpRequestFramer,
  type RequestLine,
  latin1Of,
  readRequestLine,
} from '@netreel/wire';
import type { Connection } from './connection.js';

/** A number is a status that the gate answers with, in the program's place. */
export type HttpFailure = 'slow' | 'lose-answer' | number;

export interface HttpStrike {
  readonly failure: HttpFailure;
  readonly delayNs: number;
}

/** The rules for one server's port. */
export interface HttpFaults {
  /** It is asked once for each request. */
  strike(request: RequestLine, connection: Connection): HttpStrike | undefined;
  /** Data has arrived on a connection that is not of HTTP/1.x. */
  unreadable(protocol: 'TLS' | 'HTTP/2' | undefined): void;
}

/** The server's socket. */
export interface GatedSocket {
  readonly onReadable: (() => void) | undefined;
  /** Takes bytes out of the receive buffer, which the program never sees. */
  discard(bytes: Uint8Array): void;
  /** Sends bytes that the program has not written. */
  inject(bytes: Uint8Array): void;
  /** Resets the connection once the earlier answers have left. */
  cut(): void;
  shutdown(): unknown;
}

/** The gate has closed the connection, and takes whatever else comes. */
const CLOSING = { failure: 'closing' } as const;
const TLS_HANDSHAKE = 0x16;
const PEEK_BYTES = HTTP_LINE_BYTES_MAX;
/** Only so much of a request line is kept from the program while the rest is awaited. */
const PARTIAL_LINE = /^[A-Z]{3,} (\/|http)\S*( [HTP/.01]*\r?)?$/;

export class HttpGate {
  private readonly requests = new HttpRequestFramer();
  private readonly answers = new HttpAnswerFramer(() => this.unanswered[0]);
  /** The methods of the requests that the program has yet to answer. */
  private readonly unanswered: string[] = [];
  /** The unread bytes that the gate has let through. */
  private passedBytes = 0;
  /** Of the request that follows those bytes. */
  private strike: HttpStrike | typeof CLOSING | undefined = undefined;
  private isDue = false;
  /** The program has answered on this connection, and left it open. */
  private isKeptAlive = false;
  private hasContinued = false;
  private losesAnswer = false;
  private protocol: 'TLS' | 'HTTP/2' | undefined = undefined;

  constructor(
    private readonly connection: Connection,
    private readonly socket: GatedSocket,
  ) {}

  private get isOpaque(): boolean {
    return this.requests.isOpaque || this.answers.isOpaque;
  }

  /** The unread bytes that the program may see. */
  visibleBytes(): number {
    const { receiveRing, side, localPort } = this.connection;
    if (this.passedBytes === receiveRing.length) return this.passedBytes;
    if (this.strike !== undefined) return this.holdBack();
    const faults = side.core.socketFaults?.httpFaultsOf(side.netns, localPort);
    if (faults === undefined && !this.losesAnswer) return receiveRing.length;
    while (this.passedBytes < receiveRing.length && !this.isOpaque) {
      const bytes = this.peek();
      for (let at = 0; at < bytes.length;) {
        if (this.requests.isIdle && !this.admits(bytes, at, faults)) return this.holdBack();
        const end = this.follow(bytes, at);
        this.passedBytes += end - at;
        at = end;
      }
    }
    if (this.requests.count === 0 && this.isOpaque) faults?.unreadable(this.protocol);
    return receiveRing.length;
  }

  /** The program has read these bytes. */
  read(bytes: Uint8Array, count: number): void {
    const from = Math.min(this.passedBytes, count);
    this.passedBytes -= from;
    if (this.isOpaque) return;
    const fresh = bytes.subarray(from, count);
    for (let at = 0; at < fresh.length;) at = this.follow(fresh, at);
    if (this.strike !== undefined) this.holdBack();
  }

  /** Whether the program writes the answer that is to be lost. The connection is then reset. */
  swallows(bytes: Uint8Array): boolean {
    if (!this.losesAnswer || /^HTTP\/1\.. 100/.test(latin1Of(bytes.subarray(0, 12)))) return false;
    this.socket.cut();
    return true;
  }

  /** The program has written these bytes. */
  wrote(bytes: Uint8Array, count: number): void {
    if (this.isOpaque) return;
    const written = bytes.subarray(0, count);
    for (let at = 0; at < count;) {
      at = this.answers.feed(written, at);
      if (!this.answers.hasEnded) continue;
      this.unanswered.shift();
      this.isKeptAlive = true;
    }
    if (this.strike !== undefined) this.holdBack();
  }

  private follow(bytes: Uint8Array, at: number): number {
    const { requests } = this;
    const { count } = requests;
    if (count === 0 && requests.isIdle) this.protocol = protocolOf(bytes, at);
    const end = requests.feed(bytes, at);
    if (requests.count > count) this.unanswered.push(requests.request!.method);
    return end;
  }

  /** Whether the request that begins here may pass now. */
  private admits(bytes: Uint8Array, at: number, faults: HttpFaults | undefined): boolean {
    if (this.losesAnswer) return false;
    let start = at;
    while (bytes[start] === 0x0d || bytes[start] === 0x0a) start++;
    const end = bytes.indexOf(0x0a, start);
    if (end < 0) {
      // The next call peeks from here on.
      if (at > 0 && bytes.length === PEEK_BYTES) this.later(0, () => this.socket.onReadable?.());
      const mayGrow = !this.connection.finReceived && bytes.length - at < PEEK_BYTES;
      return start === bytes.length || !(mayGrow && (at > 0 || PARTIAL_LINE.test(latin1Of(bytes, start))));
    }
    const request = readRequestLine(latin1Of(bytes, start, end).trimEnd());
    this.strike = request && faults?.strike(request, this.connection);
    return this.strike === undefined;
  }

  /** Answers keep their order, so a strike waits until the program has answered all earlier requests. */
  private holdBack(): number {
    const { strike, passedBytes } = this;
    if (strike === undefined || this.isDue || passedBytes > 0) return passedBytes;
    if (strike.failure !== 'slow' && this.unanswered.length > 0 && !this.answers.isOpaque) return 0;
    this.isDue = true;
    this.later(strike.failure === 'slow' ? strike.delayNs : 0, () => {
      this.isDue = false;
      if (strike.failure === 'slow' || strike.failure === 'lose-answer') this.release(strike.failure === 'lose-answer');
      else this.consume(strike.failure);
      this.socket.onReadable?.();
    });
    return 0;
  }

  private release(losesAnswer: boolean): void {
    this.strike = undefined;
    this.losesAnswer = losesAnswer;
    if (this.connection.receiveRing.length > 0) this.passedBytes = this.follow(this.peek(), 0);
  }

  /** Takes what has arrived of the request, and answers once it is whole. */
  private consume(failure: 'closing' | number): void {
    const { requests, socket, connection } = this;
    while (connection.receiveRing.length > 0) {
      const bytes = this.peek();
      socket.discard(failure === 'closing' ? bytes : bytes.subarray(0, requests.feed(bytes)));
      if (failure === 'closing') continue;
      if (requests.hasEnded || requests.isOpaque) return this.answer(failure);
      if (!requests.isInBody || !requests.fields.expectsContinue || this.hasContinued) continue;
      this.hasContinued = true;
      socket.inject(headOf('100 Continue'));
    }
  }

  private answer(status: number): void {
    // A server that takes one connection at a time would wait on this one, and serve nobody else.
    const isAwaited = !this.isKeptAlive && this.connection.receiveRing.length === 0;
    const isLast = this.requests.fields.isLast === true || this.requests.isOpaque || isAwaited;
    this.socket.inject(headOf(`${status} Fault`, 'Content-Length: 0', ...(isLast ? ['Connection: close'] : [])));
    if (isLast) this.socket.shutdown();
    this.strike = isLast ? CLOSING : undefined;
    this.hasContinued = false;
  }

  private peek(): Uint8Array {
    const ring = this.connection.receiveRing;
    const bytes = new Uint8Array(Math.min(ring.length - this.passedBytes, PEEK_BYTES));
    ring.copy(this.passedBytes, bytes.length, bytes, 0);
    return bytes;
  }

  private later(delayNs: number, fire: () => void): void {
    const { port } = this.connection.side.core;
    port.schedule(port.now() + delayNs, { fire }, undefined);
  }
}

function protocolOf(bytes: Uint8Array, at: number): 'TLS' | 'HTTP/2' | undefined {
  if (bytes[at] === TLS_HANDSHAKE) return 'TLS';
  return bytes[at + 4] === 0x2a && latin1Of(bytes.subarray(at, at + 4)) === 'PRI ' ? 'HTTP/2' : undefined;
}

const headOf = (status: string, ...fields: string[]): Uint8Array =>
  Uint8Array.from([`HTTP/1.1 ${status}`, ...fields, '', ''].join('\r\n'), (letter) => letter.charCodeAt(0));
