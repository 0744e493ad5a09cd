// Length-prefixed messages between two processes, read and written with blocking calls.

import { readSync, writeSync } from 'node:fs';

const LENGTH_BYTES = 4;

export function framed(bytes: Uint8Array): Buffer {
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32LE(bytes.length);
  return Buffer.concat([length, bytes]);
}

export function writeFrame(file: number, message: Buffer): void {
  const bytes = framed(message);
  for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written);
}

/** Blocks until a message is complete. Returns undefined at the end of the stream. */
export function readFrame(file: number): Buffer | undefined {
  const length = read(file, LENGTH_BYTES);
  return length === undefined ? undefined : read(file, length.readUInt32LE());
}

function read(file: number, count: number): Buffer | undefined {
  const bytes = Buffer.allocUnsafe(count);
  for (let filled = 0; filled < count;) {
    const got = readSync(file, bytes, filled, count - filled, null);
    if (got === 0) return undefined;
    filled += got;
  }
  return bytes;
}

/** Reassembles messages from the chunks of a stream. */
export class FrameReader {
  private pieces: Buffer[] = [];
  private length = 0;
  private neededBytes = LENGTH_BYTES;

  constructor(private readonly onMessage: (message: Buffer) => void) {}

  take(piece: Buffer): void {
    this.pieces.push(piece);
    this.length += piece.length;
    while (this.length >= this.neededBytes) {
      const all = this.pieces.length === 1 ? this.pieces[0]! : Buffer.concat(this.pieces);
      const end = LENGTH_BYTES + all.readUInt32LE();
      this.pieces = [all];
      this.neededBytes = all.length < end ? end : LENGTH_BYTES;
      if (all.length < end) return;
      this.pieces = [all.subarray(end)];
      this.length -= end;
      this.onMessage(all.subarray(LENGTH_BYTES, end));
    }
  }
}
