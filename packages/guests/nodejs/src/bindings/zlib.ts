// Node's own compression, but for deflate. It is done at once: threads would finish in an order of their own.

import { type Binding, type Foreign, foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import { adoptingClass, adoptingCall } from './adopting.js';
import { portableZlib } from './deflate.js';
import { bytes, integer, size } from './guarded.js';
import type { BindingMaker } from './maker.js';

/** Classes of streams that compress or decompress, as far as this Node.js has them. */
const STREAMS = ['Zlib', 'BrotliEncoder', 'BrotliDecoder', 'ZstdCompress', 'ZstdDecompress'];

export const zlib: BindingMaker = (node) => {
  const native = node.native('zlib');
  const checksums = ['crc32', 'crc32c'].filter((name) => native[name] !== undefined);
  return {
    ...native,
    ...Object.fromEntries(STREAMS.map((name) => [name, immediate(node, native, name)])),
    ...Object.fromEntries(checksums.map((name) => [name, adoptingCall(node.realm, native[name] as never)])),
  };
};

function immediate(node: NodeProcess, native: Binding, name: string): Foreign {
  const Native = name === 'Zlib' ? portableZlib(foreign(native[name])) : foreign(native[name]);
  const Adopting = adoptingClass(node.realm, Native) as unknown as new (...given: unknown[]) => object;
  const { init, writeSync, params, reset, close } = foreign(Adopting.prototype);
  const Immediate = class extends Adopting {
    #done: (() => void) | undefined = undefined;
    #isClosed = false;

    /** The library does it before the program sees the stream. */
    init(...given: unknown[]): unknown {
      if (this.#done !== undefined) throw misused(node);
      this.#done = given.find((each) => typeof each === 'function') as () => void;
      return init!.call(this, ...given);
    }

    write(...given: unknown[]): void {
      this.writeSync(...given);
      node.loop.complete(() => this.#done?.());
    }

    writeSync(...given: unknown[]): void {
      if (this.#isClosed || !isWrite(given)) throw misused(node);
      writeSync!.call(this, ...given);
    }

    params(...given: unknown[]): void {
      if (this.#isClosed || given.length !== 2 || !given.every(integer)) throw misused(node);
      params!.call(this, ...given);
    }

    reset(): void {
      if (this.#isClosed || this.#done === undefined) throw misused(node);
      reset!.call(this);
    }

    close(): void {
      this.#isClosed = true;
      close!.call(this);
    }
  };
  Object.defineProperty(Immediate, 'name', { value: name });
  return foreign(Immediate);
}

const LAST_FLUSH = 5;

/** C++ ends the process for any other: a kind of flush, then bytes with a place and a length, to read and to write. */
function isWrite(given: readonly unknown[]): boolean {
  const [flush, input, ...rest] = given;
  const within = (whole: unknown, from: unknown, length: unknown): boolean =>
    bytes(whole) && size(from) && size(length) && Number(from) + Number(length) <= (whole as Uint8Array).byteLength;
  return (
    given.length === 7
    && size(flush)
    && Number(flush) <= LAST_FLUSH
    && (input === null || within(input, rest[0], rest[1]))
    && within(rest[2], rest[3], rest[4])
  );
}

const misused = ({ realm }: NodeProcess): Foreign =>
  realm.error('ERR_INVALID_ARG_TYPE', 'an inner stream of node:zlib cannot be called like this');
