// `Http2Session` as Node's library knows it: a connection above a byte stream of the program.

import type { Foreign } from '../internals/foreign.js';
import type { AsyncContext } from '../process/async-context.js';
import type { StreamBase } from '../secure/native-stream.js';
import type { Http2 } from './binding.js';
import { Connection } from './connection.js';
import { type HeaderList, readHeaders } from './header-list.js';
import { newsOf } from './session-news.js';
import { StreamHandle } from './stream-handle.js';

const SERVER = 0;
const STREAM_ID_NOT_AVAILABLE = -509;
const PING_BYTES = 8;

/** A question that the peer has to acknowledge. */
export interface Asked {
  readonly callback: (isAnswered: boolean, durationMs: number, payload?: unknown) => void;
  readonly atMs: number;
  readonly context: AsyncContext | undefined;
}

export class SessionHandle {
  readonly connection: Connection;
  /** Bits by which the library says what it listens to. */
  readonly fields: Foreign;
  /** Set by the library. */
  ondone: (() => void) | undefined = undefined;
  ongracefulclosecomplete: (() => void) | undefined = undefined;
  chunksSentSinceLastWrite = 0;
  isDestroyed = false;
  readonly pings: Asked[] = [];
  readonly settingsSent: Asked[] = [];
  /** Settings of the peer that HTTP/2 does not know, and the program does. */
  readonly others: Map<number, number>;
  readonly context: AsyncContext | undefined;
  private readonly asyncId: number;
  /** The part of {@link fields} into which the library writes `maxSessionInvalidFrames`. */
  private readonly invalidFramesMax: Uint32Array;
  /** Announced after the first SETTINGS frame, with which a connection must begin. */
  private firstWindowBytes: number | undefined;
  private below: StreamBase | undefined = undefined;
  private before: StreamBase['onread'] = undefined;
  private writes = 0;
  private isScheduled = false;
  private isWriting = false;
  private isClosing = false;

  constructor(
    readonly http2: Http2,
    type: number,
  ) {
    const { node, native, fields } = http2;
    this.connection = new Connection(
      type === SERVER ? 'server' : 'client',
      newsOf(this),
      () => node.clock.loopMs / 1000,
      fields.readOptions(),
    );
    this.fields = new node.realm.global['Uint8Array']!(native['kSessionUint8FieldCount']);
    this.invalidFramesMax = new Uint32Array(
      this.fields['buffer'] as unknown as ArrayBuffer,
      native['kSessionMaxInvalidFrames'] as number,
      1,
    ).fill(this.connection.limits.invalidFrames);
    if (fields.wantsPadding) node.ignores('paddingStrategy of an HTTP/2 session');
    this.firstWindowBytes = fields.connectionWindowBytes;
    this.others = new Map(fields.readOthers().map(([id]) => [id, 0]));
    this.asyncId = node.newAsyncId();
    this.context = node.contexts.capture('HTTP2SESSION');
  }

  getAsyncId(): number {
    return this.asyncId;
  }

  /** From now on the stream belongs to the connection. */
  consume(below: StreamBase): void {
    const { streams } = this.http2.node;
    this.below = below;
    this.before = below.onread;
    below.isConsumed = true;
    below.onread = (buffer) => {
      const { readBytes } = streams;
      if (readBytes > 0) this.receive(new Uint8Array(buffer as ArrayBuffer, 0, readBytes));
      else if (readBytes < 0) this.endOfBelow(below, buffer);
    };
    below.readStart();
  }

  /** The socket may hear of its end, which is the program's. */
  private endOfBelow(below: StreamBase, buffer: unknown): void {
    const { streams, loop } = this.http2.node;
    const { readBytes } = streams;
    loop.callback(() => {
      streams.read(readBytes);
      this.before?.call(below, buffer);
    });
  }

  /** Also what the library had read before. */
  receive(bytes: Uint8Array): void {
    if (this.isDestroyed) return;
    this.connection.limits.invalidFrames = this.invalidFramesMax[0]!;
    this.connection.receive(bytes);
    this.schedule();
  }

  // --- sending ---

  /** What is said in one turn of the event loop leaves together. */
  schedule(): void {
    if (this.isScheduled || this.isDestroyed) return;
    this.isScheduled = true;
    this.http2.node.loop.beforeImmediates(() => {
      this.isScheduled = false;
      this.send();
    });
  }

  /** Node.js sends an earlier reset before it takes the next one, so the end of a session overtakes only the last. */
  flushResets(): void {
    if (this.connection.sender.hasResets) this.send();
  }

