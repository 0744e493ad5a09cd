// Finds the texts in a recording that the user typed and saved. A marker in place of one lets a drill read it back.

import { type Exchange, textOf } from './exchange.js';
import { slotsOf } from './template.js';
import { innerSlots, isOpaque, isPassword, isToken } from './values.js';

/** Words, and no address, date, path or markup, which an application would refuse a marker for. */
export const FREE_TEXT = /^\p{L}[\p{L}\d ,.!?'_-]{2,199}$/u;

/** Matches the text as a whole word. One that ends with a digit is unique enough to match anywhere. */
export const patternOf = (text: string): RegExp =>
  new RegExp(/\d$/.test(text) ? RegExp.escape(text) : `(?<![\\p{L}\\d])${RegExp.escape(text)}(?![\\p{L}\\d])`, 'u');

/** The texts in a write that a person has probably typed, the likeliest first. */
export function typedTextsOf(all: readonly Exchange[], write: Exchange): string[] {
  const [before, after] = [all.slice(0, all.indexOf(write)), all.slice(all.indexOf(write) + 1)];
  const texts = slotsOf(write.request)
    .filter(({ part, name }) => part === 'form' || part === 'json' || (part === 'path' && name === ''))
    .flatMap((slot) => [slot, ...innerSlots(slot)])
    .filter((slot) => FREE_TEXT.test(slot.value) && !isPassword(slot) && !isToken(slot))
    .flatMap(({ value, part }) => {
      const pattern = patternOf(value);
      const shows = (exchange: Exchange): boolean => pattern.test(textOf(exchange));
      // The value of a button or a choice is on the page before, and a page's address is the application's own.
      const addresses = [...before, ...(part === 'path' ? [write] : [])].map(({ request }) => request.url.href);
      if (before.some(shows) || addresses.some((each) => pattern.test(each))) return [];
      const rank = 4 * Number(after.some(shows)) + 2 * Number(value.includes(' ')) + Number(shows(write));
      return [{ value, rank: rank - 4 * Number(isOpaque(value)) }];
    })
    .sort((a, b) => b.rank - a.rank || b.value.length - a.value.length);
  return [...new Set(texts.map(({ value }) => value))];
}
