// What the framers of stream protocols share. They find where messages end, and keep no bodies.

const LINE_FEED = 0x0a;
/** Arguments of one call of `fromCharCode`. */
const PIECE_BYTES = 4096;

/** Follows one direction of a connection. */
export abstract class Framer {
  /** The stream is not of this protocol, or has left it. */
  isOpaque = false;
  /** The last call of `feed` has ended a message. */
  hasEnded = false;
  /** No byte of the next message has come. */
  isIdle = true;
  /** Bytes of a body that are passed over before `step` is called again. */
  protected skipBytes = 0;
  private partial = '';

  /** Takes the bytes from `from` on, up to the end of a message. Returns where it has stopped. */
  feed(bytes: Uint8Array, from = 0): number {
    this.hasEnded = false;
    let at = from;
    while (at < bytes.length && !this.hasEnded) {
      if (this.isOpaque) return bytes.length;
      const skipped = Math.min(this.skipBytes, bytes.length - at);
      if (skipped === 0) {
        at = this.step(bytes, at);
        continue;
      }
      at += skipped;
      if ((this.skipBytes -= skipped) === 0) this.skipped();
    }
    return at;
  }

  /** Takes at least one byte, or gives up. */
  protected abstract step(bytes: Uint8Array, at: number): number;

  /** `skipBytes` has come down to 0. */
  protected abstract skipped(): void;

  protected end(): void {
    this.hasEnded = this.isIdle = true;
  }

  /** Collects a line of at most `mostBytes`, and hands it on without its end once it is whole. */
  protected line(bytes: Uint8Array, at: number, mostBytes: number, take: (line: string) => void): number {
    const end = bytes.indexOf(LINE_FEED, at);
    const until = end < 0 ? bytes.length : end;
    if (this.partial.length + until - at > mostBytes) {
      this.isOpaque = true;
      return bytes.length;
    }
    const line = this.partial + latin1Of(bytes, at, until);
    this.partial = end < 0 ? line : '';
    if (end < 0) return until;
    take(line.endsWith('\r') ? line.slice(0, -1) : line);
    return end + 1;
  }
}

export function latin1Of(bytes: Uint8Array, from = 0, until = bytes.length): string {
  let text = '';
  for (let at = from; at < until; at += PIECE_BYTES)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, Math.min(until, at + PIECE_BYTES)));
  return text;
}
