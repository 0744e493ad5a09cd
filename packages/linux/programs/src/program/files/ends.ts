// head and tail: the first and last lines or bytes; tail -f waits for more. Busybox 1.35.

import { type Sys, type TextSource, absolutePath, byteCount, byteSlice } from '@netreel/process';
import { type Operation, SECOND } from '@netreel/sim';
import { type ParsedOptions, busyboxOptions } from '../../usage.js';
import { isStandardInput, readFile, readFiles, readInput } from '../text/input.js';
import { seconds } from '../text/numbers.js';

interface Amount { readonly count: number; readonly fromOtherEnd: boolean; readonly bytes: boolean }

export function* head(sys: Sys, argv: readonly string[]): Operation<number> {
  const parsed = busyboxOptions(sys, oldStyle(argv), 'qv', 'nc');
  if (typeof parsed === 'number') return parsed;
  const amount = amountOf(sys, 'head', parsed, '-');
  if (amount === undefined) return 1;
  const { rest, flags } = parsed;
  const titles = (rest.length > 1 && !flags.has('q')) || flags.has('v');
  let exitCode = 0;
  let shown = 0;
  for (const name of rest.length === 0 ? ['-'] : rest) {
    const title = titles ? `${shown > 0 ? '\n' : ''}==> ${name === '-' ? 'standard input' : name} <==\n` : '';
    if (isStandardInput(name) && !amount.fromOtherEnd) {
      sys.stdout(title);
      yield* firstOfInput(sys, amount);
      shown++;
      continue;
    }
    const endless = sys.files.endless?.(absolutePath(sys.cwd, name));
    if (endless !== undefined) {
      sys.stdout(title);
      yield* firstOfInput(sys, amount, endless);
      shown++;
      continue;
    }
    const text = yield* readInput(sys, name);
    if (typeof text === 'string') {
      sys.stdout(title + firstOf(text, amount));
      shown++;
    } else {
      sys.stderr(text.reason === 'Is a directory' ? `head: read error: ${text.reason}\n`
        : `head: ${name}: ${text.reason}\n`);
      exitCode = 1;
    }
  }
  return exitCode;
}

function firstOf(text: string, { count, fromOtherEnd, bytes }: Amount): string {
  if (bytes) {
    const kept = fromOtherEnd ? Math.max(0, byteCount(text) - count) : count;
    return byteSlice(text, 0, kept);
  }
  return text.slice(0, fromOtherEnd ? lineFromEnd(text, count) : lineFromStart(text, count));
}

function lastOf(text: string, { count, fromOtherEnd, bytes }: Amount): string {
  if (bytes) {
    const length = byteCount(text);
    return byteSlice(text, fromOtherEnd ? Math.max(0, count - 1) : Math.max(0, length - count), length);
  }
  return text.slice(fromOtherEnd ? lineFromStart(text, count - 1) : lineFromEnd(text, count));
}

/** Where the line behind the first `count` ones begins. */
function lineFromStart(text: string, count: number): number {
  let at = 0;
  for (let left = count; left > 0 && at < text.length; left--) {
    const cut = text.indexOf('\n', at);
    at = cut < 0 ? text.length : cut + 1;
  }
  return at;
}

/** Where the last `count` lines begin. */
function lineFromEnd(text: string, count: number): number {
  let at = text.length;
  for (let left = count; left > 0 && at > 0; left--) at = at < 2 ? 0 : text.lastIndexOf('\n', at - 2) + 1;
  return at;
}

/** No more is read than is wanted: whoever writes on is told so. */
function* firstOfInput(sys: Sys, { count, bytes }: Amount, from?: TextSource): Operation<void> {
  // A device says the same piece again and again.
  let last = { text: '', length: 0 };
  for (let left = count; left > 0;) {
    const text = yield* sys.readSome(from);
    if (text === undefined) return;
    if (bytes) {
      if (text !== last.text) last = { text, length: byteCount(text) };
      sys.stdout(last.length > left ? byteSlice(text, 0, left) : text);
      left -= last.length;
    } else {
      const lines = text.slice(0, lineFromStart(text, left));
      sys.stdout(lines);
      left -= lines.match(/\n/g)?.length ?? 0;
    }
  }
}

