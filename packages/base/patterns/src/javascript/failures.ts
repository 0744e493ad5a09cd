// Remembers the branches from which no match was found. A search that never repeats them takes time in proportion to
// the text, unless the pattern has lookarounds or backreferences.

import type { Branch } from './compile.js';

/** One page has a byte for each of this many positions. */
const PAGE = 256;
/** Keeps the keys of pages exact, for texts of up to a gigabyte. */
const STATES_MAX = 0x4000_0000;
const PAGES_MAX = 500_000;

export class Failures {
  private readonly pages = new Map<Branch, Map<number, Uint8Array>>();
  private size = 0;

  constructor(private readonly registers: readonly number[]) {}

  has(branch: Branch, position: number): boolean {
    return this.pages.get(branch)?.get(this.keyOf(branch, position))?.[position % PAGE] === 1;
  }

  add(branch: Branch, position: number): void {
    const key = this.keyOf(branch, position);
    if (key < 0) return;
    const pages = this.pages.get(branch) ?? this.pages.set(branch, new Map()).get(branch)!;
    if (!pages.has(key) && this.size++ < PAGES_MAX) pages.set(key, new Uint8Array(PAGE));
    const page = pages.get(key);
    if (page !== undefined) page[position % PAGE] = 1;
  }

  /** Each loop contributes its count, and whether its iteration is still empty. -1 if there are too many states. */
  private keyOf({ loops }: Branch, position: number): number {
    let state = 0;
    for (const { min, max, count, start } of loops) {
      state = state * ((max === Infinity ? min : max) + 1) + this.registers[count]!;
      state = 2 * state + (this.registers[start] === position ? 1 : 0);
      if (state >= STATES_MAX) return -1;
    }
    return Math.floor(position / PAGE) * STATES_MAX + state;
  }
}
