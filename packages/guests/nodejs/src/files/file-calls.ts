// Calls on descriptors: opening, reading, writing and closing.

import { type Description, type Errno, OPEN, OpenFile, POLL } from '@netreel/process';
import { temporaryName, typedPath } from './names.js';
import type { Places } from './places.js';

/** Node.js has so many open itself. libuv opens everything with O_CLOEXEC. */
const NUMBERING = { least: 17, closeOnExec: true };
const PIECE_BYTES = 65_536;
/** The size of the largest file. */
const TEXT_BYTES_MAX = 256 * 1_048_576;
const BYTES_IN_TEXT = /[\udc80-\udcff]/;

/** As the library hands it over. Anything but a whole number from 0 on means the file's own offset. */
export type Position = unknown;

export class FileCalls {
  constructor(private readonly places: Places) {}

  open(given: unknown, flags: number, mode: number): number {
    const { descriptors } = this.places.node.sys;
    return this.places.call('open', given, (system, path) => {
      const description = system.open(path, flags, mode);
      return typeof description === 'string' ? description : descriptors.add(description, NUMBERING);
    });
  }

  /** `mkstemp`: the name of a new file, and its descriptor. */
  openTemporary(given: unknown): { readonly name: string; readonly number: number } {
    const { node, system, errors } = this.places;
    const prefix = typedPath(given);
    const name = temporaryName(node, prefix);
    const opened = system.open(name, OPEN.RDWR | OPEN.CREAT | OPEN.EXCL, 0o600);
    const number = typeof opened === 'string' ? opened : node.sys.descriptors.add(opened, NUMBERING);
    return { name, number: errors.check(number, { syscall: 'mkstemp', path: `${prefix}XXXXXX` }) };
  }

  close(number: number): void {
    this.places.errors.check(this.places.node.sys.descriptors.close(number), { syscall: 'close' });
  }

  /** Makes a system call on a descriptor; throws if it fails. */
  call<T>(syscall: string, number: number, call: (description: Description) => T): Exclude<T, string> {
    const { errors, node } = this.places;
    return errors.check(call(node.sys.descriptors.get(number) ?? errors.fail('EBADF', { syscall })), { syscall });
  }

  /** The same for calls that only files, folders and devices have. `otherwise`: what the others answer. */
  callOnFile(syscall: string, number: number, call: (file: OpenFile) => Errno | undefined, otherwise?: Errno): void {
    this.call(syscall, number, (description) => (description instanceof OpenFile ? call(description) : otherwise));
  }

  /** What an asynchronous read of this descriptor has to wait for, if anything. */
  awaitedInput(number: number): Description | undefined {
    const description = this.places.node.sys.descriptors.get(number);
    // A descriptor that only writes fails at once.
    return description?.poll() === 0 || (description?.kind === 'socket' && description.poll() === POLL.OUT)
      ? description
      : undefined;
  }

  /** A synchronous read cannot wait: it fails with EAGAIN while nothing has arrived. */
  read(number: number, target: Uint8Array, position: Position): number {
    const at = offsetOf(position);
    const bytes = this.call('read', number, (description) =>
      at === undefined
        ? description.read(target.length)
        : description instanceof OpenFile
          ? description.readAt(at, target.length)
          : 'ESPIPE',
    );
    target.set(bytes);
    return bytes.length;
  }

  /** Fills one buffer after the other, until one is not filled. */
  readEach(number: number, targets: readonly Uint8Array[], position: Position): number {
    const at = offsetOf(position);
    let total = 0;
    for (const target of targets) {
      if (total > 0 && this.awaitedInput(number) !== undefined) break;
      const count = this.read(number, target, at === undefined ? at : at + total);
      total += count;
      if (count < target.length) break;
    }
    return total;
  }

  write(number: number, bytes: Uint8Array, position: Position): number {
    const at = offsetOf(position);
    return this.call('write', number, (description) => {
      if (description instanceof OpenFile) {
        return at === undefined ? description.write(bytes) : description.writeAt(at, bytes);
      }
      if (at !== undefined) return 'ESPIPE';
      const { budget, digest } = this.places.node;
      budget.wrote(bytes.length);
      digest.bytes(bytes);
      return description.writeAll(bytes) ?? bytes.length;
    });
  }

  /** All of a file as UTF-8, or what is left of one that is open. */
  readText(given: unknown, flags: number): string {
    const { tree } = this.places;
    const path = typeof given === 'number' || flags !== OPEN.RDONLY ? undefined : typedPath(given);
    // The usual way needs no descriptor.
    const isPlain = path !== undefined && path === this.places.absolute(path) && !/^\/(?:dev|proc)\//.test(path);
    // One text for all programs that read it: what is compiled of it is found by it.
    const text = isPlain && tree.digest?.(path) !== undefined ? tree.read(path) : undefined;
    if (text !== undefined && !BYTES_IN_TEXT.test(text)) return text;
    const bytes =
      (isPlain ? tree.bytes(path) : undefined) ?? this.using(given, flags, 0o666, (number) => this.readToEnd(number));
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  }

  /** Calls `work` with a descriptor: the given one, or one that is opened and closed for it. */
  using<T>(given: unknown, flags: number, mode: number, work: (number: number) => T): T {
    if (typeof given === 'number') return work(given);
    const number = this.open(given, flags, mode);
    try {
      return work(number);
    } finally {
      this.close(number);
    }
  }

  private readToEnd(number: number): Uint8Array {
    const pieces: Uint8Array[] = [];
    for (let total = 0; pieces.at(-1)?.length !== 0; total += pieces.at(-1)!.length) {
      // A device without end would fill the memory of the whole lab.
      if (total > TEXT_BYTES_MAX) this.places.errors.fail('ENOMEM', { syscall: 'read' });
      pieces.push(this.call('read', number, (description) => description.read(PIECE_BYTES)));
    }
    return pieces.length === 2 ? pieces[0]! : Buffer.concat(pieces);
  }
}

function offsetOf(position: Position): number | undefined {
  if (typeof position === 'bigint') return position < 0n ? undefined : Number(position);
  return Number.isSafeInteger(position) && (position as number) >= 0 ? (position as number) : undefined;
}
