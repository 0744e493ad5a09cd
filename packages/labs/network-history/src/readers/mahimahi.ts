// A trace of Mahimahi: in each line, the millisecond at which one packet may leave.

import type { NetworkHistory } from '@netreel/host';
import { MILLISECOND } from '@netreel/sim';
import { TableError, type Text } from '../table.js';
import { Account, EMPTY, USED, unread } from './account.js';
import { onePath } from './timing.js';

const SLOTS_MAX = 2_000_000;
const SLOT = /^\d{1,9}$/;

/** Most of its lines are whole numbers. */
export function isMahimahi(head: string): boolean {
  const lines = head.match(/^[ \t]*[^\s#].*/gm) ?? [];
  return 2 * lines.filter((line) => SLOT.test(line.trim())).length > lines.length;
}

/** Throws a TableError. */
export function readMahimahi(text: Text): NetworkHistory {
  const account = new Account('write a line for each packet, with the millisecond at which it may leave');
  const slotsMs: number[] = [];
  let latestLine = 0;
  account.lines(text, (line, number) => {
    const word = line.trim();
    if (word.startsWith('#')) return EMPTY;
    if (!SLOT.test(word)) return unread('it is no whole number');
    const [ms, latestMs = 0, earlierMs = 0] = [Number(word), slotsMs.at(-1), slotsMs.at(-2)];
    if (ms < latestMs) {
      // Two numbers that have run together make one with more digits than both of its neighbours.
      if (ms < earlierMs || `${latestMs}`.length <= word.length || slotsMs.length < 2) return unread('the time falls');
      account.count('line', unread('its time is later than the next'), latestLine);
      slotsMs[slotsMs.length - 1] = ms;
      return EMPTY;
    }
    if (slotsMs.push(ms) > SLOTS_MAX) throw new TableError(`a trace has at most ${SLOTS_MAX} lines`);
    latestLine = number;
    return USED;
  });
  return account.close(() => {
    if (!slotsMs.at(-1)) throw account.refusal('the trace must last at least 1 ms');
    return onePath('Mahimahi', slotsMs.at(-1)! * MILLISECOND, { isRoundTrip: false, bitsPerSecond: { slotsMs } });
  });
}
