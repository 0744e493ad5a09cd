// `Http2Stream` as Node's library knows it: a byte stream that is one exchange of a connection.

import { WriteCalls } from '../bindings/write-calls.js';
import type { StreamRequest } from '../bindings/stream.js';
import type { AsyncContext } from '../process/async-context.js';
import { type HeaderList, readHeaders } from './header-list.js';
import type { SessionHandle } from './session-handle.js';
import type { Stream } from './stream.js';

/** Options of a stream when it begins. */
const EMPTY_PAYLOAD = 1;
const GET_TRAILERS = 2;

/** States of nghttp2. */
const OPEN = 2;
const CLOSED = 7;

/** RFC 7540, section 5.3.5. */
const USUAL_WEIGHT = 16;

const PUSH_DISABLED = -528;

export class StreamHandle extends WriteCalls {
  isDestroyed = false;
  /** Set by the library. */
  onread: ((buffer: unknown) => void) | undefined = undefined;
  readonly context: AsyncContext | undefined;
  private readonly asyncId: number;
  private isReading = false;
  /** Given to the library, but not yet back to the peer's window. */
  private owedBytes = 0;

  constructor(
    private readonly session: SessionHandle,
    private readonly stream: Stream,
    options: number,
  ) {
    super();
    stream.handle = this;
    stream.hasTrailers = (options & GET_TRAILERS) !== 0;
    const { node } = session.http2;
    this.asyncId = node.newAsyncId();
    this.context = node.contexts.capture('HTTP2STREAM');
  }

  static endsAtOnce(options: number): boolean {
    return (options & EMPTY_PAYLOAD) !== 0;
  }

  id(): number {
    return this.stream.id;
  }
  getAsyncId(): number {
    return this.asyncId;
  }

  // --- reading ---

  readStart(): number {
    this.isReading = true;
    this.consumeInbound(0);
    return 0;
  }

  readStop(): number {
    this.isReading = false;
    return 0;
  }

  receive(bytes: Uint8Array): void {
    if (this.isDestroyed) return;
    this.owedBytes += bytes.length;
    this.tell(bytes.length, this.session.http2.node.realm.arrayBuffer(bytes));
    if (this.isReading) this.consumeInbound(0);
  }

  /** The program has read all but `queuedBytes`. */
  consumeInbound(queuedBytes: number): void {
    if (this.owedBytes <= queuedBytes) return;
    this.session.connection.consumed(this.stream, this.owedBytes - queuedBytes);
    this.owedBytes = queuedBytes;
    this.session.schedule();
  }

  receiveEnd(): void {
    if (!this.isDestroyed) this.tell(this.session.http2.node.realm.uv['UV_EOF']!, undefined);
  }

  private tell(sizeOrError: number, buffer: unknown): void {
    const { loop, streams } = this.session.http2.node;
    loop.callback(() => {
      streams.read(sizeOrError);
      this.onread?.(buffer);
    }, this.context);
  }

  // --- writing ---

  protected write(request: StreamRequest, pieces: readonly Uint8Array[]): number {
    const { streams, realm, loop, contexts } = this.session.http2.node;
    const sizeBytes = pieces.reduce((sum, { length }) => sum + length, 0);
    streams.wrote(sizeBytes, true);
    if (this.isDestroyed || this.stream.finished) return realm.uv['UV_EOF']!;
    const context = contexts.capture('WRITEWRAP');
    const done = (): void => {
      loop.callback(() => request.oncomplete(0, this, undefined), context);
    };
    pieces.forEach((bytes, place) => {
      this.session.connection.write(this.stream, bytes, place === pieces.length - 1 ? done : undefined);
    });
    if (pieces.length === 0) this.session.connection.write(this.stream, new Uint8Array(), done);
    this.session.schedule();
    return 0;
  }

  /** Done at once: there is no answer to wait for. */
  shutdown(): number {
    if (this.isDestroyed) return this.session.http2.node.realm.uv['UV_EPIPE']!;
    this.stream.finished = true;
    this.session.schedule();
    return 1;
  }

  // --- headers ---

  respond(list: HeaderList, options: number): number {
    this.stream.hasTrailers = (options & GET_TRAILERS) !== 0;
    return this.send(list, StreamHandle.endsAtOnce(options) || this.stream.finished, true);
  }

  info(list: HeaderList): number {
    return this.send(list, false, false);
  }

  trailers(list: HeaderList): number {
    this.session.connection.trailers(this.stream, readHeaders(list));
    this.session.schedule();
    return 0;
  }

  private send(list: HeaderList, ends: boolean, isFinal: boolean): number {
    this.session.connection.headers(this.stream, readHeaders(list), ends, isFinal);
    this.session.schedule();
    return 0;
  }

  pushPromise(list: HeaderList, options: number): StreamHandle | number {
    const stream = this.session.connection.push(this.stream, readHeaders(list));
    if (stream === undefined) return PUSH_DISABLED;
    if (StreamHandle.endsAtOnce(options)) stream.finished = true;
    this.session.schedule();
    return new StreamHandle(this.session, stream, options);
  }

  // --- its end ---

  rstStream(code: number): void {
    this.session.flushResets();
    this.session.connection.reset(this.stream, code);
    this.session.schedule();
  }

  /** The library has done with it. */
  destroy(): void {
    if (this.isDestroyed) return;
    this.isDestroyed = true;
    const { loop } = this.session.http2.node;
    // What waits to be written never will be; whoever waits for it is told.
    for (const written of this.session.connection.withdraw(this.stream)) loop.soon(written);
  }

  refreshState(): void {
    const { closed, localEnded, remoteEnded, received } = this.stream;
    this.session.http2.fields.buffers.streamState.set([
      closed ? CLOSED : OPEN,
      USUAL_WEIGHT,
      0,
      Number(localEnded),
      Number(remoteEnded),
      received.openBytes,
    ]);
  }
}
