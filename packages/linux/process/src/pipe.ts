// A pipe of text between two processes, or from a file or terminal to a process.

import type { Outlet, TextSource } from './contract.js';
import { distinctFromWait } from './text-stream.js';

/** The capacity of a pipe, pipe(7). */
const CAPACITY = 65_536;

export class Pipe implements TextSource, Outlet {
  onRoom: (() => void) | undefined = undefined;
  onReadable: (() => void) | undefined = undefined;
  private text = '';
  /** The start of an incomplete line, which has been searched for a newline already. */
  private begun = '';
  private ended = false;
  private abandoned = false;
  private unlimited = false;
  /** The capacity grows while a longer line is in transit. */
  private capacity = CAPACITY;

  /** A source that holds `text` and then ends. */
  static of(text: string): Pipe {
    const pipe = new Pipe();
    pipe.write(text);
    pipe.end();
    return pipe;
  }

  /** Returns false if there is no reader any more. */
  write(text: string): boolean {
    if (this.abandoned) return false;
    if (text === '') return true;
    this.text += text;
    this.onReadable?.();
    return true;
  }

  get full(): boolean {
    return this.heldBytes >= this.capacity && !this.unlimited && !this.ended;
  }

  get heldBytes(): number {
    return this.begun.length + this.text.length;
  }

  private taken(): void {
    if (this.full || this.onRoom === undefined) return;
    const wake = this.onRoom;
    this.onRoom = undefined;
    wake();
  }

  /** No more text will come. */
  end(): void {
    this.ended = true;
    this.onReadable?.();
  }

  abandon(): void {
    this.abandoned = true;
    this.whole();
    this.taken();
  }

  takeLine(): { readonly line: string } | 'wait' | undefined {
    const cut = this.text.indexOf('\n');
    if (cut >= 0) {
      const line = this.begun + this.text.slice(0, cut);
      this.text = this.text.slice(cut + 1);
      this.begun = '';
      this.capacity = CAPACITY;
      this.taken();
      return { line };
    }
    if (!this.ended) {
      this.begun += this.text;
      this.text = '';
      if (this.full) this.capacity = 2 * this.heldBytes;
      this.taken();
      return 'wait';
    }
    const line = this.whole();
    return line === '' ? undefined : { line };
  }

  takeSome(length?: (text: string) => number): string | 'wait' | undefined {
    const all = this.whole();
    if (all === '') return this.ended ? undefined : 'wait';
    const text = distinctFromWait(all.slice(0, length?.(all)));
    this.text = all.slice(text.length);
    this.capacity = CAPACITY;
    this.taken();
    return text;
  }

  /** A reader that wants everything at once lifts the pipe's capacity. */
  takeAll(): { readonly text: string } | 'wait' {
    this.unlimited = true;
    this.taken();
    return this.ended ? { text: this.whole() } : 'wait';
  }

  private whole(): string {
    const text = this.begun + this.text;
    this.begun = '';
    this.text = '';
    return text;
  }
}
