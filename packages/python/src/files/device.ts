// Devices of /dev that are no files: they swallow what is written, and some have something to say without end.

import { type FileTree, bytesOf, textOf } from '@netreel/process';
import { refused } from '../calls/errors.js';
import type { Open } from '../process/descriptors.js';

export class Device implements Open {
  readonly kind = 'device';
  isNonblocking = false;

  constructor(private readonly files: FileTree, readonly path: string) {}

  read(size: number): Uint8Array {
    const source = this.files.endless?.(this.path);
    const pieces: Uint8Array[] = [];
    for (let left = size; left > 0 && source !== undefined;) {
      const some = source.takeSome();
      if (some === undefined || some === 'wait' || some === '') break;
      const piece = bytesOf(some).subarray(0, left);
      pieces.push(piece);
      left -= piece.length;
    }
    return Buffer.concat(pieces);
  }

  write(bytes: Uint8Array): number {
    return refused(this.files.write(this.path, textOf(bytes))) || bytes.length;
  }

  readable(): boolean { return true; }
  writable(): boolean { return true; }
  close(): void {}
}
