// A reel read as it lies, from any place in it: for whoever has been here before and knows where an entry starts.
// Nothing before that place is looked at, and of commits that nobody asked for only the heads.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { Json } from '@netreel/sim';
import { JournalFault, type PlacedCommit } from '../journal.js';
import {
  decodeCommit, decodeHead, ENTRY, ENTRY_HEAD_BYTES, FILE_HEAD_BYTES, holdsEntries, isBatch, nodeOfBatch, unpack,
  type CommitHead, type EntryHead,
} from './format.js';

const BLOCK_BYTES = 1024 * 1024;
/** Of a file's end: more than nearly every summary has. */
const END_BYTES = 64 * 1024;
/** A commit's head and the longest name of a node. */
const COMMIT_HEAD_BYTES_MAX = 49 + 255;

/**
 * The commits of the wanted nodes between two places, in stored order. An entry that was never finished ends it; so
 * does the end of the file. `end` of a commit in a packed entry is where that one starts, but for its last:
 * whoever goes on from there meets the first ones again.
 */
export function scanReel(path: string, from: number, until: number,
  wanted: (node: string) => boolean): Generator<PlacedCommit> {
  return scanStretches(path, [[from, until]], wanted);
}

/** A part of a file that begins with an entry. */
export type Stretch = readonly [from: number, until: number];

/** The same for several parts of the file. What lies between them is not read. */
export function* scanStretches(path: string, stretches: Iterable<Stretch>,
  wanted: (node: string) => boolean): Generator<PlacedCommit> {
  const blocks = new Blocks(path);
  try {
    for (const stretch of stretches) yield* scanStretch(blocks, path, stretch, wanted);
  } finally {
    blocks.close();
  }
}

function* scanStretch(blocks: Blocks, path: string, [from, until]: Stretch,
  wanted: (node: string) => boolean): Generator<PlacedCommit> {
  blocks.readsAheadUntil = until;
  let offset = Math.max(from, FILE_HEAD_BYTES);
  while (offset < until) {
    const at = offset;
    const headBytes = blocks.at(at, ENTRY_HEAD_BYTES);
    if (headBytes === undefined) return;
    const head = decodeHead(headBytes);
    if (head === undefined) {
      if (headBytes.every((byte) => byte === 0)) return;
      throw new JournalFault('damaged', `${path}: offset ${at}: expected an entry whose header matches its checksum`);
    }
    const start = at + ENTRY_HEAD_BYTES;
    offset = start + head.sizeBytes;
    if (holdsEntries(head.kind)) {
      const payload = blocks.at(start, head.sizeBytes);
      if (payload === undefined) return;
      if (isBatch(head.kind) && !wanted(nodeOfBatch(payload))) continue;
      yield* packedCommits(unpack(head.kind, checked(path, start, head, payload)), path, at, offset, wanted);
    }
    if (head.kind !== ENTRY.commit) continue;
    const some = blocks.at(start, Math.min(head.sizeBytes, COMMIT_HEAD_BYTES_MAX));
    const about = some === undefined ? undefined : decodeCommit(some);
    if (about === undefined) return;
    if (!wanted(about.node)) continue;
    const payload = blocks.at(start, head.sizeBytes);
    if (payload === undefined) return;
    yield placed(about, checked(path, start, head, payload), offset);
  }
}

/** How a run ended, as its last summary says. */
export function findSummary(path: string): Json | undefined {
  return summaryAtEnd(path) ?? searchSummary(path);
}

/** A run that ended has its summary last: nothing before it is read. */
function summaryAtEnd(path: string): Json | undefined {
  const end = readEnd(path);
  // JSON has no control characters. So the last ones of the file are in the head before it, whose fifth byte tells of
  // a summary; its check sums, which follow that, may happen to hold the same byte.
  const last = end.lastIndexOf(ENTRY.summary);
  for (let at = last; at >= 4 && at > last - ENTRY_HEAD_BYTES; at = end.lastIndexOf(ENTRY.summary, at - 1)) {
    const start = at - 4 + ENTRY_HEAD_BYTES;
    const head = start > end.length ? undefined : decodeHead(end.subarray(at - 4, start));
    if (head === undefined || head.kind !== ENTRY.summary || start + head.sizeBytes !== end.length) continue;
    const payload = end.subarray(start);
    if (crc32(payload) === head.payloadSum) return JSON.parse(payload.toString('utf8')) as Json;
  }
  return undefined;
}

