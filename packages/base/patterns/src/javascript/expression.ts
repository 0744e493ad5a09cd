// A regular expression in JavaScript's syntax and with its results, whose search always ends.

import { type AST, RegExpParser, visitRegExpAST } from '@eslint-community/regexpp';
import { Found, type Match } from '../expression/expression.js';
import { NESTING_MAX } from '../expression/tree.js';
import { type Program, compile } from './compile.js';
import { Search } from './search.js';

/** A search gets the first figure, and the second for each character of its text, up to the third. */
const [STEPS_MIN, STEPS_PER_CHARACTER, STEPS_MAX] = [1_000_000, 1000, 500_000_000];
const SOURCE_LENGTH_MAX = 65_536;
const CACHED_MAX = 256;
const SHOWN_LENGTH_MAX = 80;

/** A search was given up, so neither a match nor its absence is known. */
class SearchLimitError extends Error {}

export class JavaScriptExpression {
  constructor(
    private readonly program: Program,
    private readonly source: string,
  ) {}

  matches(text: string): boolean {
    return this.find(text) !== undefined;
  }

  find(text: string): Match | undefined {
    const marks = this.searchOf(text).find(0);
    return marks && new Found(text, marks);
  }

  all(text: string): Match[] {
    const search = this.searchOf(text);
    const matches: Match[] = [];
    for (let marks = search.find(0); marks !== undefined;) {
      const match = new Found(text, marks);
      matches.push(match);
      marks = search.find(match.to === match.from ? search.behind(match.to) : match.to);
    }
    return matches;
  }

  private searchOf(text: string): Search {
    return new Search(this.program, text, Math.min(STEPS_MIN + STEPS_PER_CHARACTER * text.length, STEPS_MAX), () => {
      const shown = this.source.length > SHOWN_LENGTH_MAX ? `${this.source.slice(0, SHOWN_LENGTH_MAX)}…` : this.source;
      throw new SearchLimitError(`/${shown}/ takes too many steps on ${text.length} characters; simplify the pattern`);
    });
  }
}

const cached = new Map<string, JavaScriptExpression>();

/** Throws a `SyntaxError` as `RegExp` does. The flags `i`, `m`, `s` and `u` take effect. */
export function javascriptExpression(source: string, flags = ''): JavaScriptExpression {
  const key = `${flags}/${source}`;
  if (!cached.has(key)) {
    if (cached.size === CACHED_MAX) cached.clear();
    cached.set(key, new JavaScriptExpression(programOf(source, flags), source));
  }
  return cached.get(key)!;
}

/** The result of `work`, or the reason why one of its searches was given up. */
export function unlessGivenUp<Result>(work: () => Result, instead: (reason: string) => Result): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof SearchLimitError) return instead(error.message);
    throw error;
  }
}

function programOf(source: string, flags: string): Program {
  if (source.length > SOURCE_LENGTH_MAX) throw new SyntaxError(`it has more than ${SOURCE_LENGTH_MAX} characters`);
  // The constructor only checks the syntax, so users get JavaScript's own messages.
  const { unicode, flags: given } = new RegExp(source, flags);
  if (nestingOf(source) > NESTING_MAX) throw new SyntaxError(`it has more than ${NESTING_MAX} nested groups`);
  const pattern = new RegExpParser().parsePattern(source, 0, source.length, { unicode });
  const groups: AST.CapturingGroup[] = [];
  visitRegExpAST(pattern, { onCapturingGroupEnter: (group) => groups.push(group) });
  return compile(pattern, groups, given.replace(/[^imsu]/g, ''));
}

function nestingOf(source: string): number {
  let [depth, deepest] = [0, 0];
  for (const [token] of source.matchAll(/\\[^]|\[(?:\\[^]|[^\]\\])*\]|[()]/g)) {
    if (token === '(') deepest = Math.max(deepest, ++depth);
    else if (token === ')') depth--;
  }
  return deepest;
}
