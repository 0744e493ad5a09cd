// echo and printf.

import type { Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { usage } from '../../usage.js';
import { formatText } from './awk/value.js';
import { poured } from './poured.js';

export function* echo(sys: Sys, argv: readonly string[]): Operation<number> {
  sys.stdout(echoed(argv));
  return 0;
}

/** -n, -e and -E in any mixture, as long as a word consists of them alone. */
export function echoed(argv: readonly string[]): string {
  let at = 1;
  let newline = true;
  let escapes = false;
  for (; /^-[neE]+$/.test(argv[at] ?? ''); at++) {
    for (const option of argv[at]!.slice(1)) {
      if (option === 'n') newline = false;
      else escapes = option === 'e';
    }
  }
  const text = argv.slice(at).join(' ');
  const { out, stopped } = escapes ? unescaped(text) : { out: text, stopped: false };
  return newline && !stopped ? `${out}\n` : out;
}

const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['a', '\x07'], ['b', '\b'], ['e', '\x1b'], ['f', '\f'], ['n', '\n'], ['r', '\r'], ['t', '\t'], ['v', '\v'],
    ['\\', '\\'], ['"', '"'],
]);

/** Backslash sequences; `\c` stops everything behind it. */
export function unescaped(text: string): { readonly out: string; readonly stopped: boolean } {
  let out = '';
  for (let at = 0; at < text.length; at++) {
    if (text[at] !== '\\' || at + 1 === text.length) {
      out += text[at]!;
      continue;
    }
    const next = text[at + 1]!;
    const number = /^(?:x([0-9a-fA-F]{1,2})|0?([0-7]{1,3}))/.exec(text.slice(at + 1, at + 5));
    if (next === 'c') return { out, stopped: true };
    if (ESCAPES.has(next)) {
      out += ESCAPES.get(next)!;
      at++;
    } else if (number !== null) {
      out += String.fromCharCode(number[1] !== undefined ? Number.parseInt(number[1], 16)
        : Number.parseInt(number[2]!, 8) & 255);
      at += number[0].length;
    } else {
      out += '\\';
    }
  }
  return { out, stopped: false };
}

export function* printf(sys: Sys, argv: readonly string[], prefix = 'printf: '): Operation<number> {
  const format = argv[1];
  if (format === undefined) {
    if (prefix === 'printf: ') return usage(sys, 'printf');
    sys.stderr(`${prefix}usage: printf FORMAT [ARGUMENT...]\n`);
    return 2;
  }
  const wrong = /%[-0+ #]*(?:\*|\d*)(?:\.(?:\*|\d+))?([^-0+ #*.\dsdiuxXocbeEfFgG%])/.exec(format.replaceAll('%%', ''));
  if (wrong !== null) {
    sys.stderr(`${prefix}${format}: invalid format\n`);
    return 1;
  }
  const words = argv.slice(2);
  let exitCode = 0;
  // The format is used again as long as words are left.
  for (let at = 0; ;) {
    const before = at;
    const { pieces, stopped, next } = formatted(format, words, at, (word) => {
      sys.stderr(`${prefix}invalid number '${word}'\n`);
      exitCode = 1;
    });
    at = next;
    for (const piece of pieces) {
      if (typeof piece === 'string') sys.stdout(piece);
      else yield* poured(sys, piece.char, piece.count);
    }
    if (stopped || at === before || at >= words.length) break;
    if (sys.usesProcessor(1)) yield* sys.yieldProcessor();
  }
  return exitCode;
}

/** A text, or one character many times. */
type Piece = string | { readonly char: string; readonly count: number };

/** What is padded further than this is written piece by piece. */
const WIDTH_AT_ONCE = 65_536;

function formatted(format: string, words: readonly string[], from: number, complain: (word: string) => void):
  { readonly pieces: readonly Piece[]; readonly stopped: boolean; readonly next: number } {
  const pieces: Piece[] = [];
  let text = '';
  let next = from;
  const add = (piece: Piece): void => {
    if (typeof piece === 'string') {
      text += piece;
      return;
    }
    pieces.push(text, piece);
    text = '';
  };
  const { out, stopped } = unescaped(format);
  const conversions = /%(?:%|([-0+ #]*)(\*|\d*)(?:\.(\*|\d*))?([a-zA-Z]))/g;
  let copied = 0;
  for (const match of out.matchAll(conversions)) {
    add(out.slice(copied, match.index));
    copied = match.index + match[0].length;
    const [whole, flags = '', width = '', precision, kind = ''] = match;
    if (whole === '%%') {
      add('%');
      continue;
    }
    const wide = width === '*' ? numberOf(words[next++] ?? '', complain) : Number(width);
    const exact = precision === '*' ? String(numberOf(words[next++] ?? '', complain)) : precision;
    const word = words[next++] ?? '';
    const read = kind === 'b' ? unescaped(word) : { out: word, stopped: false };
    const isText = 'bsc'.includes(kind);
    const value = isText ? read.out : numberOf(word, complain, /[eEfFgG]/.test(kind));
    const plain = `${dotted(exact)}${kind === 'b' ? 's' : kind}`;
    // A real one cannot write more than C's int counts.
    if (Math.abs(wide) > INT_MAX) return { pieces, stopped: true, next };
    if (Math.abs(wide) <= WIDTH_AT_ONCE) {
      add(formatText(`%${flags}${wide < 0 ? '-' : ''}${Math.abs(wide)}${plain}`, [value]));
    } else {
      padded(flags, wide, formatText(`%${flags.replace(/[-0]/g, '')}${plain}`, [value])).forEach(add);
    }
    if (read.stopped) return { pieces: [...pieces, text], stopped: true, next };
  }
  add(out.slice(copied));
  return { pieces: [...pieces, text], stopped, next };
}

const INT_MAX = 2_147_483_647;

function padded(flags: string, wide: number, text: string): Piece[] {
  const padding = { char: ' ', count: Math.abs(wide) - text.length };
  if (flags.includes('-') || wide < 0) return [text, padding];
  if (!flags.includes('0')) return [padding, text];
  const sign = /^[-+ ]?/.exec(text)![0];
  return [sign, { ...padding, char: '0' }, text.slice(sign.length)];
}

function dotted(precision: string | undefined): string {
  return precision === undefined ? '' : `.${precision}`;
}

/** Decimal, octal, hexadecimal, or a character behind a quote. */
function numberOf(word: string, complain: (word: string) => void, fractions = false): number {
  if (word === '') return 0;
  if (word.startsWith("'") || word.startsWith('"')) return word.codePointAt(1) ?? 0;
  if (/^[-+]?0[0-7]+$/.test(word)) return Number.parseInt(word, 8);
  if (/^[-+]?0[xX][0-9a-fA-F]+$/.test(word)) return Number.parseInt(word, 16);
  if (/^[-+]?\d{1,19}$/.test(word)) return Number(word);
  if (fractions && /^[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(word)) return Number(word);
  complain(word);
  return Number(/^[-+]?\d+/.exec(word)?.[0] ?? 0);
}
