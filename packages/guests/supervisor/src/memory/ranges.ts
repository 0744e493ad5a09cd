// The mapped ranges of an address space, in the order of their addresses.

import type { Backing } from '../contract.js';
import { LOWEST_ADDRESS } from '../real/layout.js';

/** What a range maps. */
export interface Source {
  /** Absent for anonymous memory. */
  readonly backing?: Backing | undefined;
  /** Present if the range is shared, and the same in all ranges that show the same memory. */
  readonly shared?: object | undefined;
  /** Such as `[heap]`. */
  readonly label?: string | undefined;
  /** Set for code of the supervisor's that takes clock readings. */
  readonly readsClockPage?: true;
}

/** Whole pages that are mapped from one source. */
export interface Range {
  readonly start: number;
  readonly end: number;
  /** Where it begins in its source. */
  readonly offset: number;
  readonly source: Source;
}

/** The source of private memory without a file. Neighbouring ranges of it are joined. */
export const ANONYMOUS: Source = {};

/** Each range holds one reference to its backing. */
export class Ranges {
  private list: Range[] = [];

  get all(): readonly Range[] {
    return this.list;
  }

  at(address: number): Range | undefined {
    const range = this.list[this.firstEndingAfter(address)];
    return range !== undefined && range.start <= address ? range : undefined;
  }

  /** The parts of ranges between two addresses. */
  within(start: number, end: number): Range[] {
    const parts: Range[] = [];
    for (let index = this.firstEndingAfter(start); (this.list[index]?.start ?? end) < end; index++) {
      parts.push(part(this.list[index]!, start, end));
    }
    return parts;
  }

  isFree(start: number, end: number): boolean {
    return (this.list[this.firstEndingAfter(start)]?.start ?? end) >= end;
  }

  isMapped(start: number, end: number): boolean {
    return this.within(start, end).reduce((sum, range) => sum + range.end - range.start, 0) === end - start;
  }

  /** The highest free place that ends at `top` or below. */
  findFree(sizeBytes: number, top: number): number | undefined {
    let end = top;
    for (let index = Math.min(this.firstEndingAfter(top), this.list.length - 1); index >= 0; index--) {
      const range = this.list[index]!;
      if (end - range.end >= sizeBytes) break;
      end = Math.min(end, range.start);
    }
    return end - sizeBytes >= LOWEST_ADDRESS ? end - sizeBytes : undefined;
  }

  /** Replaces whatever is at its addresses. */
  add(added: Range): void {
    const { source } = added;
    source.backing?.retain();
    this.remove(added.start, added.end);
    const index = this.firstEndingAfter(added.start);
    const before = this.list[index - 1];
    const after = this.list[index];
    const joins = source.backing === undefined && source.shared === undefined;
    const joinsBefore = joins && before?.source === source && before.end === added.start;
    const joinsAfter = joins && after?.source === source && after.start === added.end;
    this.list.splice(index - Number(joinsBefore), Number(joinsBefore) + Number(joinsAfter), {
      ...added,
      start: joinsBefore ? before.start : added.start,
      end: joinsAfter ? after.end : added.end,
    });
  }

  remove(start: number, end: number): void {
    const first = this.firstEndingAfter(start);
    const touched = this.list.slice(first, first + this.within(start, end).length);
    const kept = touched
      .flatMap((range) => [part(range, 0, start), part(range, end, Infinity)])
      .filter((range) => range.start < range.end);
    this.list.splice(first, touched.length, ...kept);
    for (const { source } of kept) source.backing?.retain();
    for (const { source } of touched) source.backing?.release(false);
  }

  copy(): Ranges {
    const copy = new Ranges();
    copy.list = [...this.list];
    for (const { source } of this.list) source.backing?.retain();
    return copy;
  }

  clear(isDiscarded: boolean): void {
    for (const { source } of this.list.splice(0)) source.backing?.release(isDiscarded);
  }

  private firstEndingAfter(address: number): number {
    let low = 0;
    for (let high = this.list.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.list[middle]!.end > address) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

function part(range: Range, from: number, to: number): Range {
  const start = Math.max(range.start, from);
  return { start, end: Math.min(range.end, to), offset: range.offset + start - range.start, source: range.source };
}