function readEnd(path: string): Buffer {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const bytes = Buffer.alloc(Math.min(size, END_BYTES));
    return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, size - bytes.length));
  } finally {
    closeSync(file);
  }
}

/** Of all other entries only the heads are looked at. */
function searchSummary(path: string): Json | undefined {
  const blocks = new Blocks(path);
  let summary: Json | undefined;
  try {
    for (let offset = FILE_HEAD_BYTES; ;) {
      const headBytes = blocks.at(offset, ENTRY_HEAD_BYTES);
      const head = headBytes === undefined ? undefined : decodeHead(headBytes);
      if (head === undefined) return summary;
      const start = offset + ENTRY_HEAD_BYTES;
      offset = start + head.sizeBytes;
      if (head.kind !== ENTRY.summary) continue;
      const payload = blocks.at(start, head.sizeBytes);
      if (payload === undefined) return summary;
      summary = JSON.parse(checked(path, start, head, payload).toString('utf8')) as Json;
    }
  } finally {
    blocks.close();
  }
}

function* packedCommits(bytes: Buffer | undefined, path: string, at: number, end: number,
  wanted: (node: string) => boolean): Generator<PlacedCommit> {
  if (bytes === undefined) throw new JournalFault('damaged', `${path}: offset ${at}: expected packed entries`);
  for (let place = 0; place < bytes.length;) {
    const head = decodeHead(bytes.subarray(place, place + ENTRY_HEAD_BYTES));
    if (head === undefined) throw new JournalFault('damaged', `${path}: offset ${at}: expected whole packed entries`);
    const start = place + ENTRY_HEAD_BYTES;
    place = start + head.sizeBytes;
    const entry = bytes.subarray(start, place);
    const about = head.kind === ENTRY.commit ? decodeCommit(entry) : undefined;
    if (about !== undefined && wanted(about.node)) yield placed(about, entry, place === bytes.length ? end : at);
  }
}

/** Bytes of a block that the next one overwrites: whoever keeps them copies them. */
function placed({ node, number, from, chain, bytesAt }: CommitHead, payload: Buffer, end: number): PlacedCommit {
  return { node, number, from, chain, bytes: payload.subarray(bytesAt), end };
}

function checked(path: string, start: number, head: EntryHead, payload: Buffer): Buffer {
  if (crc32(payload) === head.payloadSum) return payload;
  throw new JournalFault('damaged', `${path}: offset ${start}: expected ${head.sizeBytes} bytes with checksum ` +
    `${head.payloadSum}, found ${crc32(payload)}`);
}

/** A window onto the file that moves forward. */
class Blocks {
  readsAheadUntil = Infinity;
  private readonly file: number;
  private block = Buffer.alloc(0);
  private blockAt = 0;

  constructor(path: string) {
    this.file = openSync(path, 'r');
  }

  /** `sizeBytes` from `offset` on; undefined where the file ends before that. */
  at(offset: number, sizeBytes: number): Buffer | undefined {
    if (offset < this.blockAt || offset + sizeBytes > this.blockAt + this.block.length) this.load(offset, sizeBytes);
    const start = offset - this.blockAt;
    return start + sizeBytes > this.block.length ? undefined : this.block.subarray(start, start + sizeBytes);
  }

  close(): void {
    closeSync(this.file);
  }

  private load(offset: number, sizeBytes: number): void {
    const bytes = Buffer.allocUnsafe(Math.max(Math.min(BLOCK_BYTES, this.readsAheadUntil - offset), sizeBytes));
    let done = 0;
    while (done < bytes.length) {
      const count = readSync(this.file, bytes, done, bytes.length - done, offset + done);
      if (count === 0) break;
      done += count;
    }
    this.block = bytes.subarray(0, done);
    this.blockAt = offset;
  }
}
