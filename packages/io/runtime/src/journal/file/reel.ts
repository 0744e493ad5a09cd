// One `.reel` file: everything about one run. It is only ever appended to. A crash may tear its last entry: that is
// recognised, and cut before the next append; bytes that changed anywhere else are a fault that names the place.

import { closeSync, fdatasyncSync, fstatSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import type { Json } from '@netreel/sim';
import { crc32 } from 'node:zlib';
import { JournalFault, type RunManifest, type StoredLink, writeFault } from '../journal.js';
import {
  decodeCommit, decodeHead, decodePiece, ENTRY, ENTRY_HEAD_BYTES, FILE_HEAD_BYTES, MAGIC, unpack, VERSION,
  holdsEntries, type EntryHead,
} from './format.js';
import { MarkedHistory } from './marked-history.js';

/** Skipping so many bytes of other nodes' plain entries costs about as much as another read. */
const GAP_BYTES = 1024;

/** Where bytes are: in the file, or in what a packed entry of it holds. */
interface PlacedBytes {
  readonly offset: number;
  readonly sizeBytes: number;
  readonly pack: Pack | undefined;
}

/** A packed entry's payload. */
interface Pack {
  readonly kind: number;
  readonly offset: number;
  readonly sizeBytes: number;
}

export class Reel {
  manifest: RunManifest | undefined;
  summary: Json | undefined;
  /** Bytes at the end that a crash left behind; 0 for a whole file. */
  tornBytes = 0;
  private readonly bundles = new Map<string, { readonly pieces: PlacedBytes[]; leftBytes: number }>();
  private readonly histories = new Map<string, MarkedHistory>();
  private descriptor: number | undefined;
  private readBytes = 0;
  /** The last entry that was read. */
  private lastEntry: { readonly offset: number; readonly head: Buffer } | undefined;
  private unpacked: { readonly pack: Pack; readonly bytes: Buffer } | undefined;
  /** What is being taken in after it was written here: nobody has to read it from the file. */
  private written: { readonly offset: number; readonly bytes: Buffer } | undefined;

  /**
   * `salvage`: is told of damage, which is passed over; what does not follow from what is there is left out. Without it
   * damage is a fault.
   */
  constructor(readonly path: string, private readonly writing: boolean,
    private readonly report: (notice: string) => void, private readonly salvage?: (damage: string) => void) {
    this.descriptor = openSync(path, writing ? 'r+' : 'r');
  }

  /** A reel that was closed can still be read, and has to be closed again then. */
  private get file(): number {
    return this.descriptor ??= openSync(this.path, 'r');
  }

  /** Where the last whole entry ends. */
  get sizeBytes(): number {
    return this.readBytes;
  }

  /** The history of a node; an empty one, not yet in the file, if it has none. */
  history(node: string): MarkedHistory {
    let history = this.histories.get(node);
    if (history === undefined) {
      history = new MarkedHistory(node, this.path);
      this.histories.set(node, history);
    }
    return history;
  }

  nodes(): readonly string[] {
    return [...this.histories].filter(([, history]) => history.end() !== undefined).map(([name]) => name).sort();
  }

  /** Whether the file, which has not shrunk, still has the last entry that was read. */
  hasLastEntry(): boolean {
    return this.lastEntry?.head.equals(this.read(this.lastEntry.offset, ENTRY_HEAD_BYTES)) ?? false;
  }

  /** Files that the run needs; undefined when they are not here, or not all of them. */
  bundle(digest: string): Uint8Array | undefined {
    const { pieces = [], leftBytes } = this.bundles.get(digest) ?? {};
    return leftBytes === 0 ? Buffer.concat(pieces.map((place) =>
      decodePiece(Buffer.from(this.bytesOf(place)))!.bytes)) : undefined;
  }

  /** Reads what has been added since the last time, by whomever. */
  refresh(): void {
    this.takeIn(fstatSync(this.file).size);
  }

  private takeIn(size: number): void {
    if (size < this.readBytes) this.forget();
    if (this.readBytes === 0) this.readFileHead(size);
    while (this.readBytes < size) {
      const next = this.salvage === undefined ? this.readEntry(this.readBytes, size) : this.tryEntry(size);
      if (next === undefined) break;
      this.readBytes = next;
    }
    const torn = size - this.readBytes;
    if (torn > 0 && torn !== this.tornBytes) {
      this.report(`${this.path}: ${torn} bytes from ${this.readBytes} on belong to an entry that was never finished`);
    }
    this.tornBytes = torn;
    if (this.manifest === undefined) this.fault(this.readBytes, 'the manifest of a run');
  }

  /** Takes in the first entry, which is the manifest. */
  readFirst(): void {
    const { size } = fstatSync(this.file);
    this.readFileHead(size);
    this.readEntry(this.readBytes, size);
    if (this.manifest === undefined) this.fault(this.readBytes, 'the manifest of a run');
  }

  /** Adds whole entries behind what the last {@link refresh} found; none if the disk does not take them all. */
  append(bytes: Buffer, durable: boolean): void {
    this.write(bytes, durable);
    this.written = { offset: this.readBytes, bytes };
    try {
      this.takeIn(this.readBytes + bytes.length);
    } finally {
      this.written = undefined;
    }
  }

  /** The same for entries that hold just these commits of `node`, and so need not be decoded. */
  appendCommits(node: string, commits: readonly StoredLink[], bytes: Buffer, durable: boolean): void {
    this.write(bytes, durable);
    const history = this.history(node);
    for (const { number, from, chain } of commits) history.add({ number, from, chain }, this.readBytes);
    this.readBytes += bytes.length;
  }

  private write(bytes: Buffer, durable: boolean): void {
    if (this.tornBytes > 0) {
      ftruncateSync(this.file, this.readBytes);
      this.report(`${this.path}: cut ${this.tornBytes} bytes of an unfinished entry from ${this.readBytes} on`);
      this.tornBytes = 0;
    }
    try {
      for (let done = 0; done < bytes.length;) {
        done += writeSync(this.file, bytes, done, bytes.length - done, this.readBytes + done);
      }
    } catch (error) {
      ftruncateSync(this.file, this.readBytes);
      throw writeFault(this.path, error);
    }
    if (durable) this.sync();
  }

  private bytesOf({ offset, sizeBytes, pack }: PlacedBytes): Buffer {
    if (pack === undefined) return this.read(offset, sizeBytes);
    if (this.unpacked?.pack.offset !== pack.offset) {
      const bytes = unpack(pack.kind, this.read(pack.offset, pack.sizeBytes));
      if (bytes === undefined) this.fault(pack.offset, 'packed entries');
      this.unpacked = { pack, bytes };
    }
    return this.unpacked!.bytes.subarray(offset, offset + sizeBytes);
  }

  private read(offset: number, sizeBytes: number): Buffer {
    if (this.written !== undefined && offset >= this.written.offset) {
      const start = offset - this.written.offset;
      if (start + sizeBytes <= this.written.bytes.length) return this.written.bytes.subarray(start, start + sizeBytes);
    }
    const bytes = Buffer.allocUnsafe(sizeBytes);
    let done = 0;
    while (done < sizeBytes) {
      const count = readSync(this.file, bytes, done, sizeBytes - done, offset + done);
      if (count === 0) this.fault(offset + done, `${sizeBytes - done} more bytes`);
      done += count;
    }
    return bytes;
  }

  sync(): void {
    fdatasyncSync(this.file);
  }

  close(): void {
    if (this.descriptor === undefined) return;
    if (this.writing) this.sync();
    closeSync(this.descriptor);
    this.descriptor = this.unpacked = undefined;
  }

  /** The file lost its tail under our hands: what it holds now is read from the start. */
  private forget(): void {
    this.readBytes = 0;
    this.summary = undefined;
    this.histories.clear();
    this.bundles.clear();
  }

  private readFileHead(size: number): void {
    if (size < FILE_HEAD_BYTES) this.fault(0, `a file of at least ${FILE_HEAD_BYTES} bytes`);
    const head = this.read(0, FILE_HEAD_BYTES);
    if (!head.subarray(0, MAGIC.length).equals(MAGIC)) this.fault(0, 'a .reel file, which starts with "NETREEL"');
    const version = head.readUInt32LE(MAGIC.length);
    if (version < 1 || version > VERSION) {
      throw new JournalFault('version',
        `${this.path}: offset ${MAGIC.length}: format version ${version}, expected 1 to ${VERSION}`);
    }
    this.readBytes = FILE_HEAD_BYTES;
  }

  /** Takes in the entry at `offset`; where the next one starts, or undefined when this one was never finished. */
  private readEntry(offset: number, size: number): number | undefined {
    if (offset + ENTRY_HEAD_BYTES > size) return undefined;
    const headBytes = this.read(offset, ENTRY_HEAD_BYTES);
    const head = decodeHead(headBytes);
    if (head === undefined) {
      // A power cut may leave room that was set aside and never written: zeros to the end.
      if (this.read(offset, size - offset).every((byte) => byte === 0)) return undefined;
      this.fault(offset, 'an entry whose header matches its checksum');
    }
    const start = offset + ENTRY_HEAD_BYTES;
    const end = start + head.sizeBytes;
    if (end > size) return undefined;
    const payload = this.read(start, head.sizeBytes);
    if (this.written === undefined && crc32(payload) !== head.payloadSum) {
      if (end === size) return undefined;
      this.fault(start, `${head.sizeBytes} bytes with checksum ${head.payloadSum}, found ${crc32(payload)}`);
    }
    if (holdsEntries(head.kind)) this.takePacked(payload, { ...head, offset: start });
    else this.take(head.kind, payload, start, undefined);
    if (!this.writing) this.lastEntry = { offset, head: headBytes };
    return end;
  }

  /** The same where damage is passed over: on to the next place at which a whole entry starts. */
  private tryEntry(size: number): number | undefined {
    try {
      return this.readEntry(this.readBytes, size);
    } catch (error) {
      if (!(error instanceof JournalFault)) throw error;
      this.salvage!(error.message);
      const rest = this.read(this.readBytes, size - this.readBytes);
      for (let place = 1; place + ENTRY_HEAD_BYTES <= rest.length; place++) {
        const head = decodeHead(rest.subarray(place, place + ENTRY_HEAD_BYTES));
        if (head !== undefined && isWhole(head, rest.subarray(place + ENTRY_HEAD_BYTES))) return this.readBytes + place;
      }
      return undefined;
    }
  }

  private takePacked(payload: Buffer, pack: Pack): void {
    const bytes = unpack(pack.kind, payload);
    if (bytes === undefined) this.fault(pack.offset, 'packed entries');
    for (let place = 0; place < bytes.length;) {
      const head = place + ENTRY_HEAD_BYTES > bytes.length ? undefined
        : decodeHead(bytes.subarray(place, place + ENTRY_HEAD_BYTES));
      const start = place + ENTRY_HEAD_BYTES;
      if (head === undefined || !isWhole(head, bytes.subarray(start))) {
        this.fault(pack.offset, 'whole packed entries');
      }
      this.take(head.kind, bytes.subarray(start, start + head.sizeBytes), start, pack);
      place = start + head.sizeBytes;
    }
  }

  private take(kind: number, payload: Buffer, offset: number, pack: Pack | undefined): void {
    switch (kind) {
      case ENTRY.manifest: this.manifest = this.json(payload, offset) as unknown as RunManifest; break;
      case ENTRY.summary: this.summary = this.json(payload, offset); break;
      case ENTRY.commit: this.takeCommit(payload, offset, pack); break;
      case ENTRY.fence: {
        const { node, epoch } = this.json(payload, offset) as { node: string; epoch: number };
        this.history(node).epoch = epoch;
        break;
      }
      case ENTRY.files: {
        const piece = decodePiece(payload);
        if (piece === undefined) this.fault(offset, 'a piece of files');
        const { pieces = [] } = this.bundles.get(piece.digest) ?? {};
        pieces.push({ offset, sizeBytes: payload.length, pack });
        this.bundles.set(piece.digest, { pieces, leftBytes: piece.leftBytes });
        break;
      }
      default: this.fault(offset, `an entry of kind 1 to ${ENTRY.dense}, found ${kind}`);
    }
  }

  private takeCommit(payload: Buffer, offset: number, pack: Pack | undefined): void {
    const commit = decodeCommit(payload);
    if (commit === undefined) this.fault(offset, 'a commit');
    const { node, number, from, chain } = commit;
    const history = this.history(node);
    const count = history.end()?.number ?? 0;
    if (number !== count + 1) {
      // What follows from something that was lost is lost with it.
      if (this.salvage !== undefined) return;
      this.fault(offset, `commit ${count + 1} of ${node}, found ${number}`);
    }
    const entry = pack ?? { offset, sizeBytes: payload.length };
    const entryAt = entry.offset - ENTRY_HEAD_BYTES;
    history.add({ number, from, chain }, entryAt);
    if (this.writing) return;
    // What lies between packed entries would have to be unpacked, and in a damaged file it may be the damage.
    const gapBytes = pack === undefined && this.salvage === undefined ? GAP_BYTES : 0;
    history.cover([entryAt, entry.offset + entry.sizeBytes], gapBytes);
  }

  private json(payload: Buffer, offset: number): Json {
    try {
      return JSON.parse(payload.toString('utf8')) as Json;
    } catch {
      this.fault(offset, 'JSON text');
    }
  }

  private fault(offset: number, expected: string): never {
    throw new JournalFault('damaged', `${this.path}: offset ${offset}: expected ${expected}`);
  }
}

/** Whether the payload that a head announces is there and fits its check sum. */
function isWhole({ kind, sizeBytes, payloadSum }: EntryHead, rest: Buffer): boolean {
  return kind >= ENTRY.manifest && kind <= ENTRY.dense && sizeBytes <= rest.length
    && crc32(rest.subarray(0, sizeBytes)) === payloadSum;
}

/** What the run in a file was made of: its first entry, without a look at the rest. */
export function readManifest(path: string): RunManifest {
  const reel = new Reel(path, false, () => undefined);
  try {
    reel.readFirst();
    return reel.manifest!;
  } finally {
    reel.close();
  }
}
