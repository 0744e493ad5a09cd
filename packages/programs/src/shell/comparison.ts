// One comparison inside `[[ ]]`. Its words are not split, and the right side may be a pattern.

import { Glob, posixExpression } from '@netreel/patterns';
import type { Operation } from '@netreel/sim';
import { evaluateTest } from '../program/system/condition.js';
import { speaking } from './builtins.js';
import type { Shell } from './execute.js';
import type { Streams } from './state.js';
import { type Word, literalText } from './syntax.js';

export function* compare(shell: Shell, words: readonly Word[], streams: Streams): Operation<number> {
  const { expander, state, sys } = shell;
  const operator = words.length === 3 ? literalText(words[1]) : '';
  if (operator === '=~') return yield* matchExpression(shell, yield* expander.text(words[0]!), words[2]!);
  if (/^[=!]?=$/.test(operator)) {
    const text = yield* expander.text(words[0]!);
    return Number(new Glob(yield* expander.pattern(words[2]!)).matches(text, expander.effort) === (operator === '!='));
  }
  const texts: string[] = [];
  for (const word of words) texts.push(yield* expander.text(word));
  if (texts.length === 2 && texts[0] === '-v') return Number(state.textOf(texts[1]!) === undefined);
  if (state.isBash && /^-(?:eq|ne|[lg][te])$/.test(operator)) {
    for (const place of [0, 2]) texts[place] = String(expander.calculate(texts[place]!));
  }
  return evaluateTest(speaking({ sys, streams }), ['test', ...texts], `${state.name}: `);
}

function* matchExpression({ expander, state }: Shell, text: string, word: Word): Operation<number> {
  let source = '';
  for (const part of word) {
    const piece = yield* expander.text([part]);
    source += part.quoted && state.isBash ? piece.replace(/[\\.*+?^$|(){}[]/g, '\\$&') : piece;
  }
  const expression = posixExpression(source, { extended: true });
  if ('flaw' in expression) return 2;
  const match = expression.find(text, expander.effort);
  state.setList('BASH_REMATCH', match === undefined ? []
    : Array.from({ length: expression.groups + 1 }, (_, group) => match.group(group) ?? ''));
  return Number(match === undefined);
}
