// Words to texts: parameters, substitutions, field splitting, file names. POSIX section 2.6.

import { type Effort, Glob } from '@netreel/patterns';
import type { Sys } from '@netreel/process';
import { type Operation, SECOND } from '@netreel/sim';
import { searching } from '../program/text/pattern.js';
import { evaluateArithmetic } from './arithmetic.js';
import type { ShellArray } from './arrays.js';
import { expandBraces } from './braces.js';
import { aroundMatches, recased, sliced, stripped } from './edits.js';
import { matchingFiles } from './glob.js';
import type { ShellState } from './state.js';
import type { List, Part, Word } from './syntax.js';

/** Texts below that are not counted. */
const LONG_TEXT = 65_536;
/** What a word costs beside its text. */
const WORD_BYTES = 32;

/** One text on its way to become a field: its pattern has what was quoted behind backslashes. */
interface Field { text: string; pattern: string }

/** `literal`: typed without quotes, so that * and ? in it mean something. `splits`: into fields, at separators. */
interface Piece { readonly value: Value; readonly literal: boolean; readonly splits: boolean }

/** What a part is worth: one text, or for "$@" several fields. */
type Value = string | readonly string[];

type Parameter = Extract<Part, { kind: 'parameter' }>;

export interface ExpanderHost {
  readonly sys: Sys;
  readonly state: ShellState;
  /** Output of a command substitution. */
  capture(list: List): Operation<string>;
  /** An expansion error: the command is not run. */
  broken(text: string): void;
}

export class Expander {
  readonly effort: Effort;

  constructor(private readonly host: ExpanderHost) {
    this.effort = searching(host.sys);
  }

  /** All fields of some words. */
  *fields(words: readonly Word[]): Operation<string[]> {
    const all: string[] = [];
    const { state, sys } = this.host;
    for (const word of state.isBash ? words.flatMap((each) => expandBraces(each, sys.memory)) : words) {
      for (const field of yield* this.wordFields(word)) {
        const files = matchingFiles(sys.files, sys.cwd, field.pattern, this.effort);
        if (files.length === 0 && state.options.has('nullglob') && /(?<!\\)[*?]/.test(field.pattern)) continue;
        for (const text of files.length > 0 ? files : [field.text]) all.push(text);
      }
    }
    return all;
  }

  /** One text, neither split nor matched with files. */
  *text(word: Word): Operation<string> {
    return (yield* this.whole(word)).text;
  }

  /** One pattern: what is quoted stands for itself. */
  *pattern(word: Word): Operation<string> {
    return (yield* this.whole(word)).pattern;
  }

  private append(field: Field, text: string, quoted: boolean): void {
    const length = field.text.length + text.length;
    if (length > LONG_TEXT) this.host.sys.memory.ask(length);
    field.text += text;
    field.pattern += quoted ? text.replace(/[\\*?[\]]/g, '\\$&') : text;
  }

  private *whole(word: Word): Operation<Field> {
    const field: Field = { text: '', pattern: '' };
    for (const { value, literal, splits } of yield* this.pieces(word, false)) {
      this.append(field, typeof value === 'string' ? value : value.join(' '), !literal && !splits);
    }
    return field;
  }

  private *wordFields(word: Word): Operation<Field[]> {
    const fields: Field[] = [];
    let current: Field | undefined;
    const close = (): void => {
      if (current !== undefined) fields.push(current);
      current = undefined;
    };
    const extend = (text: string, quoted: boolean): void => {
      current ??= { text: '', pattern: '' };
      this.append(current, text, quoted);
    };
    const pieces = yield* this.pieces(word, false);
    for (const { value, literal, splits } of pieces) {
      const { texts, opens, closes } = typeof value !== 'string' ? { texts: value, opens: false, closes: false }
        : splits ? this.split(value) : { texts: [value], opens: false, closes: false };
      if (opens) close();
      texts.forEach((text, place) => {
        if (place > 0) close();
        extend(text, !literal && !splits);
      });
      if (closes) close();
    }
    close();
    // "$@" without any arguments is nothing at all, though quoted (section 2.5.2).
    const nothing = pieces.some(({ value }) => typeof value !== 'string' && value.length === 0);
    return nothing && fields.every(({ text }) => text === '') ? [] : fields;
  }

