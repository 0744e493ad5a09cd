// Text on its way from one process to another, or from a file or terminal into one.

import type { Outlet, TextSource } from './contract.js';

/** pipe(7): what a pipe holds. */
const CAPACITY = 65_536;

export class Pipe implements TextSource, Outlet {
  onRoom: (() => void) | undefined = undefined;
  onReadable: (() => void) | undefined = undefined;
  private text = '';
  /** In front of it: the beginning of a line, looked through already. */
  private begun = '';
  private ended = false;
  private abandoned = false;
  private unlimited = false;
  /** More than usual while a line longer than that is on its way. */
  private capacity = CAPACITY;

  /** A source that holds `text` and then ends. */
  static of(text: string): Pipe {
    const pipe = new Pipe();
    pipe.write(text);
    pipe.end();
    return pipe;
  }

  /** False when nobody reads any more. */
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
    const wanted = all.slice(0, length?.(all));
    // The word itself would be taken for the answer that there is nothing yet.
    const text = wanted === 'wait' ? wanted.slice(0, -1) : wanted;
    this.text = all.slice(text.length);
    this.capacity = CAPACITY;
    this.taken();
    return text;
  }

  /** Whoever wants all of it at once takes more than a pipe holds. */
  takeAll(): string | 'wait' {
    this.unlimited = true;
    this.taken();
    return this.ended ? this.whole() : 'wait';
  }

  private whole(): string {
    const text = this.begun + this.text;
    this.begun = '';
    this.text = '';
    return text;
  }
}
