// One HTTP/1.1 request and its answer, on a new or a kept connection.

import type { StreamSocket } from '@netreel/kernel';
import { type Sys, byteCount, bytesOf } from '@netreel/process';
import { AnswerReader, type HttpAddress, type HttpHead, type ReadFailure, originOf } from '@netreel/programs';
import { type Operation, SECOND, type SimTime } from '@netreel/sim';
import type { NoAnswer } from '../clients/answer.js';
import { type Deadline, sendUntil } from '../deadline.js';
import { Dialer, discard } from '../dialer.js';
import { inWords } from '../reasons.js';
import { BodyDecoder } from './body-decoder.js';
import { ConnectionPool } from './pool.js';
import { startTls } from './tls-socket.js';

export interface ConnectionPlan {
  /** `[NAME[:PORT]=]HOST[:PORT]`: where connections go, in place of a URL's own host. */
  readonly via?: readonly string[];
  readonly keepsAlive?: boolean;
}

export interface HttpRequest {
  readonly method: string;
  readonly address: HttpAddress;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
  /** Whether it may be sent again if a kept connection ends without an answer. */
  readonly isIdempotent: boolean;
  /** The answer's text is collected until it is longer than this; with 0 not at all. */
  readonly textLengthMax: number;
}

export interface HttpAnswer {
  readonly head: HttpHead;
  readonly text: string;
  /** Why the body could not be decoded. */
  readonly textProblem: string | undefined;
}

/** An answer whose body has yet to come. Its receiver closes the socket. */
export interface OpenAnswer {
  readonly head: HttpHead;
  readonly reader: AnswerReader;
  readonly socket: StreamSocket;
}

interface Broken {
  readonly failure: ReadFailure;
  readonly isBeforeAnswer: boolean;
}

const CLOSED: readonly ReadFailure[] = ['empty', 'ECONNRESET', 'EPIPE'];
/** Chrome's TCP keep-alive, by which a client that only listens learns that its server is gone. */
const KEEPALIVE_TIMES = { idleNs: 45 * SECOND, intervalNs: 45 * SECOND };

export class HttpTransport {
  readonly dialer: Dialer;
  private readonly pool: ConnectionPool | undefined;

  /** `owner` outlives all requests. */
  constructor(
    private readonly owner: Sys,
    { via, keepsAlive }: ConnectionPlan,
  ) {
    this.dialer = new Dialer(via);
    this.pool = keepsAlive === true ? new ConnectionPool(owner) : undefined;
  }

  *send(sys: Sys, request: HttpRequest, deadline: Deadline): Operation<HttpAnswer | NoAnswer> {
    const kept = this.pool?.take(sys, originOf(request.address));
    if (kept !== undefined) {
      const result = yield* this.exchange(sys, kept, request, deadline);
      const wasStale = 'failure' in result && result.isBeforeAnswer && CLOSED.includes(result.failure);
      if (!wasStale || !request.isIdempotent) return replyOf(result);
    }
    const socket = yield* this.connect(sys, request.address, deadline.at);
    if (typeof socket === 'string') return { reason: socket, wasSent: kept !== undefined };
    return replyOf(yield* this.exchange(sys, socket, request, deadline));
  }

  /** Sends a request on a connection of its own. A string says why no answer began. */
  *open(
    sys: Sys,
    request: HttpRequest,
    until: () => SimTime,
    receiveBufferBytes?: number,
  ): Operation<OpenAnswer | string> {
    const socket = yield* this.connect(sys, request.address, until(), true, receiveBufferBytes);
    if (typeof socket === 'string') return socket;
    const reader = new AnswerReader(sys, socket, until);
    const head =
      (yield* sendUntil(sys, socket, bytesOf(messageOf(request, true)), until())) ?? (yield* reader.head(false, true));
    if (typeof head !== 'string') return { head, reader, socket };
    discard(sys, socket);
    return inWords(head);
  }

  private *connect(
    sys: Sys,
    address: HttpAddress,
    until: SimTime,
    isHeld = false,
    receiveBufferBytes?: number,
  ): Operation<StreamSocket | string> {
    const socket = yield* this.dialer.connect(sys, address, until, receiveBufferBytes);
    if (typeof socket === 'string') return socket;
    if (isHeld) {
      socket.keepaliveTimes = KEEPALIVE_TIMES;
      socket.keepalive = true;
    }
    if (address.scheme !== 'https') return socket;
    return yield* startTls(sys, this.owner, socket, address.host, until);
  }

  private *exchange(
    sys: Sys,
    socket: StreamSocket,
    request: HttpRequest,
    deadline: Deadline,
  ): Operation<HttpAnswer | Broken> {
    const { pool } = this;
    const reader = new AnswerReader(sys, socket, () => deadline.at);
    const answer =
      (yield* deadline.send(sys, socket, bytesOf(messageOf(request, pool !== undefined))))
      ?? (yield* readAnswer(reader, request));
    const isClean = typeof answer !== 'string' && isPersistent(answer.head) && reader.unread.length === 0;
    if (pool !== undefined && isClean) pool.put(sys, originOf(request.address), socket);
    else discard(sys, socket);
    if (typeof answer !== 'string') return answer;
    return { failure: answer, isBeforeAnswer: reader.headBytes + reader.unread.length === 0 };
  }
}

const replyOf = (result: HttpAnswer | Broken): HttpAnswer | NoAnswer =>
  'failure' in result ? { reason: inWords(result.failure), wasSent: true } : result;

function messageOf({ method, address, headers, body }: HttpRequest, keepsAlive: boolean): string {
  const given = Object.entries(headers);
  const givenNames = given.map(([name]) => name.toLowerCase());
  const usual = (name: string, value: string): string =>
    givenNames.some((each) => each === name.toLowerCase()) ? '' : `${name}: ${value}\r\n`;
  let head = `${method} ${address.path} HTTP/1.1\r\n`;
  head += usual('Host', address.named) + usual('User-Agent', 'load') + usual('Accept', '*/*');
  head += usual('Connection', keepsAlive ? 'keep-alive' : 'close');
  if (address.user !== undefined) head += usual('Authorization', `Basic ${bytesOf(address.user).toBase64()}`);
  if (body !== undefined) head += usual('Content-Type', contentTypeOf(body));
  if (body !== undefined || (method !== 'GET' && method !== 'HEAD')) {
    head += usual('Content-Length', String(byteCount(body ?? '')));
  }
  for (const [name, value] of given) head += `${name}: ${value}\r\n`;
  return `${head}\r\n${body ?? ''}`;
}

export function contentTypeOf(body: string): string {
  if (/^\s*[[{]/.test(body)) return 'application/json';
  return /^[\w.-]+=/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain';
}

function* readAnswer(
  reader: AnswerReader,
  { method, textLengthMax }: HttpRequest,
): Operation<HttpAnswer | ReadFailure> {
  const head = yield* reader.head(method === 'HEAD');
  if (typeof head === 'string') return head;
  const body = new BodyDecoder(head.field('content-encoding') ?? '', textLengthMax);
  for (;;) {
    const piece = yield* reader.piece();
    if (typeof piece === 'string') return piece;
    if (piece.length === 0) return { head, textProblem: body.end(), text: body.text };
    body.push(piece);
  }
}

/** RFC 9112 section 9.3. */
function isPersistent({ version, field }: HttpHead): boolean {
  const options = field('connection') ?? '';
  return version === '1.0' ? /\bkeep-alive\b/i.test(options) : !/\bclose\b/i.test(options);
}
