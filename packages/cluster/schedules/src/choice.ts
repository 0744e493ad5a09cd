// Random choices that faults, operations and plans share.

import { MILLISECOND, type RandomStream, assert } from '@netreel/sim';

export type Range = readonly [least: number, most: number];

/** Moments and durations are multiples of this. */
export const GRAIN_NS = 100 * MILLISECOND;

export const pick = <T>(stream: RandomStream, items: readonly T[]): T => items[stream.below(items.length)]!;

/** 100 ms times a power of two, up to 25.6 s by default. */
export const pause = (stream: RandomStream, doublings = 8): number => (1 << stream.below(doublings + 1)) * GRAIN_NS;

/** All items half of the time, else a non-empty subset in their order. */
export function someOf<T>(stream: RandomStream, items: readonly T[]): readonly T[] {
  if (items.length < 2 || stream.chance(1, 2)) return items;
  const wanted = 1 + stream.below(items.length - 1);
  const places = stream.shuffled(items.map((_, place) => place)).slice(0, wanted);
  return items.filter((_, place) => places.includes(place));
}

export function between(stream: RandomStream, [least, most]: Range): number {
  assert(least <= most, `a range from ${least} to ${most}`);
  return least + stream.below(most - least + 1);
}

export function inGrains(stream: RandomStream, [least, most]: Range): number {
  const first = Math.ceil(least / GRAIN_NS);
  return between(stream, [first, Math.max(first, Math.floor(most / GRAIN_NS))]) * GRAIN_NS;
}

/** Log-uniform: short faults and long ones find different things. */
export function lengthOf(stream: RandomStream, [least, most]: Range): number {
  const shortest = Math.max(least, GRAIN_NS);
  let doublings = 0;
  for (let length = shortest; length * 2 <= most; length *= 2) doublings++;
  let from = shortest;
  for (let each = stream.below(doublings + 1); each > 0; each--) from *= 2;
  return inGrains(stream, [from, Math.min(from * 2, most)]);
}

export const clamped = (value: number, [least, most]: Range): number => Math.min(Math.max(value, least), most);
