// Time as programs write it: a number is milliseconds, a text has its unit.

import { EXIT, UserError } from '@netreel/errors';
import { MILLISECOND } from '@netreel/sim';
import { readDuration } from '@netreel/text';

/** A span of virtual time: a number of milliseconds, or a string with a unit, such as `'200us'`, `'1.5s'` or `'2m'`. */
export type Duration = number | `${number}${'ns' | 'us' | 'ms' | 's' | 'm' | 'h'}`;

/** In nanoseconds; a mistake is told under `key`. */
export function nanosecondsOf(key: string, given: Duration): number {
  const read =
    typeof given === 'number'
      ? ofMilliseconds(given)
      : typeof given === 'string'
        ? readDuration(given)
        : { problem: `expected milliseconds or a string such as '5s', not ${JSON.stringify(given)}` };
  if (typeof read === 'number') return read;
  throw new UserError(EXIT.wrong, `${key}: ${read.problem}`);
}

function ofMilliseconds(given: number): number | { readonly problem: string } {
  const ns = Math.round(given * MILLISECOND);
  if (ns < 0) return { problem: `${given} is negative` };
  return Number.isSafeInteger(ns) ? ns : { problem: `${given} is not a valid number of milliseconds` };
}

/** In milliseconds, as programs count. */
export const millisecondsOf = (ns: number): number => ns / MILLISECOND;
