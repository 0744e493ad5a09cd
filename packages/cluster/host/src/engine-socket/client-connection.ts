// One connection to the engine's socket: requests off it, answers onto it, one after the other.

import {
  type AnswerHead,
  type ApiAnswer,
  type ApiRequest,
  type CallListener,
  type EngineDoor,
  HijackReader,
  type OpenedCall,
  type OutputChunk,
  PING_HEADERS,
  type Target,
  answerBody,
  bodyLimit,
  bytesOf,
  documentOf,
  encodeFrame,
  engineHeaders,
  fromBase64,
  isArchive,
  isBare,
  isHijack,
  readTarget,
  textOf,
} from '@netreel/docker-api';
import type { UnixSocket } from '@netreel/kernel';
import type { EngineProfile } from '@netreel/sim';
import { type HttpFlaw, type HttpRequest, RequestReader } from './request-reader.js';

/** What the server knows beside its engine. */
export interface ServerContext {
  profile(): EngineProfile;
  /** Now, as the field `Date` has it. */
  date(): string;
}

const METHODS: readonly string[] = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE'];
/** What Go's server holds back to learn how long an answer is; longer ones are sent in chunks. */
const COUNTED_BYTES_MAX = 2048;
/** A client that does not read what it asked for is hung up on once this much waits for it. */
const UNREAD_BYTES_MAX = 64 * 1024 * 1024;
const REASONS: ReadonlyMap<number, string> = new Map([
  [101, 'UPGRADED'],
  [200, 'OK'],
  [201, 'Created'],
  [204, 'No Content'],
  [301, 'Moved Permanently'],
  [304, 'Not Modified'],
  [400, 'Bad Request'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Method Not Allowed'],
  [406, 'Not Acceptable'],
  [409, 'Conflict'],
  [413, 'Request Entity Too Large'],
  [431, 'Request Header Fields Too Large'],
  [500, 'Internal Server Error'],
  [501, 'Not Implemented'],
  [503, 'Service Unavailable'],
  [505, 'HTTP Version Not Supported'],
]);

type Fields = { readonly [name: string]: string | number };

interface Hijack {
  readonly request: HttpRequest;
  readonly target: Target;
  readonly reader: HijackReader;
}

export class ClientConnection {
  private readonly reader = new RequestReader(
    (method, target) => bodyLimit(method, target.replace(/[?#].*$/, '')),
    () => this.write('HTTP/1.1 100 Continue\r\n\r\n'),
    (method, url) => {
      const target = readTarget(url, this.context.profile());
      return 'path' in target && isHijack(method, target.path);
    },
  );
  private readonly unsent: Uint8Array[] = [];
  private unsentBytes = 0;
  private call: OpenedCall | undefined = undefined;
  /** Set while what the client sends belongs to one call, and is no request. */
  private hijack: Hijack | undefined = undefined;
  private inputEnded = false;
  private closing = false;

  constructor(
    private readonly socket: UnixSocket,
    private readonly door: EngineDoor,
    private readonly context: ServerContext,
  ) {
    socket.onReadable = () => this.read();
    socket.onWritable = () => this.flush();
  }

  private read(): void {
    for (;;) {
      const piece = this.socket.receive();
      if (piece === undefined) break;
      if (piece.length === 0) {
        this.ended();
        return;
      }
      if (this.hijack !== undefined && this.call !== undefined) this.give(this.hijack.reader.inputOf(piece));
      else this.reader.add(piece);
    }
    this.next();
  }

  /** The client sends nothing more; it may still read. */
  private ended(): void {
    if (this.isGone()) {
      this.call?.abandon();
      this.close();
      return;
    }
    if (!this.inputEnded && this.hijack !== undefined) this.call?.inputEnded();
    this.inputEnded = true;
    this.next();
  }

  private isGone(): boolean {
    return typeof this.socket.send(NOTHING) === 'string';
  }

  private next(): void {
    while (this.call === undefined && !this.closing) {
      if (this.hijack !== undefined) {
        this.openStream(this.hijack);
        return;
      }
      const request = this.reader.next();
      if (request === undefined) {
        if (this.inputEnded) this.finish();
        return;
      }
      if ('status' in request) this.refuse(request);
      else this.take(request);
    }
  }

  private take(request: HttpRequest): void {
    const target = readTarget(request.target, this.context.profile());
    const answer = new Answer(this, request, 'path' in target ? target.path : '');
    if ('status' in target) {
      if (target.status === 301) answer.send(301, { Location: target.location }, undefined);
      else if ('message' in target) answer.answered({ status: 400, body: { message: target.message } });
      else this.refuse({ status: 400 });
      return;
    }
    const { path } = target;
    if (!METHODS.includes(request.method)) {
      answer.answered({ status: 404, body: { message: 'page not found' } });
      return;
    }
    if (isHijack(request.method, path)) {
      this.hijack = { request, target, reader: new HijackReader(path, (name) => request.field(name)) };
      return;
    }
    const archive = isArchive(request.method, path);
    const read = archive
      ? { body: null, ...(request.body.length > 0 && { content: request.body.toBase64() }) }
      : documentOf(textOf(request.body), request.field('content-type') ?? '', request.method, path);
    if ('status' in read) answer.answered({ status: read.status, body: { message: read.message } });
    else this.call = this.door.call(requestOf(request, target, read), answer);
  }

  /** Calls the engine, once the request's document has come. */
  private openStream({ request, target, reader }: Hijack): void {
    const opening = reader.open(this.reader.rest(), this.inputEnded);
    if (opening === undefined) return;
    const answer = new Answer(this, request, target.path);
    if ('status' in opening) {
      answer.answered({ status: opening.status, body: { message: opening.message } });
      return;
    }
    this.call = this.door.call(requestOf(request, target, { body: opening.body }), answer);
    this.give(opening.input);
    if (this.inputEnded) this.call?.inputEnded();
  }

  private give(input: Uint8Array): void {
    if (input.length > 0) this.call?.given(textOf(input));
  }

  /** In plain words, and for good. */
  private refuse({ status, more = '' }: HttpFlaw): void {
    const text = `${status} ${REASONS.get(status)!}`;
    this.write(`HTTP/1.1 ${text}\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n`);
    this.write(text + more);
    this.finish();
  }

  /** Status line and fields, in the order in which Go writes them. */
  head(status: number, fields: Fields, last: Fields): void {
    const sorted = Object.entries(fields).sort(([one], [other]) => (one < other ? -1 : 1));
    const lines = [...sorted, ['Date', this.context.date()], ...Object.entries(last)]
      .filter(([, value]) => value !== '')
      .map(([name, value]) => `${name}: ${value}\r\n`);
    this.write(`HTTP/1.1 ${status} ${REASONS.get(status) ?? 'Error'}\r\n${lines.join('')}\r\n`);
  }

  write(content: string | Uint8Array): void {
    const bytes = typeof content === 'string' ? bytesOf(content) : content;
    if (bytes.length === 0) return;
    this.unsent.push(bytes);
    this.unsentBytes += bytes.length;
    this.flush();
    if (this.unsentBytes > UNREAD_BYTES_MAX) this.close();
  }

  private flush(): void {
    while (this.unsent.length > 0) {
      const first = this.unsent[0]!;
      const count = this.socket.send(first);
      if (typeof count === 'string') {
        this.close();
        return;
      }
      this.unsentBytes -= count;
      if (count < first.length) {
        this.unsent[0] = first.subarray(count);
        return;
      }
      this.unsent.shift();
    }
    if (this.closing) this.close();
    else if (this.isGone()) this.ended();
  }

  /** Whether a client would still hear a stream: nobody can tell whether one that has ended its side listens. */
  get hears(): boolean {
    return !this.inputEnded || this.hijack !== undefined;
  }

  get headers(): Fields {
    return engineHeaders(this.context.profile());
  }

  /** The answer is whole. */
  over(stays: boolean): void {
    this.call = undefined;
    this.hijack = undefined;
    if (stays) this.next();
    else this.finish();
  }

  /** Closes when all has gone out. */
  finish(): void {
    this.closing = true;
    this.flush();
  }

  close(): void {
    const { call } = this;
    this.call = undefined;
    this.closing = true;
    this.unsent.length = 0;
    this.socket.onReadable = this.socket.onWritable = undefined;
    call?.abandon();
    this.socket.close();
  }
}

const NOTHING = new Uint8Array(0);

function requestOf(
  { method }: HttpRequest,
  { path, query, repeated, version }: Target,
  body: Pick<ApiRequest, 'body' | 'content'>,
): ApiRequest {
  return {
    method: method as ApiRequest['method'],
    path,
    query,
    ...body,
    ...(version === '' ? {} : { version }),
    ...(Object.keys(repeated).length === 0 ? {} : { repeated }),
  };
}

/** The answer to one request. */
class Answer implements CallListener {
  private mode: 'none' | 'chunks' | 'bare' = 'none';
  private framed = false;

  constructor(
    private readonly client: ClientConnection,
    private readonly request: HttpRequest,
    private readonly path: string,
  ) {}

  begun({ status, framing, type }: AnswerHead): void {
    const { client, request } = this;
    this.framed = framing === 'frames';
    const fields = { ...client.headers, 'Content-Type': type };
    if (isHijack(request.method, this.path)) {
      this.mode = 'bare';
      const upgrade = request.field('upgrade') !== undefined;
      client.head(upgrade ? 101 : status, upgrade ? { ...fields, Connection: 'Upgrade', Upgrade: 'tcp' } : fields, {});
      return;
    }
    this.mode = request.version === '1.1' ? 'chunks' : 'bare';
    client.head(status, fields, this.mode === 'chunks' ? { 'Transfer-Encoding': 'chunked' } : { Connection: 'close' });
    if (!client.hears) client.close();
  }

  piece(chunk: OutputChunk): void {
    this.put(this.framed ? encodeFrame(chunk) : bytesOf(chunk.text));
  }

  answered(answer: ApiAnswer): void {
    const { client, path, request } = this;
    if (this.mode !== 'none') {
      if (answer.body !== null) this.put(bytesOf(`${JSON.stringify(answer.body)}\n`));
      if (this.mode === 'chunks') client.write('0\r\n\r\n');
      client.over(this.mode === 'chunks' && this.stays);
      return;
    }
    const body = answerBody(answer, request.method, path);
    const bytes = body === undefined ? undefined : 'base64' in body ? fromBase64(body.base64) : bytesOf(body.text);
    this.send(
      answer.status,
      {
        ...(path === '/_ping' ? PING_HEADERS : {}),
        ...answer.headers,
        ...(body === undefined ? {} : { 'Content-Type': body.type }),
      },
      bytes,
    );
  }

  lost(): void {
    this.client.close();
  }

  /** A whole answer. */
  send(status: number, fields: Fields, bytes: Uint8Array | undefined): void {
    const { client, request } = this;
    const chunked = bytes !== undefined && bytes.length > COUNTED_BYTES_MAX && request.version === '1.1';
    const length: Fields = chunked
      ? { 'Transfer-Encoding': 'chunked' }
      : bytes === undefined && isBare(status)
        ? {}
        : { 'Content-Length': bytes?.length ?? 0 };
    const last = this.stays ? length : { ...length, Connection: 'close' };
    client.head(status, { ...client.headers, ...fields }, last);
    if (bytes !== undefined && request.method !== 'HEAD') {
      this.mode = chunked ? 'chunks' : 'bare';
      this.put(bytes);
      if (chunked) client.write('0\r\n\r\n');
    }
    client.over(this.stays);
  }

  private get stays(): boolean {
    // The end of such a request's body was not awaited, and must not be read as the next request.
    if (isHijack(this.request.method, this.path) && this.request.field('transfer-encoding') !== undefined) return false;
    const wish = this.request.field('connection') ?? '';
    return this.request.version === '1.1' ? !/\bclose\b/i.test(wish) : /\bkeep-alive\b/i.test(wish);
  }

  private put(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (this.mode === 'chunks') this.client.write(`${bytes.length.toString(16)}\r\n`);
    this.client.write(bytes);
    if (this.mode === 'chunks') this.client.write('\r\n');
  }
}
