// A trace of Mahimahi: in each line, the millisecond at which one packet may leave.

import type { NetworkHistory } from '@netreel/host';
import { MILLISECOND } from '@netreel/sim';
import { TableError, type Text } from '../../links/table.js';
import { forEachLine } from '../input.js';
import { onePath } from './timing.js';

const SLOTS_MAX = 2_000_000;

/** `expected` is the message for a text of another kind. Throws a TableError. */
export function readMahimahi(text: Text, expected: string): NetworkHistory {
  const slotsMs: number[] = [];
  forEachLine(text, (line, number) => {
    const word = line.trim();
    if (word === '' || word.startsWith('#')) return;
    if (!/^\d{1,9}$/.test(word)) throw new TableError(expected, number);
    if (Number(word) < (slotsMs.at(-1) ?? 0))
      throw new TableError("the times of Mahimahi's trace must not fall", number);
    if (slotsMs.push(Number(word)) > SLOTS_MAX) throw new TableError(`a trace has at most ${SLOTS_MAX} lines`);
  });
  if (slotsMs.length === 0) throw new TableError(`the file is empty; ${expected}`);
  if (slotsMs.at(-1) === 0) throw new TableError('the trace must last at least 1 ms');
  return onePath('Mahimahi', slotsMs.at(-1)! * MILLISECOND, { isRoundTrip: false, bitsPerSecond: { slotsMs } });
}
