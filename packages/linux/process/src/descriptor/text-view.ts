// Descriptions as simulated programs use them, which read and write text.

import type { Outlet, TextSource } from '../contract.js';
import type { Errno } from '../errno.js';
import { Pipe } from '../pipe.js';
import { bytesOf, missingBytes, textOf } from '../text-bytes.js';
import { ByteQueue } from './byte-queue.js';
import { type Description, POLL, type TextOutput } from './description.js';

const PIECE_BYTES = 65_536;

/** By source or sink, so that a shell which hands one on hands on the description behind it. */
const descriptions = new WeakMap<object, Description>();

/** The description that a source or a sink is a view of, if any. */
export function descriptionBehind(view: object): Description | undefined {
  return descriptions.get(view);
}

/** Reads ahead in pieces. What a program has not used goes to the next reader of the description. */
export class TextReading implements TextSource {
  onReadable: (() => void) | undefined = undefined;
  private readonly text = new Pipe();
  /** Was read ahead, and comes before anything that is still to be received. Empty while `text` holds any. */
  private readonly bytes = new ByteQueue();

  constructor(
    description: Description,
    private readonly receive: (mostBytes: number) => Uint8Array | Errno,
  ) {
    descriptions.set(this, description);
    description.subscribe(() => {
      if ((description.poll() & ~POLL.OUT) !== 0) this.onReadable?.();
    });
  }

  get heldBytes(): number {
    return this.text.heldBytes;
  }
  get hasReadAhead(): boolean {
    return this.text.heldBytes + this.bytes.sizeBytes > 0;
  }

  takeLine(): { readonly line: string } | 'wait' | undefined {
    return this.take(() => this.text.takeLine());
  }
  takeAll(): { readonly text: string } | 'wait' {
    return this.take(() => this.text.takeAll());
  }

  takeSome(length?: (text: string) => number): string | 'wait' | undefined {
    return this.take(() => this.text.takeSome(length));
  }

  /** The description closes with its last descriptor instead. */
  abandon(): void {}

  /** Some of what was read ahead. */
  takeBytes(mostBytes: number): Uint8Array {
    while (this.text.heldBytes > 0) this.bytes.push(bytesOf(this.text.takeSome()!));
    return this.bytes.take(mostBytes);
  }

  private take<T>(attempt: () => T | 'wait'): T | 'wait' {
    for (;;) {
      const taken = attempt();
      if (taken !== 'wait' || !this.fill()) return taken;
    }
  }

  /** False while there is nothing new. An error ends the text. */
  private fill(): boolean {
    const piece = this.bytes.sizeBytes > 0 ? this.bytes.take(Infinity) : this.receive(PIECE_BYTES);
    if (piece === 'EAGAIN') return false;
    if (typeof piece === 'string' || piece.length === 0) {
      this.text.end();
      return true;
    }
    this.bytes.push(piece);
    // A piece may end within a character.
    const rest = missingBytes(piece) === 0 ? undefined : this.receive(missingBytes(piece));
    if (typeof rest === 'object') this.bytes.push(rest);
    this.text.write(textOf(this.bytes.take(Infinity)));
    return true;
  }
}

/** Takes all text at once, and is full while some of it waits for room. */
export class TextWriting implements TextOutput, Outlet {
  onRoom: (() => void) | undefined = undefined;

  constructor(private readonly description: Description) {
    descriptions.set(this.sink, description);
    description.subscribe(() => {
      const { onRoom } = this;
      if (onRoom === undefined || this.full) return;
      this.onRoom = undefined;
      onRoom();
    });
  }

  readonly sink = (text: string): boolean => this.description.writeAll(bytesOf(text)) !== 'EPIPE';

  get outlet(): Outlet {
    return this;
  }

  get full(): boolean {
    return (this.description.poll() & ~POLL.IN) === 0;
  }
}
