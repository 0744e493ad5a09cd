// Node's library passes no request to a stream's write methods. A write that ends at once returns its status, and one
// that ends later returns a request that the stream has made. The streams here take a request, as TLS, HTTP/2 and early
// releases of Node.js 26 pass one.

import type { Binding } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';

const WRITE_METHODS = [
  'writev',
  'writeBuffer',
  'writeUtf8String',
  'writeAsciiString',
  'writeLatin1String',
  'writeUcs2String',
] as const;

type Write = (this: object, request: object | null, ...data: unknown[]) => number | WriteRequest;
type StreamPrototype = Record<(typeof WRITE_METHODS)[number], Write>;

class WriteRequest {
  /** The status of a write that ended before the library replaced `oncomplete`. */
  writeStatus: number | null = null;
  /** OpenSSL's message for a failed write. */
  error: string | undefined = undefined;

  oncomplete(status: number): void {
    this.writeStatus = status;
  }
}

/** Some stream classes are shared by all programs. */
const adapted = new WeakSet<object>();

/** Lets the stream classes of `binding` be written to without a request, if this Node.js does that. */
export function allowLazyWrites(node: NodeProcess, binding: Binding): void {
  const { kLastWriteErr, kLastWriteWasAsync, streamBaseState } = node.native('stream_wrap');
  if (typeof kLastWriteErr !== 'number') return;
  const state = streamBaseState as Int32Array;
  for (const member of Object.values(binding)) {
    const prototype = typeof member === 'function' ? (member.prototype as StreamPrototype | undefined) : undefined;
    if (prototype === undefined || !('writev' in prototype) || adapted.has(prototype)) continue;
    adapted.add(prototype);
    for (const name of WRITE_METHODS) {
      Object.defineProperty(prototype, name, {
        writable: true,
        configurable: true,
        value: lazyWrite(prototype[name], state, kLastWriteErr, kLastWriteWasAsync as number),
      });
    }
  }
}

function lazyWrite(write: Write, state: Int32Array, errorField: number, asyncField: number): Write {
  return function (given, ...data) {
    if (given !== null) return write.call(this, given, ...data);
    const request = new WriteRequest();
    const status = write.call(this, request, ...data) as number;
    state[errorField] = status;
    const isKept = status === 0 ? state[asyncField] !== 0 : request.error !== undefined;
    return isKept ? request : status;
  };
}
