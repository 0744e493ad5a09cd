// Commands for a shell. Only the functions here make a `ShellLine`, so a name cannot enter one without its quotes.

import { shellWord, singleQuoted } from './shell-word.js';

declare const isQuoted: unique symbol;

/** A command, several, or a part of one. */
export type ShellLine = string & { readonly [isQuoted]: true };

type Part = ShellLine | false | 0 | '' | undefined;

/** Each value becomes one word, and a list one word for each item. The template must put no quotes around them. */
export const sh = (code: TemplateStringsArray, ...values: (string | number | readonly string[])[]): ShellLine =>
  values.reduce<string>(
    (line, value, place) => line + [value].flat().map(String).map(printedWord).join(' ') + code[place + 1]!,
    code[0]!,
  ) as ShellLine;

/** Joins the parts that are present. */
export const joinShell = (separator: '' | ' ' | ' && ' | '; ', parts: readonly Part[]): ShellLine =>
  parts.filter(Boolean).join(separator) as ShellLine;

/** A command's last words, after `--` if one of them looks like an option (POSIX utility syntax guideline 10). */
export const operands = (...words: string[]): string[] =>
  words.some((word) => word.startsWith('-')) ? ['--', ...words] : words;

/** A terminal acts on a pasted control character even within quotes, so that is written as `$'\ooo'`. */
function printedWord(text: string): string {
  const pieces = text.split(/([\p{Cc}\p{Zl}\p{Zp}]+)/u);
  if (pieces.length === 1) return shellWord(text);
  return pieces.map((piece, place) => (place % 2 === 0 ? piece && singleQuoted(piece) : escaped(piece))).join('');
}

const escaped = (text: string): string =>
  `$'${encodeURIComponent(text).replace(/%(..)/g, (_, hex: string) => `\\${parseInt(hex, 16).toString(8)}`)}'`;
