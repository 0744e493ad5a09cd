// Standard input, output and errors.

import { bytesOf, textOf } from '@netreel/process';
import { ERRORS } from '../calls/errors.js';
import type { Open } from './descriptors.js';
import type { PythonProcess } from './python-process.js';

const NONE = new Uint8Array(0);

export class StandardInput implements Open {
  readonly kind = 'pipe';
  isNonblocking = false;
  private held: Uint8Array = NONE;
  private hasEnded = false;
  /** A source without end: its next piece takes time. */
  private nextAt = 0;

  constructor(private readonly process: PythonProcess) {}

  private pull(): void {
    const { process: { sys }, process } = this;
    const { stdin } = sys;
    stdin.onReadable = () => process.wake();
    if (this.held.length > 0 || this.hasEnded || sys.now() < this.nextAt) return;
    const text = stdin.takeSome();
    if (text === 'wait') return;
    if (text === undefined) this.hasEnded = true;
    else this.held = bytesOf(text);
    if (stdin.paceNs === undefined) return;
    this.nextAt = sys.now() + stdin.paceNs;
    process.alarm(this.nextAt, () => undefined);
  }

  readable(): boolean {
    this.pull();
    return this.held.length > 0 || this.hasEnded;
  }

  read(size: number): Uint8Array | undefined {
    if (!this.readable()) return undefined;
    const piece = this.held.subarray(0, size);
    this.held = this.held.subarray(piece.length);
    return piece;
  }

  write(): number { return -ERRORS.EBADF; }
  writable(): boolean { return false; }
  close(): void { this.process.sys.stdin.onReadable = undefined; }
}

export class StandardOutput implements Open {
  readonly kind = 'pipe';
  isNonblocking = false;

  constructor(private readonly process: PythonProcess, private readonly number: 1 | 2) {}

  write(bytes: Uint8Array): number {
    const text = textOf(bytes);
    if (this.number === 1) this.process.sys.stdout(text);
    else this.process.sys.stderr(text);
    this.process.wrote(bytes);
    return bytes.length;
  }

  read(): number { return -ERRORS.EBADF; }
  readable(): boolean { return false; }
  writable(): boolean { return true; }
  close(): void {}
}
