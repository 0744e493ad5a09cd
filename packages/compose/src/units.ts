// Durations and sizes as Compose reads them.

import { parseDuration } from '@netreel/sim';
import { refuse } from './error.js';

const HOURS_OF = { d: 24, w: 168 };
const SIZE = /^\+?((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?) ?(?:([kmgtp])(?:i?b)?|b)?$/;

/** Reads a duration of Go, which in Compose may also have days and weeks. */
export function nanosecondsOf(text: string): number {
  const inHours = text.replace(/^[-+]/, '').replace(/(?<![\d.])([\d.]+)([dw])/g,
    (_, count: string, unit: 'd' | 'w') => `${Number(count) * HOURS_OF[unit]}h`);
  const nanoseconds = parseDuration(inHours) ?? refuse(`invalid duration ${JSON.stringify(text)}`);
  return text.startsWith('-') ? -nanoseconds : nanoseconds;
}

/** Reads a size such as `1.5g`. Units are powers of 1024. */
export function readBytes(text: string): number {
  const [, count, unit = 'b'] = SIZE.exec(text.toLowerCase()) ?? refuse(`invalid size ${JSON.stringify(text)}`);
  return Math.floor(Number(count) * Number(1n << BigInt(10 * 'bkmgtp'.indexOf(unit))));
}
