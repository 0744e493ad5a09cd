// Words to commands. POSIX section 2.10.2.

import { TOO_DEEP } from '../nesting.js';
import { assignmentOf } from './assignment.js';
import { type AndOr, type Assignment, type Command, type List, type Parsed, type Pipeline, type Redirection, type Word,
  literalText } from './syntax.js';
import { WordReader } from './words.js';

const RESERVED = /(?:if|then|elif|else|fi|do|done|while|until|for|case|esac|in|function|[{}!])(?=[\s;&|()<>]|$)/y;
/** Those that begin a command, and so do not end a list. */
const OPENERS: ReadonlySet<string> = new Set(['if', 'while', 'until', 'for', 'case', '{', '!', 'function']);
/** Builtins whose arguments are assignments, and so are not split into fields. */
const DECLARATIONS: ReadonlySet<string> = new Set(['export', 'readonly', 'local', 'declare', 'typeset']);

export function parseCommands(source: string, isBash = false): Parsed {
  const parser = new Parser(source, isBash);
  const list = parser.whole();
  return parser.flaw === undefined ? { ok: true, list, incomplete: parser.incomplete }
    : { ok: false, flaw: parser.flaw, incomplete: parser.incomplete };
}

class Parser extends WordReader {
  whole(): List {
    const list = this.listUntil();
    if (!this.ended) this.unexpected();
    this.readHereDocuments();
    return list;
  }

  protected parseWhole(source: string): List {
    const inner = new Parser(source, this.isBash, this.nesting);
    const list = inner.whole();
    if (inner.flaw !== undefined) this.fail(inner.flaw, inner.incomplete);
    return list;
  }

  protected listUntil(...terminators: string[]): List {
    const list: AndOr[] = [];
    for (;;) {
      while (this.takeOperator('\n') !== undefined) continue;
      if (this.ended) return list;
      const operator = this.peekOperator();
      if (operator === ')' || operator === ';;'
        || (operator !== undefined && terminators.includes(operator))) return list;
      const word = this.peekReserved();
      if (word !== undefined && !OPENERS.has(word)) return list;
      const before = this.at;
      const first = this.pipeline();
      if (this.flaw !== undefined) return list;
      const rest: { operator: '&&' | '||'; pipeline: Pipeline }[] = [];
      for (let link = this.takeOperator('&&', '||'); link !== undefined; link = this.takeOperator('&&', '||')) {
        while (this.takeOperator('\n') !== undefined) continue;
        rest.push({ operator: link as '&&' | '||', pipeline: this.pipeline() });
      }
      const separator = this.takeOperator(';', '&', '\n');
      const text = this.source.slice(before, this.at).replace(/[&\s]+$/, '').trimStart();
      list.push({ first, rest, background: separator === '&', ...(separator === '&' ? { text } : {}) });
      if (separator === undefined || this.at === before) return list;
    }
  }

  private pipeline(): Pipeline {
    let negated = false;
    while (this.takeReserved('!')) negated = !negated;
    const commands = [this.command()];
    while (this.takeOperator('|') !== undefined) {
      while (this.takeOperator('\n') !== undefined) continue;
      commands.push(this.command());
    }
    return { negated, commands };
  }

  private command(): Command {
    return this.nested(() => this.oneCommand());
  }

  private nested(read: () => Command): Command {
    return this.nesting.within(read, () => {
      this.fail(`syntax error: ${TOO_DEEP}`);
      return { kind: 'simple', assignments: [], words: [], redirections: [] };
    });
  }

