// Passes the bytes of a connection on to a stream of text, such as standard output or a pipe.

import { MILLISECOND } from '@netreel/sim';
import type { Sys } from './contract.js';
import { TextReader, hasRawBytes } from './text-bytes.js';

/** The time for which the start of a character waits for its rest. It covers one retransmission of TCP. */
const HOLD_NS = 250 * MILLISECOND;

/**
 * Keeps a character whole that is cut between two pieces, so that logs and searches see it. The start of a character
 * may also be the last byte of a binary message, so it is held only briefly, and only while all before it was text.
 */
export class TextForwarder {
  private readonly reader = new TextReader();
  private isBinary = false;
  /** The process that wrote the held bytes. It forwards them when it ends. */
  private holder: { readonly sys: Sys; readonly cancelTimer: () => void } | undefined;

  constructor(private readonly sink: (text: string, writer: Sys) => void) {}

  write(sys: Sys, bytes: Uint8Array): void {
    this.release();
    const text = this.reader.read(bytes);
    this.isBinary ||= hasRawBytes(text);
    const forwarded = this.isBinary ? text + this.reader.end() : text;
    if (this.reader.isWithinCharacter) {
      sys.own(this);
      this.holder = { sys, cancelTimer: sys.after(HOLD_NS, () => this.close()) };
    }
    this.sink(forwarded, sys);
  }

  /** Forwards the bytes that are held. */
  close(): void {
    const writer = this.release();
    if (writer !== undefined) this.sink(this.reader.end(), writer);
  }

  private release(): Sys | undefined {
    const { holder } = this;
    this.holder = undefined;
    holder?.cancelTimer();
    holder?.sys.disown(this);
    return holder?.sys;
  }
}
