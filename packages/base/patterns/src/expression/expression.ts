// A regular expression that is ready to search.

import type { Effort } from '../effort.js';
import { Backtracking } from './backtrack.js';
import { compile } from './compile.js';
import { type PosixOptions, parsePosix } from './posix.js';
import { type Marks, Search } from './search.js';
import type { PatternFlaw, Tree } from './tree.js';

export interface Match {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** By number; 0 is the whole match. Undefined for a group that took no part. */
  group(number: number): string | undefined;
}

export class Expression {
  private constructor(
    private readonly search: Search | Backtracking,
    readonly groups: number,
  ) {}

  static of(tree: Tree): Expression | PatternFlaw {
    const compiled = compile(tree);
    if ('flaw' in compiled) return compiled;
    return new Expression(compiled.refersBack ? new Backtracking(compiled) : new Search(compiled), tree.groups);
  }

  /** The leftmost longest match at `from` or behind it; none either when `effort` is spent. */
  find(text: string, effort: Effort, from = 0): Match | undefined {
    const marks = this.search.run(text, from, effort, false);
    return marks === undefined ? undefined : new Found(text, marks);
  }

  /** One match after the other. `adjacent`: with an empty one where another has just ended, as awk has it and sed has
   * not. */
  *all(text: string, effort: Effort, adjacent = false): Generator<Match, void> {
    let ended = -1;
    for (let from = 0; from <= text.length;) {
      const match = this.find(text, effort, from);
      if (match === undefined) return;
      const isEmpty = match.to === match.from;
      if (!isEmpty || adjacent || match.to !== ended) yield match;
      ended = match.to;
      from = isEmpty ? match.to + ((text.codePointAt(match.to) ?? 0) > 0xffff ? 2 : 1) : match.to;
    }
  }

  /** Whether there is a match at all. */
  matches(text: string, effort: Effort): boolean {
    return this.search.run(text, 0, effort, true) !== undefined;
  }
}

export class Found implements Match {
  constructor(
    private readonly source: string,
    private readonly marks: Marks,
  ) {}

  get text(): string {
    return this.source.slice(this.from, this.to);
  }

  get from(): number {
    return this.marks[0]!;
  }

  get to(): number {
    return this.marks[1]!;
  }

  group(number: number): string | undefined {
    const from = this.marks[2 * number] ?? -1;
    return from < 0 ? undefined : this.source.slice(from, this.marks[2 * number + 1]);
  }
}

/** A POSIX expression; the mistake in it when it is none. */
export function posixExpression(source: string, options: PosixOptions = {}): Expression | PatternFlaw {
  const tree = parsePosix(source, options);
  return 'flaw' in tree ? tree : Expression.of(tree);
}