export function* tail(sys: Sys, argv: readonly string[]): Operation<number> {
  const words = argv.map((word, place) => (place === 1 && /^\+\d+$/.test(word) ? `-n${word}` : word));
  const parsed = busyboxOptions(sys, oldStyle(words), 'qvfF', 'ncs');
  if (typeof parsed === 'number') return parsed;
  const amount = amountOf(sys, 'tail', parsed, '+');
  if (amount === undefined) return 1;
  let exitCode = 0;
  const files = yield* readFiles(sys, parsed.rest, (name, reason) => {
    sys.stderr(reason === 'Is a directory' ? `tail: read error: ${reason}\n`
      : `tail: can't open '${name}': ${reason}\n`);
    exitCode = 1;
  });
  const titles = (parsed.rest.length > 1 && !parsed.flags.has('q')) || parsed.flags.has('v');
  files.forEach(({ name, text }, index) => {
    const title = name === '' || name === '-' ? 'standard input' : name;
    if (titles) sys.stdout(`${index === 0 ? '' : '\n'}==> ${title} <==\n`);
    sys.stdout(lastOf(text, amount));
  });
  if (files.length === 0 && parsed.rest.length > 0 && !parsed.flags.has('F')) {
    sys.stderr('tail: no files\n');
    return 1;
  }
  // -F waits for files that do not exist yet.
  const awaited = parsed.flags.has('F') ? parsed.rest.filter((name) => !files.some((file) => file.name === name)) : [];
  const followed = [...files, ...awaited.map((name) => ({ name, text: '' }))]
    .filter(({ name }) => name !== '' && !isStandardInput(name));
  if ((parsed.flags.has('f') || parsed.flags.has('F')) && followed.length > 0) {
    yield* follow(sys, followed.map(({ name, text }) => ({ name, shown: byteCount(text) })), titles,
      seconds(parsed.values.get('s') ?? '1'));
  }
  return exitCode;
}

/** Looks once a second, for ever. */
function* follow(sys: Sys, files: { readonly name: string; shown: number }[], titles: boolean,
  pause: number): Operation<void> {
  let last = files.at(-1)!;
  for (;;) {
    yield* sys.sleep(Math.round(pause * SECOND));
    for (const file of files) {
      const text = readFile(sys, file.name);
      if (typeof text !== 'string') continue;
      // Shorter than before: begun anew.
      const sizeBytes = byteCount(text);
      const more = sizeBytes === file.shown ? '' : byteSlice(text, sizeBytes < file.shown ? 0 : file.shown);
      file.shown = sizeBytes;
      if (more === '') continue;
      if (titles && file !== last) sys.stdout(`\n==> ${file.name} <==\n`);
      last = file;
      sys.stdout(more);
    }
  }
}

/** The old way: `head -3`. */
function oldStyle(argv: readonly string[]): string[] {
  return argv.map((word, index) => (index > 0 && /^-\d+$/.test(word) && !/^-[nc]$/.test(argv[index - 1]!)
    ? `-n${word.slice(1)}` : word));
}

/** `-n -5` of head and `-n +5` of tail count from the other end; `k` is 1024. */
function amountOf(sys: Sys, program: string, { values }: ParsedOptions, otherEnd: string): Amount | undefined {
  const amount = values.get('c') ?? values.get('n') ?? '10';
  const match = /^([-+]?)(\d+)([bkm]?)$/.exec(amount);
  if (match === null || match[2]!.length > 18) {
    sys.stderr(`${program}: invalid number '${amount}'\n`);
    return undefined;
  }
  const unit = match[3] === 'b' ? 512 : match[3] === 'k' ? 1024 : match[3] === 'm' ? 1_048_576 : 1;
  return { count: Number(match[2]) * unit, fromOtherEnd: match[1] === otherEnd, bytes: values.has('c') };
}
