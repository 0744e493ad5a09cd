// The files that a program has open, by their descriptors. A file that is renamed or removed meanwhile stays open, as
// far as this program did it.

import { constants } from 'node:fs';
import type { FileTree } from '@netreel/process';

const { O_ACCMODE = 3, O_APPEND, O_RDONLY, O_WRONLY } = constants as typeof constants & { readonly O_ACCMODE?: number };

/** Node.js has so many open itself. */
const FIRST = 17;

export class OpenFile {
  /** Where the next read or write without a position begins. */
  at = 0;
  readonly reads: boolean;
  readonly writes: boolean;
  readonly appends: boolean;
  /** Its bytes, once it has no name any more. */
  private removed: Uint8Array | undefined = undefined;

  constructor(private readonly files: FileTree, public path: string, readonly typed: string, flags: number) {
    const access = flags & O_ACCMODE;
    this.reads = access !== O_WRONLY;
    this.writes = access !== O_RDONLY;
    this.appends = (flags & O_APPEND) !== 0;
  }

  get isRemoved(): boolean {
    return this.removed !== undefined;
  }

  /** Undefined for what is no file. */
  bytes(from: number, to: number): Uint8Array | undefined {
    return this.removed?.subarray(from, to) ?? this.files.bytes(this.path, from, to);
  }

  get sizeBytes(): number {
    return this.removed?.length ?? this.files.stat(this.path)?.sizeBytes ?? 0;
  }

  /** Answers a refusal of the tree. */
  write(at: number, bytes: Uint8Array): string | undefined {
    if (this.removed === undefined) return this.files.writeBytes(this.path, at, bytes);
    if (at + bytes.length > this.removed.length) this.resize(at + bytes.length);
    this.removed.set(bytes, at);
    return undefined;
  }

  resize(sizeBytes: number): string | undefined {
    if (this.removed === undefined) return this.files.resize(this.path, sizeBytes);
    const after = new Uint8Array(sizeBytes);
    after.set(this.removed.subarray(0, sizeBytes));
    this.removed = after;
    return undefined;
  }

  /** Its name goes. */
  lose(): void {
    this.removed ??= this.files.bytes(this.path)?.slice() ?? new Uint8Array(0);
  }
}

export class OpenFiles {
  private readonly byNumber = new Map<number, OpenFile>();

  /** The lowest descriptor that is free. */
  add(file: OpenFile): number {
    let number = FIRST;
    while (this.byNumber.has(number)) number++;
    this.byNumber.set(number, file);
    return number;
  }

  get(number: number): OpenFile | undefined {
    return this.byNumber.get(number);
  }

  close(number: number): boolean {
    return this.byNumber.delete(number);
  }

  /** Before what is at a path goes. */
  removing(path: string): void {
    for (const file of this.byNumber.values()) if (file.path === path && !file.isRemoved) file.lose();
  }

  moved(from: string, to: string): void {
    for (const file of this.byNumber.values()) {
      if (file.isRemoved) continue;
      if (file.path === from || file.path.startsWith(`${from}/`)) file.path = to + file.path.slice(from.length);
    }
  }
}