  /** The values of a word's parts. With `inner` the word stands inside ${…}, where plain text too is split into
   * fields. */
  private *pieces(word: Word, inner: boolean): Operation<Piece[]> {
    const pieces: Piece[] = [];
    for (const [index, part] of word.entries()) {
      if (part.kind === 'parameter' && !part.quoted && /^:?[-+]$/.test(part.operator) && part.name !== '@'
        && part.name !== '*' && part.index === undefined && part.indirect !== true) {
        // What was quoted in the word after the operator stays quoted.
        const value = this.lookUp(part.name);
        const missing = value === undefined || (part.operator.startsWith(':') && value === '');
        if (missing !== part.operator.endsWith('+')) {
          for (const piece of yield* this.pieces(part.word, true)) pieces.push(piece);
        } else if (!missing && part.operator.endsWith('-')) pieces.push({ value, literal: false, splits: true });
        continue;
      }
      const plain = part.kind === 'text' && !part.quoted;
      pieces.push({ value: yield* this.value(part, index === 0), literal: plain, splits: !part.quoted
        && (!plain || inner) });
    }
    return pieces;
  }

  /** Section 2.6.5. `opens` and `closes`: a separator stands at that end. */
  split(value: string): { texts: string[]; opens: boolean; closes: boolean } {
    const separators = this.host.state.variables.get('IFS') ?? ' \t\n';
    if (separators === '' || value === '') return { texts: value === '' ? [] : [value], opens: false, closes: false };
    const blanks = [...separators].filter((char) => ' \t\n'.includes(char)).join('');
    const others = [...separators].filter((char) => !' \t\n'.includes(char));
    let [from, to] = [0, value.length];
    while (from < to && blanks.includes(value[from]!)) from++;
    while (to > from && blanks.includes(value[to - 1]!)) to--;
    const trimmed = value.slice(from, to);
    const [opens, closes] = [from > 0, to < value.length && trimmed !== ''];
    if (trimmed === '') return { texts: [], opens, closes };
    if (trimmed.length > LONG_TEXT) this.host.sys.memory.ask(trimmed.length / 2 * WORD_BYTES);
    const texts: string[] = [];
    let text = '';
    for (let at = 0; at < trimmed.length; at++) {
      if (!separators.includes(trimmed[at]!)) {
        text += trimmed[at]!;
        continue;
      }
      let marks = others.includes(trimmed[at]!) ? 1 : 0;
      while (at + 1 < trimmed.length && (blanks.includes(trimmed[at + 1]!)
        || (marks === 0 && others.includes(trimmed[at + 1]!)))) {
        if (others.includes(trimmed[++at]!)) marks++;
      }
      texts.push(text);
      text = '';
    }
    if (text !== '') texts.push(text);
    return { texts, opens, closes };
  }

  private *value(part: Part, first: boolean): Operation<Value> {
    switch (part.kind) {
      case 'text':
        if (!first || part.quoted || !/^~(?=\/|$)/.test(part.text)) return part.text;
        return part.text.replace('~', this.host.state.variables.get('HOME') ?? '~');
      case 'command': {
        const output = yield* this.host.capture(part.list);
        return part.keepsNewlines ? output : output.replace(/\n+$/, '');
      }
      case 'arithmetic':
        return String(this.calculate(yield* this.text(part.word)));
      case 'parameter':
        return yield* this.parameter(part);
    }
  }

  /** The value of an arithmetic expression. */
  calculate(source: string): number {
    const { state } = this.host;
    const element = (name: string): readonly [string, ShellArray, string] | undefined => {
      const [, array, index] = /^(\w+)\[(.*)\]$/.exec(name) ?? [];
      return array === undefined ? undefined : [array, state.arrayOf(array), this.keyIn(state.arrayOf(array), index!)];
    };
    const value = evaluateArithmetic(source, (name) => {
      const [, array, key] = element(name) ?? [];
      return array === undefined ? this.lookUp(name) : array.get(key!);
    }, (name, number) => {
      const [owner = name, array, key] = element(name) ?? [];
      array?.set(key!, String(number));
      state.replace(owner, array ?? String(number));
    });
    if (typeof value === 'number') return value;
    this.host.broken(value);
    return 0;
  }

