// What a process writes, on its way to a client: many small pieces leave as few large ones, and a client that does not
// read is hung up on.

import { Buffer } from 'node:buffer';
import type { Writable } from 'node:stream';
import { type OutputChunk, encodeFrame, outputBytes } from '@netreel/docker-api';

/** A client that does not read what it asked for is hung up on once this much waits for it. */
const UNREAD_BYTES_MAX = 256 * 1024 * 1024;

/** So much leaves together. */
const BLOCK_BYTES = 64 * 1024;

export class Outflow {
  /** Whether each piece has its stream in front. */
  framed = false;
  private pieces: Uint8Array[] = [];
  private bytes = 0;

  constructor(
    private readonly client: Writable,
    private readonly unreadMax = UNREAD_BYTES_MAX,
  ) {}

  write(chunk: OutputChunk): void {
    const piece = this.framed ? encodeFrame(chunk) : outputBytes(chunk.text);
    // Whatever is written in this turn goes out together.
    if (this.pieces.length === 0) process.nextTick(() => this.flush());
    this.pieces.push(piece);
    this.bytes += piece.length;
    if (this.bytes >= BLOCK_BYTES) this.flush();
  }

  /** Sends what was written so far. */
  flush(): void {
    if (this.pieces.length === 0) return;
    const block = Buffer.concat(this.pieces, this.bytes);
    this.pieces = [];
    this.bytes = 0;
    if (this.client.destroyed) return;
    this.client.write(block);
    if (this.client.writableLength > this.unreadMax) this.client.destroy();
  }
}
