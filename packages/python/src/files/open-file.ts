// A file or folder of the container's tree that a program has open. It stays so when its name goes.

import type { FileTree } from '@netreel/process';
import { ERRORS, refused } from '../calls/errors.js';
import type { Open } from '../process/descriptors.js';

export const APPEND = 0o2000;
const ACCESS = 3;
const WRITE_ONLY = 1;

export class OpenFile implements Open {
  isNonblocking = false;
  at = 0;
  /** Its bytes, once it has no name any more. */
  private removed: Uint8Array | undefined = undefined;

  constructor(private readonly files: FileTree, public path: string, readonly kind: 'file' | 'folder' | 'device',
    readonly flags: number) {}

  get sizeBytes(): number { return this.removed?.length ?? this.files.stat(this.path)?.sizeBytes ?? 0; }
  get isRemoved(): boolean { return this.removed !== undefined; }

  private get mayRead(): boolean { return (this.flags & ACCESS) !== WRITE_ONLY; }
  private get mayWrite(): boolean { return (this.flags & ACCESS) !== 0; }

  readAt(at: number, size: number): Uint8Array | number {
    if (!this.mayRead) return -ERRORS.EBADF;
    if (this.kind === 'folder') return -ERRORS.EISDIR;
    return this.removed?.subarray(at, at + size) ?? this.files.bytes(this.path, at, at + size) ?? new Uint8Array(0);
  }

  read(size: number): Uint8Array | number {
    const piece = this.readAt(this.at, size);
    if (typeof piece !== 'number') this.at += piece.length;
    return piece;
  }

  writeAt(at: number, bytes: Uint8Array): number {
    if (!this.mayWrite) return -ERRORS.EBADF;
    if (this.removed === undefined) return refused(this.files.writeBytes(this.path, at, bytes)) || bytes.length;
    if (at + bytes.length > this.removed.length) this.resize(at + bytes.length);
    this.removed.set(bytes, at);
    return bytes.length;
  }

  write(bytes: Uint8Array): number {
    if ((this.flags & APPEND) !== 0) this.at = this.sizeBytes;
    const count = this.writeAt(this.at, bytes);
    if (count > 0) this.at += count;
    return count;
  }

  resize(sizeBytes: number): number {
    if (!this.mayWrite) return -ERRORS.EINVAL;
    if (this.removed === undefined) return refused(this.files.resize(this.path, sizeBytes));
    const after = new Uint8Array(sizeBytes);
    after.set(this.removed.subarray(0, sizeBytes));
    this.removed = after;
    return 0;
  }

  /** Its name goes. */
  lose(): void {
    if (this.kind === 'file') this.removed ??= Uint8Array.from(this.files.bytes(this.path) ?? []);
  }

  readable(): boolean { return true; }
  writable(): boolean { return true; }
  close(): void {}
}
