// Bytes that came in pieces, taken off again as lines and blocks.

import { concatBytes } from '@netreel/wire';

export class ByteQueue {
  private pieces: Uint8Array[] = [];
  private size = 0;
  /** How far the bytes were searched for the end of a line already. */
  private searched = 0;

  get length(): number {
    return this.size;
  }

  add(piece: Uint8Array): void {
    this.pieces.push(piece);
    this.size += piece.length;
  }

  /** So many bytes, or all that there are. */
  take(most: number): Uint8Array {
    const whole = this.joined();
    const taken = whole.subarray(0, most);
    this.put(whole.subarray(taken.length));
    return taken;
  }

  /** The next line without its end; undefined while it is not there yet. */
  line(): Uint8Array | undefined {
    const whole = this.joined();
    const end = whole.indexOf(LINE_FEED, this.searched);
    if (end < 0) {
      this.searched = whole.length;
      return undefined;
    }
    this.put(whole.subarray(end + 1));
    return whole.subarray(0, end > 0 && whole[end - 1] === CARRIAGE_RETURN ? end - 1 : end);
  }

  private put(rest: Uint8Array): void {
    this.pieces = rest.length === 0 ? [] : [rest];
    this.size = rest.length;
    this.searched = 0;
  }

  private joined(): Uint8Array {
    if (this.pieces.length === 1) return this.pieces[0]!;
    const whole = concatBytes(this.pieces);
    this.pieces = [whole];
    return whole;
  }
}

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