  private send(): void {
    const { below } = this;
    if (this.isWriting || below === undefined) return;
    const { bytes, written } = this.connection.take();
    const finish = (): void => {
      this.isWriting = false;
      for (const told of written) told();
      if (this.connection.wantsToSend) this.schedule();
      this.finishClosing();
    };
    if (bytes.length === 0) return finish();
    this.writes++;
    this.isWriting = true;
    const { node } = this.http2;
    const error = below.writev({ oncomplete: finish }, [bytes], true);
    if (error !== 0 || !node.streams.wasAsync) finish();
  }

  private finishClosing(): void {
    if (this.isClosing && !this.hasPendingData()) this.http2.node.loop.callback(() => this.ongracefulclosecomplete?.());
  }

  hasPendingData(): boolean {
    return this.isWriting || this.connection.wantsToSend;
  }

  setGracefulClose(): void {
    this.isClosing = true;
  }

  updateChunksSent(): number {
    return (this.chunksSentSinceLastWrite = this.writes);
  }

  // --- what the program asks for ---

  request(list: HeaderList, options: number, parent = 0): StreamHandle | number {
    // RFC 9113 deprecates priorities.
    if (parent !== 0) this.http2.node.ignores('the priority of an HTTP/2 stream');
    const stream = this.connection.request(readHeaders(list), StreamHandle.endsAtOnce(options));
    if (stream === undefined) return STREAM_ID_NOT_AVAILABLE;
    this.schedule();
    return new StreamHandle(this, stream, options);
  }

  settings(callback: Asked['callback']): boolean {
    if (this.settingsSent.length >= this.connection.limits.waitingSettings) return refuse(callback);
    this.settingsSent.push(this.asked(callback, 'HTTP2SETTINGS'));
    this.connection.set(this.http2.fields.readSettings());
    if (this.firstWindowBytes !== undefined) this.connection.resizeWindow(this.firstWindowBytes);
    this.firstWindowBytes = undefined;
    this.schedule();
    return true;
  }

  ping(payload: Uint8Array | undefined, callback: Asked['callback']): boolean {
    if (this.pings.length >= this.connection.limits.waitingPings) return refuse(callback);
    this.pings.push(this.asked(callback, 'HTTP2PING'));
    this.connection.ping(payload === undefined ? new Uint8Array(PING_BYTES) : Uint8Array.from(payload));
    this.schedule();
    return true;
  }

  private asked(callback: Asked['callback'], type: string): Asked {
    const { clock, contexts } = this.http2.node;
    return { callback, atMs: clock.preciseMs, context: contexts.capture(type) };
  }

  goaway(code: number, lastId: number, data?: Uint8Array): void {
    this.connection.goaway(code, lastId, data);
    this.schedule();
  }

  altsvc(id: number, origin: string, value: string): void {
    this.connection.alternative(id, { origin, value });
    this.schedule();
  }

  /** Each origin ends with a zero byte. */
  origin(origins: string): void {
    this.connection.origins(origins.split('\0').slice(0, -1));
    this.schedule();
  }

  setNextStreamID(id: number): boolean {
    return this.connection.setNextId(id);
  }

  setLocalWindowSize(sizeBytes: number): number {
    this.connection.resizeWindow(sizeBytes);
    this.schedule();
    return 0;
  }

  localSettings(): void {
    const { current, others } = this.connection.settings;
    this.http2.fields.showSettings(current, others);
  }

  remoteSettings(): void {
    this.http2.fields.showSettings(this.connection.sender.settings, this.others);
  }

  refreshState(): void {
    const { received, sender, nextId, lastPeerId, tableBytes } = this.connection;
    this.http2.fields.buffers.sessionState.set([
      received.sizeBytes,
      Math.max(0, received.readBytes),
      nextId,
      received.openBytes,
      lastPeerId,
      sender.window,
      sender.waitingFrames,
      sender.encoder.table.sizeBytes,
      tableBytes,
    ]);
  }

  destroy(code: number, isSocketClosed: boolean): void {
    if (this.isDestroyed) return;
    const { loop } = this.http2.node;
    if (!isSocketClosed) {
      this.connection.terminate(code);
      this.send();
    }
    this.isDestroyed = true;
    for (const { callback, context } of this.pings.splice(0)) loop.soon(() => callback(false, 0), context);
    if (this.below !== undefined) Object.assign(this.below, { onread: this.before, isConsumed: false });
    this.ondone?.();
    // The end of the other side has still to be seen.
    if (!isSocketClosed) this.below?.readStart();
  }
}

/** Too many questions wait for their answers. */
function refuse(callback: Asked['callback']): false {
  callback(false, 0);
  return false;
}
