// Keyed randomness: every draw is a pure function of (seed, key, draw number), so that one more draw in one
// place shifts no other, and a host's draws are the same wherever the host runs. 32-bit integer arithmetic only.

import { assert } from './assert.js';

const FNV_BASIS = 0x811c9dc5;

/** FNV-1a over the UTF-16 code units of `text`, from `basis`. */
export function hashText(text: string, basis = FNV_BASIS): number {
  let hash = basis;
  for (let i = 0; i < text.length; i++) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  }
  return hash >>> 0;
}

/** The finaliser of MurmurHash3: every input bit reaches every output bit. */
export function mix(value: number): number {
  let h = value | 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

export abstract class Draws {
  /** The next whole number from 0 to 2^32 - 1. */
  abstract word(): number;

  /**
   * The next whole number from 0 to `bound` - 1, every one equally likely (draws again rather than fold the rest in).
   */
  below(bound: number): number {
    if (!Number.isSafeInteger(bound) || bound <= 0 || bound > 0x1_0000_0000) {
      assert(false, `bound of a draw out of range: ${bound}`);
    }
    const limit = 0x1_0000_0000 - (0x1_0000_0000 % bound);
    for (;;) {
      const word = this.word();
      if (word < limit) return word % bound;
    }
  }

  /** True `numerator` times in `denominator`. */
  chance(numerator: number, denominator: number): boolean {
    return this.below(denominator) < numerator;
  }

  /** The same items in a random order (Fisher and Yates); the input stays as it is. */
  shuffled<T>(items: readonly T[]): T[] {
    const result = [...items];
    for (let last = result.length - 1; last > 0; last--) {
      const other = this.below(last + 1);
      [result[last], result[other]] = [result[other]!, result[last]!];
    }
    return result;
  }
}

/** One named sequence of draws. Its only state is the number of draws made. */
export class RandomStream extends Draws {
  private high = 0;
  private low = 0;
  private drawn = 0;

  constructor(seed: number, readonly key: string) {
    super();
    this.follow(seed);
  }

  /** From here on the draws are those of another seed; their numbers go on. */
  follow(seed: number): void {
    this.high = mix(hashText(this.key) ^ mix(seed));
    this.low = mix(hashText(this.key, 0x9e3779b9) + mix(Math.floor(seed / 0x1_0000_0000) ^ 0x5bd1e995));
  }

  /** How many draws were made so far; the next draw has this number. */
  get draws(): number {
    return this.drawn;
  }

  word(): number {
    return this.at(this.drawn++);
  }

  /** The draw of a number, whatever was drawn before: for what may be left out without a trace. */
  at(number: number): number {
    return mix(mix(this.high + Math.imul(number, 0x9e3779b1)) ^ (this.low + number));
  }
}

const CODE_OF_0 = 0x30;
const CODE_OF_A = 0x61;

/** `digits` hexadecimal digits that depend on (seed, key) alone: container ids, network ids, interface names. */
export function hexId(seed: number, key: string, digits: number): string {
  const stream = new RandomStream(seed, key);
  // Made at once: a text that grows stays a chain of its pieces, five times as large, and ids are many.
  const codes = new Array<number>(digits);
  let word = 0;
  for (let place = 0; place < digits; place++) {
    if (place % 8 === 0) word = stream.word();
    const digit = word >>> 28;
    codes[place] = digit < 10 ? CODE_OF_0 + digit : CODE_OF_A + digit - 10;
    word <<= 4;
  }
  return String.fromCharCode(...codes);
}
