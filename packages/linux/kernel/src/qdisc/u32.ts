// The keys of u32 filters: their text in events and listings, and their test of a frame. tc-u32(8).

import { ETHERNET, type Frame, read16, read32 } from '@netreel/wire';
import type { TrafficFilterRow, U32Key } from './tables.js';

/** Such as `0a000000/ff000000 at 16`. */
export function formatU32Key({ value, mask, offset }: U32Key): string {
  return `${[value, mask].map((word) => word.toString(16).padStart(8, '0')).join('/')} at ${offset}`;
}

/** Reads what `formatU32Key` wrote, any number of times. */
export function parseU32Keys(text: string): U32Key[] {
  return [...text.matchAll(/(\w{8})\/(\w{8}) at (\d+)/g)].map(([, value, mask, offset]) => ({
    value: Number.parseInt(value!, 16),
    mask: Number.parseInt(mask!, 16),
    offset: Number(offset),
  }));
}

/** Like Linux, it reads a port at a fixed offset whatever the protocol is. */
export function selects(filter: TrafficFilterRow, { buffer, start, end, mark }: Frame): boolean {
  const { etherType, keys, classifier, markMask = -1, node } = filter;
  if (classifier === 'fw' && (mark & markMask) >>> 0 !== node) return false;
  if (etherType !== 0 && etherType !== read16(buffer, start + ETHERNET.TYPE)) return false;
  return keys.every(({ value, mask, offset }) => {
    const at = start + ETHERNET.LENGTH + offset;
    return at + 4 <= end && ((read32(buffer, at) ^ value) & mask) === 0;
  });
}
