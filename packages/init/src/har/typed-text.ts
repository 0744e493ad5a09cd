// Finds the text in a recording that the user typed and saved. A marker in its place lets a drill read the write back.

import { type Exchange, isWrite, textOf } from './select.js';
import { slotsOf } from './template.js';
import { innerSlots, isOpaque, isPassword, isToken } from './values.js';

/** Words, and no address, date, path or markup, which an application would refuse a marker for. */
const FREE_TEXT = /^\p{L}[\p{L}\d ,.!?'-]{2,199}$/u;

/** Matches that text as a whole. `requests` are the repeated ones among `all`. */
export function typedTextOf(all: readonly Exchange[], requests: readonly Exchange[]): RegExp | undefined {
  const candidates = requests.filter(isWrite).flatMap((write) => {
    const [before, after] = [all.slice(0, all.indexOf(write)), all.slice(all.indexOf(write) + 1)];
    return slotsOf(write.request)
      .filter(({ part }) => part === 'form' || part === 'json')
      .flatMap((slot) => [slot, ...innerSlots(slot)])
      .filter((slot) => FREE_TEXT.test(slot.value) && !isOpaque(slot.value) && !isPassword(slot) && !isToken(slot))
      .flatMap(({ value }) => {
        const pattern = new RegExp(`(?<![\\p{L}\\d])${value.replace(/[.?]/g, '\\$&')}(?![\\p{L}\\d])`, 'u');
        const shows = (exchange: Exchange): boolean => pattern.test(textOf(exchange));
        // The value of a button or a choice is on the page before, and a page's address is the application's own.
        if (before.some(shows) || [...before, write].some(({ request }) => pattern.test(request.url.href))) return [];
        const rank = 4 * Number(after.some(shows)) + 2 * Number(value.includes(' ')) + Number(shows(write));
        return rank === 0 ? [] : [{ pattern, rank, length: value.length }];
      });
  });
  return candidates.sort((a, b) => b.rank - a.rank || b.length - a.length)[0]?.pattern;
}
