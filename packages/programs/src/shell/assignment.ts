// Assignments: `name=value`, and bash's `name+=value`, `name[key]=value` and `name=(a b [key]=c)`.

import type { Operation } from '@netreel/sim';
import { ShellArray } from './arrays.js';
import type { Expander } from './expand.js';
import type { ShellState } from './state.js';
import type { Assignment, Word } from './syntax.js';

/** The assignment that a word is, if it is one. */
export function assignmentOf(word: Word, isBash: boolean): Assignment | undefined {
  const [first, ...rest] = word;
  if (first?.kind !== 'text' || first.quoted) return undefined;
  const [, name, sign, text] = (isBash ? /^([A-Za-z_]\w*)(\+?=|(?=\[))([^]*)$/ : /^([A-Za-z_]\w*)(=)([^]*)$/)
    .exec(first.text) ?? [];
  if (name === undefined) return undefined;
  const value = text === '' ? rest : [{ ...first, text: text! }, ...rest];
  if (sign !== '') return { name, value, appends: sign === '+=' };
  const element = elementOf(value);
  return element === undefined ? undefined : { name, ...element };
}

/** `[key]=value`. */
function elementOf(word: Word): { readonly index: Word; readonly value: Word; readonly appends: boolean } | undefined {
  const [first, ...rest] = word;
  if (first?.kind !== 'text' || first.quoted || !first.text.startsWith('[')) return undefined;
  const parts = [{ ...first, text: first.text.slice(1) }, ...rest];
  for (const [place, part] of parts.entries()) {
    const end = part.kind === 'text' && !part.quoted ? /\]\+?=/.exec(part.text) : null;
    if (end === null || part.kind !== 'text') continue;
    return { index: [...parts.slice(0, place), { ...part, text: part.text.slice(0, end.index) }],
      value: [{ ...part, text: part.text.slice(end.index + end[0].length) }, ...parts.slice(place + 1)],
      appends: end[0] === ']+=' };
  }
  return undefined;
}

/** Carries out an assignment to an array or to one of its elements. */
export function* assignArray(state: ShellState, expander: Expander, assignment: Assignment): Operation<void> {
  const { name, index, value, elements, appends } = assignment;
  const before = state.arrayOf(name);
  const array = elements === undefined || appends ? before : new ShellArray(before.isAssociative);
  if (elements === undefined) {
    const key = index === undefined ? '0' : expander.keyIn(array, yield* expander.text(index));
    array.set(key, (appends ? array.get(key) ?? '' : '') + (yield* expander.text(value)));
  }
  for (const word of elements ?? []) {
    const keyed = elementOf(word);
    if (keyed === undefined) for (const field of yield* expander.fields([word])) array.push(field);
    else array.set(expander.keyIn(array, yield* expander.text(keyed.index)), yield* expander.text(keyed.value));
  }
  state.setArray(name, array);
}