  private oneCommand(): Command {
    const word = this.peekReserved();
    if (word !== undefined && OPENERS.has(word) && word !== '!') {
      this.takeReserved(word);
      return this.compound(word);
    }
    if (this.takeMatch(/\[\[(?=\s)/y) !== undefined) {
      const test = this.comparisons('||');
      if (this.takeMatch(/\]\]/y) === undefined) this.unexpected(']]');
      return { ...test, redirections: this.redirections() };
    }
    if (this.isBash && this.takeMatch(/\(\(/y) !== undefined) {
      return { ...this.calculation(this.takeArithmetic()), redirections: this.redirections() };
    }
    if (this.takeOperator('(') !== undefined) {
      const body = this.listUntil(')');
      this.expectOperator(')');
      return { kind: 'subshell', body, redirections: this.redirections() };
    }
    return this.simple();
  }

  /** The inside of `[[ ]]` as groups of commands, in which `&&` binds tighter than `||`. */
  private comparisons(operator: '&&' | '||'): Command {
    const operand = (): Pipeline => (operator === '||' ? pipelineOf(this.comparisons('&&')) : this.comparison());
    const first = operand();
    const rest: AndOr['rest'][number][] = [];
    while (this.takeOperator(operator) !== undefined) rest.push({ operator, pipeline: operand() });
    return { kind: 'group', body: [{ first, rest, background: false }], redirections: [] };
  }

  private comparison(): Pipeline {
    while (this.takeOperator('\n') !== undefined) continue;
    const negated = this.takeReserved('!');
    if (this.takeOperator('(') !== undefined) {
      const inner = this.nested(() => this.comparisons('||'));
      this.expectOperator(')');
      return pipelineOf(inner, negated);
    }
    const words: Word[] = [];
    for (;;) {
      while (this.takeOperator('\n') !== undefined) continue;
      const sign = this.takeOperator('<', '>');
      const word = sign !== undefined ? textWord(sign) : this.source.startsWith(']]', this.at) ? undefined
        : words.length === 2 && literalText(words[1]) === '=~' ? this.readExpression() : this.readWord();
      if (word === undefined) return pipelineOf({ kind: 'comparison', words, redirections: [] }, negated);
      words.push(word);
    }
  }

  /** `((text))` is `let "text"`. */
  private calculation(text: string): Command {
    return { kind: 'simple', assignments: [], words: [textWord('let'), this.wordOf(text)], redirections: [] };
  }

  private countingLoop(): Command {
    const [start = '', test = '', next = ''] = this.takeArithmetic().split(';');
    // Negated, so that `set -e` does not take a value of 0 for a failure.
    const effect = (text: string): List => listOf(pipelineOf(this.calculation(text), true));
    const loop: Command = { kind: 'loop', until: false, step: effect(next), redirections: [],
      condition: listOf(pipelineOf(this.calculation(test.trim() || '1'))), body: this.loopBody() };
    return { kind: 'group', body: [...effect(start), ...listOf(pipelineOf(loop))], redirections: this.redirections() };
  }

  private loopBody(): List {
    while (this.takeOperator(';', '\n') !== undefined) continue;
    this.expect('do');
    const body = this.listUntil();
    this.expect('done');
    return body;
  }

  private compound(word: string): Command {
    switch (word) {
      case 'if': return this.conditional();
      case 'for': return this.forLoop();
      case 'case': return this.caseOf();
      case '{': {
        const body = this.listUntil();
        this.expect('}');
        return { kind: 'group', body, redirections: this.redirections() };
      }
      case 'function': {
        this.skipBlanks();
        const name = literalText(this.readWord());
        if (this.takeOperator('(') !== undefined) this.expectOperator(')');
        return this.functionBody(name);
      }
      default: {
        const condition = this.listUntil();
        this.expect('do');
        const body = this.listUntil();
        this.expect('done');
        return { kind: 'loop', until: word === 'until', condition, body, redirections: this.redirections() };
      }
    }
  }

  private conditional(): Command {
    const branches: { condition: List; body: List }[] = [];
    do {
      const condition = this.listUntil();
      this.expect('then');
      branches.push({ condition, body: this.listUntil() });
    } while (this.takeReserved('elif'));
    const otherwise = this.takeReserved('else') ? this.listUntil() : [];
    this.expect('fi');
    return { kind: 'if', branches, otherwise, redirections: this.redirections() };
  }

  private forLoop(): Command {
    this.skipBlanks();
    if (this.isBash && this.takeMatch(/\(\(/y) !== undefined) return this.countingLoop();
    const name = this.takeName();
    if (name === undefined) this.fail('syntax error: bad for loop variable');
    while (this.takeOperator('\n') !== undefined) continue;
    let words: Word[] | undefined;
    if (this.takeReserved('in')) {
      words = [];
      for (let word = this.readWord(); word !== undefined; word = this.readWord()) words.push(word);
    }
    return { kind: 'for', name: name ?? '', words, body: this.loopBody(), redirections: this.redirections() };
  }

  private caseOf(): Command {
    const word = this.readWord() ?? [];
    while (this.takeOperator('\n') !== undefined) continue;
    this.expect('in');
    const arms: { patterns: Word[]; body: List }[] = [];
    for (;;) {
      while (this.takeOperator('\n') !== undefined) continue;
      if (this.ended || this.takeReserved('esac')) break;
      this.takeOperator('(');
      const patterns: Word[] = [];
      do {
        const pattern = this.readWord();
        if (pattern === undefined) {
          this.unexpected();
          break;
        }
        patterns.push(pattern);
      } while (this.takeOperator('|') !== undefined);
      this.expectOperator(')');
      arms.push({ patterns, body: this.listUntil() });
      if (this.takeOperator(';;') === undefined) {
        this.expect('esac');
        break;
      }
      if (this.flaw !== undefined) break;
    }
    return { kind: 'case', word, arms, redirections: this.redirections() };
  }

  private simple(): Command {
    const assignments: Assignment[] = [];
    const declared: Assignment[] = [];
    const words: Word[] = [];
    const redirections: Redirection[] = [];
    for (;;) {
      const redirection = this.redirection();
      if (redirection !== undefined) {
        redirections.push(redirection);
        continue;
      }
      const word = this.readWord();
      if (word === undefined) break;
      const mayAssign = words.length === 0 || DECLARATIONS.has(literalText(words[0]));
      const assignment = mayAssign ? this.assignment(word) : undefined;
      if (assignment === undefined) words.push(word);
      else if (words.length === 0) assignments.push(assignment);
      else if (assignment.elements === undefined && !assignment.appends) {
        words.push(word.map((part) => ({ ...part, quoted: true })));
      } else {
        words.push(textWord(assignment.name));
        declared.push(assignment);
      }
      const [only] = word;
      if (words.length === 1 && word.length === 1 && only!.kind === 'text' && !only!.quoted
        && this.peekOperator() === '(') {
        this.takeOperator('(');
        this.expectOperator(')');
        return this.functionBody(only!.text);
      }
    }
    if (assignments.length + words.length + redirections.length === 0) this.unexpected();
    return { kind: 'simple', assignments, words, redirections, declared };
  }

  /** The assignment that `word` is or, for an array, begins. */
  private assignment(word: Word): Assignment | undefined {
    const assignment = assignmentOf(word, this.isBash);
    if (!this.isBash || assignment?.value.length !== 0 || this.takeMatch(/\(/y) === undefined) return assignment;
    const elements: Word[] = [];
    do {
      for (let each = this.readWord(); each !== undefined; each = this.readWord()) elements.push(each);
    } while (this.takeOperator('\n') !== undefined);
    this.expectOperator(')');
    return { ...assignment, elements };
  }

  private functionBody(name: string): Command {
    while (this.takeOperator('\n') !== undefined) continue;
    return { kind: 'function', name, body: this.command(), redirections: [] };
  }

  private redirections(): Redirection[] {
    const all: Redirection[] = [];
    for (let one = this.redirection(); one !== undefined; one = this.redirection()) all.push(one);
    return all;
  }

  private redirection(): Redirection | undefined {
    this.skipBlanks();
    if (this.isBash && this.takeMatch(/<<</y) !== undefined) {
      return { descriptor: 0, operator: '<<', target: [...this.readWord() ?? [], ...textWord('\n')] };
    }
    if (this.takeMatch(/<[ \t]+<\(/y) !== undefined) {
      const list = this.listUntil(')');
      this.expectOperator(')');
      return { descriptor: 0, operator: '<<', target: [{ kind: 'command', list, quoted: true, keepsNewlines: true }] };
    }
    const match = this.takeMatch(/(\d?)(<<-?|>>|>&|<[&>]?|>\|?)/y) ?? this.takeMatch(/()(&>>?)/y);
    if (match === undefined) return undefined;
    const sign = match[2]!.startsWith('<<') ? '<<' : match[2] === '>|' ? '>' : match[2]!;
    const target = this.readWord();
    if (target === undefined) this.unexpected();
    const descriptor = match[1] === '' ? (sign.startsWith('<') ? 0 : 1) : Number(match[1]);
    const redirection: Redirection = { descriptor, operator: sign as Redirection['operator'], target: target ?? [] };
    if (sign === '<<') this.announceHereDocument(redirection, target ?? [], match[2] === '<<-');
    return redirection;
  }

  private peekReserved(): string | undefined {
    this.skipBlanks();
    const before = this.at;
    const word = this.takeMatch(RESERVED)?.[0];
    this.at = before;
    return word;
  }

  private takeReserved(word: string): boolean {
    if (this.peekReserved() !== word) return false;
    this.at += word.length;
    return true;
  }

  private expect(word: string): void {
    while (this.takeOperator('\n') !== undefined) continue;
    if (this.takeReserved(word)) return;
    this.unexpected(word);
  }

  private expectOperator(operator: string): void {
    if (this.takeOperator(operator) === undefined) this.unexpected(operator);
  }

  private unexpected(expected?: string): void {
    const expecting = expected === undefined ? '' : ` (expecting "${expected}")`;
    const operator = this.peekOperator();
    if (this.ended) return this.fail(`syntax error: unexpected end of file${expecting}`, true);
    const word = this.peekReserved() ?? /[^\s;&|()<>]*/y.exec(this.source.slice(this.at))?.[0] ?? '';
    if (operator === '\n') return this.fail(`syntax error: unexpected newline${expecting}`);
    this.fail(operator === undefined && !this.isReserved(word) ? `syntax error: unexpected word${expecting}`
      : `syntax error: unexpected "${operator ?? word}"${expecting}`);
  }

  private isReserved(word: string): boolean {
    return this.peekReserved() === word;
  }
}

const textWord = (text: string): Word => [{ kind: 'text', text, quoted: true }];
const pipelineOf = (command: Command, negated = false): Pipeline => ({ negated, commands: [command] });
const listOf = (first: Pipeline): List => [{ first, rest: [], background: false }];
