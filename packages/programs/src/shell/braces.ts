// Brace expansion of bash: `{a,b}` and `{1..9..2}`, where the braces enclose plain text.

import type { Memory } from '@netreel/process';
import type { Part, Word } from './syntax.js';

const BRACES = /\{(?:([^{},]*,[^{}]*)|(-?\d{1,15})\.\.(-?\d{1,15})(?:\.\.-?(\d{1,15}))?)\}/;
/** What a word costs. */
const WORD_BYTES = 256;

export function expandBraces(word: Word, memory: Memory): readonly Word[] {
  if (!word.some((part) => isPlain(part) && part.text.includes('{'))) return [word];
  let words: readonly Word[] = [[]];
  const extend = (count: number, partAt: (place: number) => Part): void => {
    memory.ask(words.length * count * WORD_BYTES);
    words = words.flatMap((begun) => Array.from({ length: count }, (_, place) => [...begun, partAt(place)]));
  };
  for (const part of joined(word)) {
    let rest = part;
    while (isPlain(rest)) {
      const match = BRACES.exec(rest.text);
      if (match === null) break;
      const before = rest.text.slice(0, match.index);
      const { count, at } = choicesOf(match);
      extend(count, (place) => plain(before + at(place)));
      rest = plain(rest.text.slice(match.index + match[0].length));
    }
    extend(1, () => rest);
  }
  return words;
}

function choicesOf([, list, first, last, step]: RegExpExecArray): { count: number; at: (place: number) => string } {
  const items = list?.split(',');
  if (items !== undefined) return { count: items.length, at: (place) => items[place]! };
  const span = Number(last) - Number(first);
  const stride = (Number(step) || 1) * (span < 0 ? -1 : 1);
  const width = /^0\d/.test(first!) ? Math.max(first!.length, last!.length) : 0;
  return { count: Math.floor(span / stride) + 1,
    at: (place) => String(Number(first) + place * stride).padStart(width, '0') };
}

type Plain = Part & { readonly kind: 'text'; readonly quoted: false };
const isPlain = (part: Part | undefined): part is Plain => part?.kind === 'text' && !part.quoted;
const plain = (text: string): Part => ({ kind: 'text', text, quoted: false });

/** The reader ends a part at every closing brace. */
function joined(word: Word): Word {
  const parts: Part[] = [];
  for (const part of word) {
    const last = parts.at(-1);
    if (isPlain(part) && isPlain(last)) parts[parts.length - 1] = plain(last.text + part.text);
    else parts.push(part);
  }
  return parts;
}