  /** The key that a subscript means: a text, or a number that counts from the end if it is negative. */
  keyIn(array: ShellArray, subscript: string): string {
    if (array.isAssociative) return subscript;
    const index = this.calculate(subscript);
    return String(index < 0 ? array.end + index : index);
  }

  /** Only `"$@"` and `"${name[@]}"` stay several fields. */
  private *parameter(part: Parameter): Operation<Value> {
    const subscript = part.index === undefined ? undefined : yield* this.text(part.index);
    const value = yield* this.operate(part, this.subject(part, subscript));
    if (typeof value === 'string' || (part.quoted && (subscript ?? part.name) === '@')) return value;
    return value.join((this.host.state.variables.get('IFS') ?? ' ').slice(0, 1));
  }

  /** What a parameter holds before its operator applies. */
  private subject({ name, indirect, operator }: Parameter, subscript: string | undefined): Value | undefined {
    const { state } = this.host;
    if (name === '@' || name === '*') return operator === ':' ? [state.name, ...state.positional] : state.positional;
    if (subscript === undefined) return this.lookUp(indirect === true ? this.lookUp(name) ?? '' : name);
    const array = state.arrayOf(name);
    if (subscript !== '@' && subscript !== '*') return array.get(this.keyIn(array, subscript));
    return indirect === true ? array.keys() : array.values();
  }

  private *operate(part: Parameter, value: Value | undefined): Operation<Value> {
    const { state } = this.host;
    const { name, operator, word, second } = part;
    const missing = value === undefined || (value.length === 0 && (operator.startsWith(':') || value !== ''));
    const each = (edit: (text: string) => string): Value =>
      (typeof value === 'object' ? value.map(edit) : edit(value ?? ''));
    switch (operator) {
      case '':
        if (value === undefined && state.options.has('u')) this.host.broken(`${name}: parameter not set`);
        return value ?? '';
      case 'length': return String((value ?? '').length);
      case '-': case ':-': return missing ? yield* this.text(word) : value;
      case '+': case ':+': return missing ? '' : yield* this.text(word);
      case '=': case ':=': {
        if (!missing) return value;
        const set = yield* this.text(word);
        state.variables.set(name, set);
        return set;
      }
      case '?': case ':?': {
        if (!missing) return value;
        const text = yield* this.text(word);
        this.host.broken(`${name}: ${text === '' ? 'parameter not set' : text}`);
        return '';
      }
      case '#': case '##': case '%': case '%%': {
        const glob = new Glob(yield* this.pattern(word));
        return each((text) => stripped(text, glob, operator, this.effort));
      }
      case '/': case '//': case '/#': case '/%': {
        const glob = new Glob(yield* this.pattern(word));
        const replacement = yield* this.text(second ?? []);
        return each((text) => {
          const pieces = aroundMatches(text, glob, operator, this.effort);
          this.host.sys.memory.ask(pieces.length * replacement.length);
          return pieces.join(replacement);
        });
      }
      case '^': case '^^': case ',': case ',,': return each((text) => recased(text, operator));
      case ':': return sliced(value ?? '', this.calculate(yield* this.text(word)),
        second === undefined ? undefined : this.calculate(yield* this.text(second)));
    }
  }

  private lookUp(name: string): string | undefined {
    const { state, sys } = this.host;
    switch (name) {
      case '?': return String(state.status);
      case '#': return String(state.positional.length);
      case '$': return String(sys.pid);
      case '!': return state.lastBackground;
      case '-': return [...state.options].filter(({ length }) => length === 1).sort().join('');
      case '0': return state.name;
      case 'PPID': return String(sys.processes().find(({ pid }) => pid === sys.pid)?.parentPid ?? 0);
      case 'RANDOM': return String(sys.draws.below(32_768));
      case 'SECONDS':
        return state.isBash ? String(Math.floor((sys.now() - state.startedAt) / SECOND)) : state.textOf(name);
      default: return /^\d+$/.test(name) ? state.positional[Number(name) - 1] : state.textOf(name);
    }
  }
}
