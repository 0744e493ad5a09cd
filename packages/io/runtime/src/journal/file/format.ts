// The bytes of a `.reel` file: magic and version, then entries. Each entry has a head with its length and two check
// sums: one of the head itself, so that a damaged length is not taken for a torn end, and one of what follows.

import { brotliCompressSync, brotliDecompressSync, constants, crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import { chainHash } from '@netreel/protocol';
import type { StoredCommit } from '../journal.js';

export const MAGIC = Buffer.from('NETREEL\n', 'latin1');
/** The format that is written. All earlier ones are read. */
export const VERSION = 7;
export const FILE_HEAD_BYTES = MAGIC.length + 4;
/** length (4), kind (1), check sum of the payload (4), check sum of these nine bytes (4). */
export const ENTRY_HEAD_BYTES = 13;

/** `packed` (in exported files), `batch` (in long runs) and `dense` (in live labs) hold other entries, compressed. */
export const ENTRY = { manifest: 1, commit: 2, fence: 3, summary: 4, packed: 5, files: 6, batch: 7, dense: 8 } as const;

/** The most that a batch holds when unpacked. */
export const BATCH_BYTES_MAX = 16 * 1024 * 1024;

/** Before the bytes of a commit: number (8), from (8), link (32), length of the node's name (1) and the name. */
const COMMIT_HEAD_BYTES = 49;

export interface EntryHead {
  readonly kind: number;
  readonly sizeBytes: number;
  readonly payloadSum: number;
}

export function fileHead(): Buffer {
  const version = Buffer.alloc(4);
  version.writeUInt32LE(VERSION);
  return Buffer.concat([MAGIC, version]);
}

export function encodeEntry(kind: number, ...parts: readonly Uint8Array[]): Buffer {
  const entry = Buffer.concat([Buffer.alloc(ENTRY_HEAD_BYTES), ...parts]);
  entry.writeUInt32LE(entry.length - ENTRY_HEAD_BYTES, 0);
  entry.writeUInt8(kind, 4);
  entry.writeUInt32LE(crc32(entry.subarray(ENTRY_HEAD_BYTES)), 5);
  entry.writeUInt32LE(crc32(entry.subarray(0, 9)), 9);
  return entry;
}

/** The head of an entry; undefined when its check sum does not fit. */
export function decodeHead(bytes: Buffer): EntryHead | undefined {
  if (bytes.readUInt32LE(9) !== crc32(bytes.subarray(0, 9))) return undefined;
  return { sizeBytes: bytes.readUInt32LE(0), kind: bytes.readUInt8(4), payloadSum: bytes.readUInt32LE(5) };
}

export function encodeJson(kind: number, value: unknown): Buffer {
  return encodeEntry(kind, Buffer.from(JSON.stringify(value), 'utf8'));
}

/** Several entries as one, smaller. */
export function encodePacked(entries: readonly Buffer[]): Buffer {
  return encodeEntry(ENTRY.packed, deflateRawSync(Buffer.concat(entries)));
}

/** Commit entries of one node as one entry. The name stays readable, so readers of other nodes can skip it. */
export function encodeBatch(node: string, entries: readonly Buffer[]): Buffer {
  return encodeEntry(ENTRY.batch, Uint8Array.of(node.length), Buffer.from(node, 'latin1'),
    brotliCompressSync(Buffer.concat(entries), { params: { [constants.BROTLI_PARAM_QUALITY]: 0 } }));
}

/** Before each commit of a dense batch: its length (4), and the time since the commit before it (8). */
const DENSE_HEAD_BYTES = 12;
/** Brotli's higher levels save nothing on such batches, and spend ten times as long on their large hash tables. */
const DENSE_QUALITY = 5;

/**
 * A batch without what follows from its commits: their links, numbers and checksums, which do not compress and are
 * most of a small commit. The first entry is kept whole. `entries` are consecutive commits of `node`.
 */
export function encodeDense(node: string, [first, ...others]: readonly Buffer[]): Buffer {
  let before = decodeCommit(first!.subarray(ENTRY_HEAD_BYTES))!.from;
  const parts = others.flatMap((entry) => {
    const { from, bytesAt } = decodeCommit(entry.subarray(ENTRY_HEAD_BYTES))!;
    const bytes = entry.subarray(ENTRY_HEAD_BYTES + bytesAt);
    const head = Buffer.alloc(DENSE_HEAD_BYTES);
    head.writeUInt32LE(bytes.length);
    head.writeBigInt64LE(BigInt(from - before), 4);
    before = from;
    return [head, bytes];
  });
  return encodeEntry(ENTRY.dense, Uint8Array.of(node.length), Buffer.from(node, 'latin1'), brotliCompressSync(
    Buffer.concat([first!, ...parts]), { params: { [constants.BROTLI_PARAM_QUALITY]: DENSE_QUALITY } }));
}

/** The commit entries that a dense batch stands for. Throws if `bytes` are not what {@link encodeDense} compressed. */
function entriesOfDense(bytes: Buffer): Buffer {
  let at = ENTRY_HEAD_BYTES + decodeHead(bytes)!.sizeBytes;
  const entries = [bytes.subarray(0, at)];
  const first = decodeCommit(bytes.subarray(ENTRY_HEAD_BYTES, at))!;
  for (let { number, from, chain } = first; at < bytes.length;) {
    const start = at + DENSE_HEAD_BYTES;
    from += Number(bytes.readBigInt64LE(at + 4));
    at = start + bytes.readUInt32LE(at);
    if (at > bytes.length) throw new RangeError('a commit is longer than its batch');
    const commit = bytes.subarray(start, at);
    chain = chainHash(chain, commit);
    entries.push(encodeCommit(first.node, { number: ++number, from, chain, bytes: commit }));
  }
  return Buffer.concat(entries);
}

export function nodeOfBatch(payload: Buffer): string {
  return payload.toString('latin1', 1, 1 + (payload[0] ?? 0));
}

export const isBatch = (kind: number): boolean => kind === ENTRY.batch || kind === ENTRY.dense;

export const holdsEntries = (kind: number): boolean => kind === ENTRY.packed || isBatch(kind);

/** Before a piece of a bundle: its digest (32), and how many bytes follow in later pieces (8). */
const PIECE_HEAD_BYTES = 40;
const PIECE_BYTES = 8 * 1024 * 1024;

/** A bundle as entries of bearable size. */
export function* encodeBundle(digest: string, bytes: Uint8Array): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    const piece = bytes.subarray(at, at + PIECE_BYTES);
    const head = Buffer.alloc(PIECE_HEAD_BYTES);
    head.write(digest, 'hex');
    head.writeBigUInt64LE(BigInt(bytes.length - at - piece.length), 32);
    yield encodeEntry(ENTRY.files, head, piece);
  }
}

