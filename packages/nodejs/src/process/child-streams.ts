// Pipes to and from a program that this one has started.

import type { Errno, StreamSocket } from '@netreel/kernel';
import { Pipe, type RunOptions, bytesOf, textOf } from '@netreel/process';

/** What a reader that lags behind leaves waiting at the most. */
const CAPACITY_BYTES = 65_536;

/** The near end of a child's standard input. */
export class ChildInput implements StreamSocket {
  onReadable: (() => void) | undefined = undefined;
  onWritable: (() => void) | undefined = undefined;
  /** What the child reads from. */
  readonly source = new Pipe();
  private hasEnded = false;

  send(bytes: Uint8Array): number | Errno {
    if (this.hasEnded) return 'EPIPE';
    if (this.source.full) {
      this.source.onRoom = () => this.onWritable?.();
      return 0;
    }
    return this.source.write(textOf(bytes)) ? bytes.length : 'EPIPE';
  }

  writable(): boolean { return !this.source.full; }
  readable(): boolean { return false; }
  receive(): undefined { return undefined; }
  takeError(): undefined { return undefined; }

  shutdown(): undefined {
    this.hasEnded = true;
    this.source.end();
  }

  close(): void { this.shutdown(); }
}

/** The near end of a child's output. */
export class ChildOutput implements StreamSocket {
  onReadable: (() => void) | undefined = undefined;
  onWritable: (() => void) | undefined = undefined;
  /** Called when there is room again: the child has to wait for it. */
  onRoom: (() => void) | undefined = undefined;
  private readonly pieces: Uint8Array[] = [];
  private heldBytes = 0;
  private hasEnded = false;
  private isClosed = false;

  /** For the child: false when nobody reads any more. */
  readonly take: NonNullable<RunOptions['stdout']> = (text) => {
    if (this.isClosed) return false;
    const piece = bytesOf(text);
    this.pieces.push(piece);
    this.heldBytes += piece.length;
    this.onReadable?.();
    return true;
  };

  get full(): boolean { return this.heldBytes >= CAPACITY_BYTES && !this.isClosed; }

  /** The child has ended. */
  end(): void {
    this.hasEnded = true;
    this.onReadable?.();
  }

  readable(): boolean { return this.pieces.length > 0 || this.hasEnded; }

  receive(): Uint8Array | undefined {
    const piece = this.pieces.shift();
    if (piece === undefined) return this.hasEnded ? new Uint8Array(0) : undefined;
    this.heldBytes -= piece.length;
    if (!this.full) this.onRoom?.();
    return piece;
  }

  send(): Errno { return 'EPIPE'; }
  writable(): boolean { return false; }
  takeError(): undefined { return undefined; }
  shutdown(): undefined { return undefined; }

  close(): void {
    this.isClosed = true;
    this.onRoom?.();
  }
}
