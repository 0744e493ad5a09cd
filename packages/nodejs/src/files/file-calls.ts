// Opening, reading and writing files.

import { constants } from 'node:fs';
import { type TextSource, bytesOf, textOf } from '@netreel/process';
import { StandardStream } from '../process/standard.js';
import type { Places } from './places.js';
import { OpenFile } from './open-files.js';

const { O_CREAT, O_EXCL, O_TRUNC, O_DIRECTORY, O_NOFOLLOW } = constants;
const INPUT = 0;
const OUTPUT = 1;
const ERRORS = 2;
/** Files that are the program's own streams. */
const STREAMS: ReadonlyMap<string, number> = new Map([['stdin', INPUT], ['stdout', OUTPUT], ['stderr', ERRORS]]
  .flatMap(([name, number]) => [[`/dev/${name}`, number], [`/proc/self/fd/${number}`, number],
    [`/dev/fd/${number}`, number]] as [string, number][]));

const BYTES_IN_TEXT = /[\udc80-\udcff]/;

type Position = number | bigint | null | undefined;

export class FileCalls {
  private readonly streams = new Map<number, number>();
  private input: StandardStream | undefined = undefined;

  constructor(private readonly places: Places) {}

  open(given: unknown, flags: number, mode: number): number {
    const { places } = this;
    const { tree, errors, node } = places;
    const { typed, path } = places.at(given);
    const asked = { syscall: 'open', path: typed };
    const stream = STREAMS.get(path);
    if (stream !== undefined) {
      const number = places.open.add(new OpenFile(tree, path, typed, flags));
      this.streams.set(number, stream);
      return number;
    }
    const found = places.seen(path);
    if (found === undefined) {
      if ((flags & O_CREAT) === 0 || tree.trouble(path) !== 'No such file or directory') places.lost(path, asked);
      if ((flags & O_EXCL) !== 0 && tree.readLink(path) !== undefined) errors.fail('EEXIST', asked);
      errors.check(tree.write(path, ''), asked);
      const wanted = mode & ~node.umask & 0o7777;
      if (tree.stat(path)!.mode !== wanted) tree.setMode(path, wanted);
    } else {
      const writes = (flags & 3) !== 0;
      if ((flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0) errors.fail('EEXIST', asked);
      if ((flags & O_NOFOLLOW) !== 0 && tree.readLink(path) !== undefined) errors.fail('ELOOP', asked);
      if (found.kind === 'folder' && (writes || (flags & O_CREAT) !== 0)) errors.fail('EISDIR', asked);
      if (found.kind !== 'folder' && (flags & O_DIRECTORY) !== 0) errors.fail('ENOTDIR', asked);
      if (found.kind === 'socket') errors.fail('ENXIO', asked);
      if (found.kind === 'file' && !writes) errors.check(tree.trouble(path), asked);
      if (writes && !places.mayWrite(path)) errors.fail('EACCES', asked);
      if ((flags & O_TRUNC) !== 0 && found.sizeBytes > 0) errors.check(tree.resize(path, 0), asked);
    }
    return places.open.add(new OpenFile(tree, places.realPath(path), typed, flags));
  }

  close(number: number): void {
    this.streams.delete(number);
    if (!this.places.open.close(number) && number > ERRORS) this.places.errors.fail('EBADF', { syscall: 'close' });
  }

  opened(number: number, syscall: string): OpenFile {
    return this.places.open.get(number) ?? this.places.errors.fail('EBADF', { syscall });
  }

  /** Writes for a child process that has this descriptor as its output, also after this program has closed it. */
  writerTo(number: number): (text: string) => void {
    const { sys } = this.places.node;
    const stream = this.streamOf(number);
    if (stream !== undefined) return (text) => (stream === ERRORS ? sys.stderr(text) : sys.stdout(text));
    const file = this.opened(number, 'spawn');
    return (text) => {
      const bytes = bytesOf(text);
      const at = file.appends ? file.sizeBytes : file.at;
      if (file.write(at, bytes) === undefined) file.at = at + bytes.length;
    };
  }

  private streamOf(number: number): number | undefined {
    return number <= ERRORS ? number : this.streams.get(number);
  }

  stat(number: number, isBig: boolean): unknown {
    const { stats } = this.places;
    const stream = this.streamOf(number);
    if (stream !== undefined) {
      const isTerminal = this.places.node.sys.isTerminal(stream as 0 | 1 | 2);
      return stats.fill({ kind: isTerminal ? 'device' : 'pipe', mode: 0o620, sizeBytes: 0, modifiedAt: 0 },
        `/dev/fd/${stream}`, isBig);
    }
    const file = this.opened(number, 'fstat');
    const found = file.isRemoved ? undefined : this.places.seen(file.path);
    return stats.fill({ ...(found ?? { kind: 'file', mode: 0o644, modifiedAt: 0 }), sizeBytes: file.sizeBytes },
      file.path, isBig);
  }

  resize(number: number, sizeBytes: number): void {
    const { errors } = this.places;
    const file = this.opened(number, 'ftruncate');
    if (!file.writes) errors.fail('EINVAL', { syscall: 'ftruncate' });
    errors.check(file.resize(sizeBytes), { syscall: 'ftruncate' });
  }

  read(number: number, buffer: Uint8Array, offset: number, length: number, position: Position): number {
    const { errors } = this.places;
    // A view of this realm: the buffer is the program's.
    const target = new Uint8Array(buffer.buffer, buffer.byteOffset + offset, length);
    if (this.streamOf(number) === INPUT) return this.readInput(target);
    const file = this.opened(number, 'read');
    if (!file.reads) errors.fail('EBADF', { syscall: 'read' });
    const endless = this.places.tree.endless?.(file.path);
    if (endless !== undefined) return fillFrom(endless, target);
    const isPlaced = position !== null && position !== undefined && position >= 0;
    const from = isPlaced ? Number(position) : file.at;
    const piece = file.bytes(from, from + length) ?? errors.fail('EISDIR', { syscall: 'read' });
    target.set(piece);
    if (!isPlaced) file.at += piece.length;
    return piece.length;
  }

  /** The stream that an asynchronous read of this descriptor has to wait for, if any. */
  awaitedInput(number: number): StandardStream | undefined {
    return this.streamOf(number) === INPUT && !this.stdin.readable() ? this.stdin : undefined;
  }

  private get stdin(): StandardStream {
    return this.input ??= new StandardStream(this.places.node, INPUT);
  }

  /** What has arrived so far: a synchronous read cannot wait for more. */
  private receiveInput(mostBytes?: number): Uint8Array {
    return this.stdin.receive(mostBytes) ?? this.places.errors.fail('EAGAIN', { syscall: 'read' });
  }

  private readInput(target: Uint8Array): number {
    const piece = this.receiveInput(target.length);
    target.set(piece);
    return piece.length;
  }

  write(number: number, bytes: Uint8Array, position: Position): number {
    const { errors, node, tree } = this.places;
    const stream = this.streamOf(number);
    if (stream === OUTPUT || stream === ERRORS) {
      node.write(stream, textOf(bytes));
      return bytes.length;
    }
    const file = this.opened(number, 'write');
    if (!file.writes) errors.fail('EBADF', { syscall: 'write' });
    if (file.path.startsWith('/dev/')) {
      errors.check(tree.write(file.path, textOf(bytes)), { syscall: 'write' });
      return bytes.length;
    }
    const isPlaced = typeof position === 'number' || typeof position === 'bigint';
    const at = file.appends ? file.sizeBytes : isPlaced ? Number(position) : file.at;
    errors.check(file.write(at, bytes), { syscall: 'write' });
    if (!isPlaced) file.at = at + bytes.length;
    return bytes.length;
  }

  /** The same as UTF-8, in which a character stands for bytes that are none. */
  readText(given: unknown, flags: number): string {
    if (typeof given !== 'number') {
      // One text for all programs that read it: what is compiled of it is found by it.
      const { path } = this.places.at(given);
      const text = this.places.tree.digest?.(path) === undefined ? undefined : this.places.tree.read(path);
      if (text !== undefined && !BYTES_IN_TEXT.test(text)) return text;
    }
    const bytes = this.readWhole(given, flags);
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  }

  /** All of a file, or of what is left of one that is open. */
  readWhole(given: unknown, flags: number): Uint8Array {
    if (typeof given === 'number') {
      if (this.streamOf(given) === INPUT) return this.restOfInput();
      const file = this.opened(given, 'read');
      const rest = file.bytes(file.at, Number.MAX_SAFE_INTEGER)
        ?? this.places.errors.fail('EISDIR', { syscall: 'read' });
      file.at += rest.length;
      return rest;
    }
    const { path } = this.places.at(given);
    // The usual way needs no descriptor.
    const bytes = flags === 0 && !path.startsWith('/dev/') ? this.places.tree.bytes(path) : undefined;
    if (bytes !== undefined) return bytes;
    const number = this.open(given, flags, 0o666);
    try {
      return this.readWhole(number, flags);
    } finally {
      this.close(number);
    }
  }

  private restOfInput(): Uint8Array {
    const pieces: Uint8Array[] = [];
    do pieces.push(this.receiveInput()); while (pieces.at(-1)!.length > 0);
    return Buffer.concat(pieces);
  }
}

function fillFrom(source: TextSource, target: Uint8Array): number {
  let done = 0;
  while (done < target.length) {
    const some = source.takeSome();
    if (some === undefined || some === 'wait' || some === '') break;
    const piece = bytesOf(some).subarray(0, target.length - done);
    target.set(piece, done);
    done += piece.length;
  }
  return done;
}
