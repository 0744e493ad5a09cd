// tac, rev, nl, paste, fold and base64: small programs over whole texts. Busybox 1.35.

import { ProgramFailure, type Sys, bytesOf, textOf } from '@netreel/process';
import { MILLISECOND, type Operation } from '@netreel/sim';
import { NO_BASE64_DIGIT } from '@netreel/text';
import { type ParsedOptions, busyboxOptions } from '../../usage.js';
import { wholeNumber } from './numbers.js';
import { type TextFile, linesOf, openInput, readFiles } from './input.js';

/** Reads the files, hands them on, and says which were missing. */
function* over(sys: Sys, argv: readonly string[], plain: string, valued: string,
  print: (files: readonly TextFile[], parsed: ParsedOptions) => string): Operation<number> {
  const parsed = busyboxOptions(sys, argv, plain, valued);
  if (typeof parsed === 'number') return parsed;
  let exitCode = 0;
  const files = yield* readFiles(sys, parsed.rest, (name, reason) => {
    sys.stderr(`${argv[0]!}: ${name}: ${reason}\n`);
    exitCode = 1;
  });
  sys.stdout(print(files, parsed));
  return exitCode;
}

function terminated(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

function allLines(files: readonly TextFile[]): string[] {
  return files.flatMap(({ text }) => linesOf(text));
}

export function* tac(sys: Sys, argv: readonly string[]): Operation<number> {
  return yield* over(sys, argv, '', '', (files) =>
    files.map(({ text }) => terminated(linesOf(text).reverse())).join(''));
}

export function* rev(sys: Sys, argv: readonly string[]): Operation<number> {
  return yield* over(sys, argv, '', '', (files) => files.map(({ text }) =>
    text.replace(/[^\n]+/g, (line) => [...line].reverse().join(''))).join(''));
}

export function* nl(sys: Sys, argv: readonly string[]): Operation<number> {
  const { memory } = sys;
  return yield* over(sys, argv, 'p', 'bivws', (files, { values }) => {
    const step = wholeNumber(values.get('i') ?? '1');
    let number = wholeNumber(values.get('v') ?? '1') - step;
    const width = wholeNumber(values.get('w') ?? '6');
    memory.ask(width * files.reduce((lines, { text }) => lines + linesOf(text).length, 0));
    return terminated(allLines(files).map((line) => (values.get('b') === 'n' || (line === '' && values.get('b') !== 'a')
      ? ' '.repeat(width + (values.get('s') ?? '\t').length) + line
      : `${String(number += step).padStart(width)}${values.get('s') ?? '\t'}${line}`)));
  });
}

export function* paste(sys: Sys, argv: readonly string[]): Operation<number> {
  return yield* over(sys, argv, 's', 'd', (files, { flags, values }) => {
    const marks = [...(values.get('d') ?? '\t').replaceAll('\\t', '\t').replaceAll('\\n', '\n')
      .replaceAll('\\0', '\0')].map((mark) => mark.replace('\0', ''));
    const joinedUp = (cells: readonly string[]): string => cells.map((cell, place) =>
      (place === 0 ? cell : `${marks[(place - 1) % marks.length] ?? ''}${cell}`)).join('');
    if (flags.has('s')) return terminated(files.map(({ text }) => joinedUp(linesOf(text))));
    // Several `-` take the lines of standard input in turn.
    const shared = files.filter(({ name }) => name === '-');
    const columns = files.map((file) => (file.name !== '-' ? linesOf(file.text)
      : linesOf(shared[0]!.text).filter((_line, row) => row % shared.length === shared.indexOf(file))));
    const longest = columns.reduce((most, column) => (column.length > most ? column.length : most), 0);
    return terminated(Array.from({ length: longest },
      (_row, row) => joinedUp(columns.map((column) => column[row] ?? ''))));
  });
}

/** Piece by piece, as scripts fold /dev/urandom. */
export function* fold(sys: Sys, argv: readonly string[]): Operation<number> {
  const parsed = busyboxOptions(sys, argv.map((word) => word.replace(/^-(?=\d)/, '-w')), 'bs', 'w');
  if (typeof parsed === 'number') return parsed;
  const { flags, values, rest } = parsed;
  const width = wholeNumber(values.get('w') ?? '80', 1, FOLD_WIDTH_MAX);
  const columnAfter = (column: number, char: string): number =>
    (char === '\t' && !flags.has('b') ? column + 8 - column % 8 : column + 1);
  for (const name of rest.length === 0 ? ['-'] : rest) {
    const source = openInput(sys, name);
    if ('reason' in source) throw new ProgramFailure(`${name}: ${source.reason}`, 1);
    let [line, column] = ['', 0];
    for (let text = yield* sys.readSome(source); text !== undefined; text = yield* sys.readSome(source)) {
      let done = '';
      for (const char of text) {
        if (done.length >= FOLDED_AT_ONCE) {
          sys.stdout(done);
          done = '';
          yield* sys.sleep(FOLDING_NS);
        }
        while (char !== '\n' && line !== '' && columnAfter(column, char) > width) {
          const cut = (flags.has('s') && Math.max(line.lastIndexOf(' '), line.lastIndexOf('\t')) + 1) || line.length;
          [done, line] = [`${done}${line.slice(0, cut)}\n`, line.slice(cut)];
          column = [...line].reduce(columnAfter, 0);
        }
        [line, column] = [line + char, columnAfter(column, char)];
        if (char === '\n') [done, line, column] = [done + line, '', 0];
      }
      sys.stdout(done);
    }
    sys.stdout(line);
  }
  return 0;
}

const FOLD_WIDTH_MAX = 10_000;
/** Long input takes time, since a device has no end. */
const FOLDED_AT_ONCE = 32_768;
const FOLDING_NS = 10 * MILLISECOND;

/** At least one, however short the text. */
function piecesOf(text: string, width: number): string[] {
  const pieces = [text.slice(0, width)];
  for (let at = width; at < text.length; at += width) pieces.push(text.slice(at, at + width));
  return pieces;
}

export function* base64(sys: Sys, argv: readonly string[]): Operation<number> {
  let wrong = false;
  const exitCode = yield* over(sys, argv, 'd', 'w', (files, { flags, values }) => {
    const text = files.map((file) => file.text).join('');
    if (!flags.has('d')) {
      const width = wholeNumber(values.get('w') ?? '76');
      const digits = bytesOf(text).toBase64();
      return width === 0 || digits === '' ? digits : terminated(piecesOf(digits, width));
    }
    const bytes = decodeBase64(text.replace(/\s/g, ''));
    if (bytes !== undefined) return textOf(bytes);
    wrong = true;
    return '';
  });
  if (!wrong) return exitCode;
  sys.stderr('base64: truncated input\n');
  return 1;
}

function decodeBase64(text: string): Uint8Array | undefined {
  const digits = text.replace(/=+$/, '');
  return digits.length % 4 === 1 || digits.search(NO_BASE64_DIGIT) >= 0 ? undefined : Uint8Array.fromBase64(digits);
}
