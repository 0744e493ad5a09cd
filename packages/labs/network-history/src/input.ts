// A history's file in pieces, so that a long one never lies in memory as a whole.

import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';
import { mustBeReadable } from '@netreel/errors';
import { TableError, type Text } from './table.js';

const CHUNK_BYTES = 1 << 16;
const MEGABYTE = 1_000_000;
/** Node.js cannot unpack a stream synchronously, so the content lies in memory. */
const UNPACKED_MEGABYTES_MAX = 250;
const LINE_LENGTH_MAX = 100 * MEGABYTE;
const GZIP = 0x1f8b;

export interface Bytes {
  readonly size: number;
  readonly head: Buffer;
  /** Each call begins anew. */
  chunks(): Generator<Buffer, void>;
}

/** The content of a file, unpacked if gzip has packed it. Throws a TableError, or a UserError that names the file. */
export function bytesOf(file: string): Bytes {
  mustBeReadable(file);
  const [head = Buffer.alloc(0)] = chunksOf(file);
  const { size } = statSync(file);
  if (head.length < 2 || head.readUInt16BE(0) !== GZIP) return { size, head, chunks: () => chunksOf(file) };
  const content = unpacked(file, size);
  return {
    size: content.length,
    head: content.subarray(0, CHUNK_BYTES),
    *chunks() {
      for (let at = 0; at < content.length; at += CHUNK_BYTES) yield content.subarray(at, at + CHUNK_BYTES);
    },
  };
}

function* chunksOf(file: string): Generator<Buffer, void> {
  const descriptor = openSync(file, 'r');
  try {
    for (;;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(descriptor, chunk);
      if (length === 0) return;
      yield chunk.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

function unpacked(file: string, size: number): Buffer {
  const maxOutputLength = UNPACKED_MEGABYTES_MAX * MEGABYTE;
  const tooLarge = new TableError(`it holds more than ${UNPACKED_MEGABYTES_MAX} MB; unpack it with gunzip first`);
  if (size > maxOutputLength) throw tooLarge;
  try {
    // With this flush, a file that is cut off gives what it has.
    return gunzipSync(readFileSync(file), { maxOutputLength, finishFlush: constants.Z_SYNC_FLUSH });
  } catch (error) {
    throw error instanceof RangeError
      ? tooLarge
      : new TableError(`gzip's data is damaged: ${(error as Error).message}`);
  }
}

/** Throws a TableError. */
export function mustFit({ size }: { readonly size: number }, megabytes: number, kind: string, advice: string): void {
  if (size <= megabytes * MEGABYTE) return;
  const problem = `${Math.ceil(size / MEGABYTE)} MB is too large for ${kind}; the limit is ${megabytes} MB`;
  throw new TableError(`${problem}; ${advice}`);
}

/** Of UTF-8, or of UTF-16 with a byte-order mark. */
export function decodedText(bytes: Bytes): Text {
  const mark = bytes.head.toString('hex', 0, 2);
  const encoding = mark === 'fffe' ? 'utf-16le' : mark === 'feff' ? 'utf-16be' : 'utf-8';
  return {
    size: bytes.size,
    head: new TextDecoder(encoding).decode(bytes.head),
    *pieces() {
      const decoder = new TextDecoder(encoding);
      let rest = '';
      for (const chunk of bytes.chunks()) {
        const text = decoder.decode(chunk, { stream: true });
        // A line feed may follow a carriage return at the chunk's end.
        const end = text.lastIndexOf('\n') + 1 || text.slice(0, -1).lastIndexOf('\r') + 1;
        if (end > 0) yield rest + text.slice(0, end);
        rest = end > 0 ? text.slice(end) : rest + text;
        if (rest.length > LINE_LENGTH_MAX) throw new TableError(`a line has at most ${LINE_LENGTH_MAX / MEGABYTE} MB`);
      }
      yield rest + decoder.decode();
    },
  };
}

/** `number` counts from 1. */
export function forEachLine(text: Text, take: (line: string, number: number) => void): void {
  let number = 0;
  for (const piece of text.pieces()) {
    const lines = piece.split(piece.includes('\r') ? /\r\n?|\n/ : '\n');
    if (lines.at(-1) === '') lines.pop();
    for (const line of lines) take(line, ++number);
  }
}

export const wholeOf = (text: Text): string => [...text.pieces()].join('');
