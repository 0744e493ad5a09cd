// Byte streams as Node's library has them below `net` (`stream_base.cc`): over any stream socket of the simulated
// kernel.

import type { StreamSocket } from '@netreel/kernel';
import { concatBytes } from '@netreel/wire';
import type { AsyncContext } from '../process/async-context.js';
import type { Foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import { Work } from '../process/work.js';
import { Handle } from './handle.js';
import { HeldOutput } from './held-output.js';
import { piecesOf } from './write-calls.js';

const READ_BYTES_MAX = 65_536;
/** Pieces read before others have their turn. */
const READS_MAX = 32;

/** Places in `streamBaseState`, `StreamBase` in `stream_base.h`. */
const READ_BYTES_OR_ERROR = 0;
const ARRAY_BUFFER_OFFSET = 1;
const BYTES_WRITTEN = 2;
const LAST_WRITE_WAS_ASYNC = 3;

/** A call that ends with a callback of its own. */
export interface StreamRequest {
  oncomplete(status: number, ...rest: unknown[]): void;
}

/** One that is under way. */
export interface Pending {
  readonly request: StreamRequest;
  readonly context: AsyncContext | undefined;
}

interface PendingWrite extends Pending {
  readonly bytes: Uint8Array;
}

/** What the calls of all streams of one program leave behind beside their answer. */
export class StreamState {
  /** `fields`: those of the running Node.js, for its native streams write there. They hold until the next call. */
  constructor(readonly fields: Int32Array) {}

  /** What was read last; an error where it is below zero. */
  get readBytes(): number {
    return this.fields[READ_BYTES_OR_ERROR]!;
  }
  /** Where in their buffer those bytes begin. */
  get readOffset(): number {
    return this.fields[ARRAY_BUFFER_OFFSET]!;
  }
  /** Whether the last write has still to be answered. */
  get wasAsync(): boolean {
    return this.fields[LAST_WRITE_WAS_ASYNC] !== 0;
  }

  wrote(sizeBytes: number, isAsync: boolean): void {
    this.fields[BYTES_WRITTEN] = sizeBytes;
    this.fields[LAST_WRITE_WAS_ASYNC] = isAsync ? 1 : 0;
  }

  read(sizeOrError: number): void {
    this.fields[READ_BYTES_OR_ERROR] = sizeOrError;
    this.fields[ARRAY_BUFFER_OFFSET] = 0;
  }
}

export abstract class StreamHandle extends Handle {
  readonly #node: NodeProcess;
  readonly #stream: () => StreamSocket | undefined;
  bytesRead = 0;
  bytesWritten = 0;
  /** TLS and HTTP/2 may be laid upon it. */
  readonly isStreamBase = true;
  /** C++ has no way to read from it: the HTTP parser is given what JavaScript has read. */
  readonly _consumed = true;
  /** Whether TLS or HTTP/2 read from it: they call the program by themselves, once for each thing that happens. */
  isConsumed = false;
  /** Set by the library. */
  onread: ((buffer: unknown) => unknown) | undefined = undefined;
  protected isReading = false;
  /** The program's own buffer, into which it wants to read: the option `onread` of `net.connect`. */
  #target: Uint8Array | undefined = undefined;
  #writes: PendingWrite[] = [];
  /** Made by the first write where computing is measured. Its bytes precede `#writes`. */
  #held: HeldOutput | undefined = undefined;
  #ending: Pending | undefined = undefined;

  /** `stream`: undefined as long as there is no connection. */
  constructor(node: NodeProcess, stream: () => StreamSocket | undefined) {
    super(node);
    this.#node = node;
    this.#stream = stream;
  }

  get isActive(): boolean {
    return this.isReading;
  }

  get writeQueueSize(): number {
    return this.#writes.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  setBlocking(): number {
    return 0;
  }

  readStart(): number {
    this.isReading = true;
    if (this.#stream()?.readable() === true) this.#node.loop.mark(this);
    return 0;
  }

  readStop(): number {
    this.isReading = false;
    return 0;
  }

  /** Whether data, the end of the stream or an error waits to be read. The HTTP agent reuses no such socket. */
  hasPendingRead(): boolean {
    return this.#stream()?.readable() === true;
  }

  useUserBuffer(buffer: unknown): void {
    if (ArrayBuffer.isView(buffer) && buffer.byteLength > 0) this.#target = buffer as Uint8Array;
  }

  shutdown(request: StreamRequest): number {
    this.#ending = { request, context: this.#node.contexts.capture('SHUTDOWNWRAP') };
    this.#node.loop.begin();
    this.#node.loop.mark(this);
    return 0;
  }

  writeBuffer(request: StreamRequest, bytes: Uint8Array): number {
    return this.#write(request, [bytes]);
  }
  writeUtf8String(request: StreamRequest, text: string): number {
    return this.#writeText(request, text, 'utf8');
  }
  writeAsciiString(request: StreamRequest, text: string): number {
    return this.#writeText(request, text, 'latin1');
  }
  writeLatin1String(request: StreamRequest, text: string): number {
    return this.#writeText(request, text, 'latin1');
  }
  writeUcs2String(request: StreamRequest, text: string): number {
    return this.#writeText(request, text, 'utf16le');
  }

  writev(request: StreamRequest, chunks: readonly unknown[], areBuffers: boolean): number {
    return this.#write(request, piecesOf(chunks, areBuffers));
  }

  #writeText(request: StreamRequest, text: string, encoding: BufferEncoding): number {
    return this.#write(request, [Buffer.from(text, encoding)]);
  }

  #write(request: StreamRequest, pieces: readonly Uint8Array[]): number {
    const bytes = pieces.length === 1 ? pieces[0]! : concatBytes(pieces);
    this.bytesWritten += bytes.length;
    this.#node.budget.called();
    const sent = this.#writes.length === 0 ? this.#send(bytes) : 0;
    this.#node.digest.bytes(bytes);
    if (typeof sent === 'string') return this.codeOf(sent);
    const isAsync = sent < bytes.length;
    this.#node.streams.wrote(bytes.length, isAsync);
    if (!isAsync) return 0;
    this.#node.loop.begin();
    // The program may use its buffer again once it is told that all has gone.
    this.#writes.push({
      request,
      bytes: Uint8Array.prototype.slice.call(bytes, sent),
      context: this.#node.contexts.capture('WRITEWRAP'),
    });
    return 0;
  }

  /** Returns how many of the bytes were taken, or an errno. */
  #send(bytes: Uint8Array): number | string {
    const { work, loop } = this.#node;
    const stream = this.#stream();
    if (work === undefined || stream === undefined) return stream?.send(bytes) ?? 0;
    // Standard output keeps its order with what the program writes there by other calls.
    if ('blocking' in stream && stream.blocking === true) return Work.systemCall(() => stream.send(bytes));
    this.#held ??= new HeldOutput(stream, work, loop, () => {
      if (!this.isClosed && (this.#writes[0] ?? this.#ending) !== undefined) loop.mark(this);
    });
    return this.#held.send(bytes);
  }

  protected override afterOutput(action: () => void): void {
    if (this.#held === undefined) action();
    else this.#held.whenEmpty(action);
  }

  /** Whether bytes wait to be sent, or a reader would get something. */
  protected mayTransfer(): boolean {
    return (
      this.#writes.length > 0 || this.#held?.isDue === true || (this.isReading && this.#stream()?.readable() === true)
    );
  }

  /** Reads and writes what can be by now. */
  protected transfer(): void {
    this.#flush();
    const stream = this.#stream();
    if (stream === undefined) return;
    for (let round = 0; this.isReading && !this.isClosed && round < READS_MAX; round++) {
      const piece = stream.receive(this.#target?.byteLength ?? READ_BYTES_MAX);
      if (piece === undefined) {
        const error = stream.takeError();
        if (error !== undefined) this.#tell(this.codeOf(error), undefined);
        return;
      }
      if (piece.length === 0) {
        this.isReading = false;
        this.#tell(this.#node.realm.uv['UV_EOF']!, undefined);
        return;
      }
      this.bytesRead += piece.length;
      this.#node.digest.bytes(piece);
      this.#hand(piece);
    }
    if (this.isReading && !this.isClosed && stream.readable()) this.#node.loop.mark(this);
  }

  /** Called before the library is handed what was read. */
  protected beforeRead(): void {}

  #hand(piece: Uint8Array): void {
    this.beforeRead();
    if (this.#target === undefined) {
      this.#tell(piece.length, this.#node.realm.arrayBuffer(piece));
      return;
    }
    const { buffer, byteOffset } = this.#target;
    new Uint8Array(buffer, byteOffset).set(piece);
    this.#tell(piece.length, undefined);
  }

  #tell(sizeOrError: number, buffer: Foreign | undefined): void {
    const tell = (): void => {
      this.#node.streams.read(sizeOrError);
      // A program may answer with the buffer for the next piece.
      this.useUserBuffer(this.onread!(buffer));
    };
    if (this.isConsumed) tell();
    else this.call(tell);
  }

  #flush(): void {
    const { loop } = this.#node;
    const stream = this.#stream();
    this.#held?.flush();
    while (this.#writes.length > 0 && !this.isClosed && stream !== undefined) {
      const { request, bytes, context } = this.#writes[0]!;
      const count = this.#send(bytes);
      this.#node.digest.effect();
      if (typeof count === 'number' && count < bytes.length) {
        this.#writes[0] = { request, context, bytes: bytes.subarray(count) };
        return;
      }
      this.#writes.shift();
      loop.end();
      loop.call(() => request.oncomplete(typeof count === 'string' ? this.codeOf(count) : 0, this, undefined), context);
    }
    this.#finish();
  }

  #finish(): void {
    const ending = this.#ending;
    if (ending === undefined || this.#writes.length > 0 || this.#held?.isEmpty === false) return;
    if (this.#node.work?.isAhead === true && !this.isClosed) return this.#node.loop.mark(this);
    this.#ending = undefined;
    this.#node.loop.end();
    const stream = this.isClosed ? undefined : this.#stream();
    const error = stream === undefined ? 'ENOTCONN' : stream.shutdown();
    const status = this.statusOf(error);
    const { request, context } = ending;
    this.#node.loop.call(() => request.oncomplete(status), context);
  }

  override close(callback?: () => void): void {
    if (!this.isClosed) {
      const { loop, realm } = this.#node;
      for (const { request } of this.#writes.splice(0)) {
        loop.end();
        loop.closing(() => request.oncomplete(realm.uv['UV_ECANCELED']!, this, undefined));
      }
      if (this.#ending !== undefined) loop.end();
      this.#ending = undefined;
    }
    super.close(callback);
  }
}