export function decodePiece(payload: Buffer): { readonly digest: string; readonly leftBytes: number;
  readonly bytes: Buffer } | undefined {
  if (payload.length < PIECE_HEAD_BYTES) return undefined;
  return { digest: payload.toString('hex', 0, 32), leftBytes: Number(payload.readBigUInt64LE(32)),
    bytes: payload.subarray(PIECE_HEAD_BYTES) };
}

/** The entries in a packed entry or a batch, one behind the other; undefined when they cannot be unpacked. */
export function unpack(kind: number, payload: Buffer): Buffer | undefined {
  try {
    if (kind === ENTRY.packed) return inflateRawSync(payload);
    const bytes = brotliDecompressSync(payload.subarray(1 + nodeOfBatch(payload).length),
      { maxOutputLength: BATCH_BYTES_MAX });
    return kind === ENTRY.dense ? entriesOfDense(bytes) : bytes;
  } catch {
    return undefined;
  }
}

export function encodeCommit(node: string, commit: StoredCommit): Buffer {
  const name = Buffer.from(node, 'latin1');
  const head = Buffer.alloc(COMMIT_HEAD_BYTES);
  head.writeBigUInt64LE(BigInt(commit.number), 0);
  head.writeBigUInt64LE(BigInt(commit.from), 8);
  head.write(commit.chain, 16, 'hex');
  head.writeUInt8(name.length, 48);
  return encodeEntry(ENTRY.commit, head, name, commit.bytes);
}

/** What a commit entry says besides its bytes. */
export interface CommitHead {
  readonly node: string;
  readonly number: number;
  readonly from: number;
  readonly chain: string;
  /** Where in the payload the commit's bytes start. */
  readonly bytesAt: number;
}

export function decodeCommit(payload: Buffer): CommitHead | undefined {
  if (payload.length < COMMIT_HEAD_BYTES) return undefined;
  const bytesAt = COMMIT_HEAD_BYTES + payload.readUInt8(48);
  if (payload.length < bytesAt) return undefined;
  return {
    node: payload.toString('latin1', COMMIT_HEAD_BYTES, bytesAt), number: Number(payload.readBigUInt64LE(0)),
    from: Number(payload.readBigUInt64LE(8)), chain: payload.toString('hex', 16, 48), bytesAt,
  };
}
