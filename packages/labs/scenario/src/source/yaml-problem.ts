// What is wrong with a text that is no YAML, in the words of its writer. Most mistakes are values that want
// quotes: that is certain where the line alone fails as well, and succeeds with its value in quotes.

import { Scalar, type YAMLParseError, isCollection, visit } from 'yaml';
import { readYaml } from '@netreel/compose';

export interface YamlProblem {
  readonly offset: number;
  readonly problem: string;
}

/** A text as it stands in YAML without being read for anything else. */
export const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Lines longer than this are not tried again. */
const LINE_MAX = 2_000;
const ERRORS_MAX = 100;

/** The first mistake, and of the others those that are sure: one mistake often makes the library find several. */
export function problemsOf(text: string, errors: readonly YAMLParseError[]): readonly YamlProblem[] {
  const [first] = errors;
  if (first === undefined) return [];
  const bare = bareVariables(text);
  if (bare.length > 0) return bare;
  const sure = errors.slice(0, ERRORS_MAX).flatMap((error) => problemOfLine(text, error.pos[0]) ?? []);
  if (sure.length > 0) return sure;
  const quote = /closing (["'])/.exec(first.message)?.[1];
  const offset = quote === undefined ? Math.min(first.pos[0], text.length) : openingOf(quote, text);
  return [{ offset, problem: inOwnWords(first) }];
}

/** Values with a variable and without quotes in `[…]` or `{…}`, where YAML takes the variable's braces for its own. */
function bareVariables(text: string): YamlProblem[] {
  const masked = text.replace(/\$\{(?:[\w.-]|\$\{[\w-]+\})+\}/g, (all) => '$'.repeat(all.length));
  const read = readYaml(masked, { schema: 'failsafe', uniqueKeys: false });
  if (masked === text || !('documents' in read)) return [];
  const problems: YamlProblem[] = [];
  for (const document of read.documents.filter(({ errors }) => errors.length === 0)) {
    visit(document, {
      Scalar(_, { type, range }, path) {
        const [offset, end] = range!;
        const value = text.slice(offset, end).replace(/\s*\n\s*/g, ' ');
        if (type !== Scalar.PLAIN || !value.includes('${') || !path.some((node) => isCollection(node) && node.flow))
          return;
        const problem = `in brackets or braces, a variable needs quotes; write ${JSON.stringify(value)}`;
        problems.push({ offset, problem });
      },
    });
  }
  return problems;
}

/** What is wrong with a line, whatever stands around it. */
function problemOfLine(text: string, offset: number): YamlProblem | undefined {
  const at = Math.min(offset, text.length);
  // What is missing at the end of a line is told at the beginning of the next one.
  const lines = [lineAround(text, at), lineAround(text, Math.max(0, lineAround(text, at).start - 1))];
  for (const line of lines) {
    const found =
      strangeSpace(line) ?? markdownFence(line) ?? tabInFront(line) ?? wantsQuotes(line) ?? wantsSpace(line);
    if (found !== undefined) return found;
  }
  return undefined;
}

interface Line {
  readonly start: number;
  readonly text: string;
}

function lineAround(text: string, offset: number): Line {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', start);
  return { start, text: text.slice(start, end < 0 ? undefined : end).replace(/\r$/, '') };
}

/** Editors and web pages put in spaces that only look like one. */
const STRANGE_SPACES: ReadonlyMap<string, string> = new Map([
  ['\u00a0', 'a no-break space (U+00A0)'],
  ['\u202f', 'a narrow no-break space (U+202F)'],
  ['\u3000', 'a full-width space (U+3000)'],
  ['\u2003', 'an em space (U+2003)'],
  ['\u2009', 'a thin space (U+2009)'],
  ['\u200b', 'a zero-width space (U+200B)'],
  ['\uff1a', 'a full-width colon (U+FF1A)'],
]);

/** The first of them in a text, by its place and its name. */
export function strangeSpaceIn(text: string): readonly [at: number, name: string] | undefined {
  const at = text.search(/[\u00a0\u202f\u3000\u2003\u2009\u200b\uff1a]/);
  return at < 0 ? undefined : [at, STRANGE_SPACES.get(text[at]!)!];
}

function strangeSpace({ start, text }: Line): YamlProblem | undefined {
  // Within a value it is a letter as any other.
  const [at, name] = strangeSpaceIn(text.replace(/^(\s*(?:- +)*[^:\uff1a]*:[ \t]).*/, '$1')) ?? [];
  if (at === undefined) return undefined;
  const plain = text[at] === '\uff1a' ? 'a plain colon followed by a space' : 'a plain space';
  return { offset: start + at, problem: `found ${name}; type ${plain}` };
}

function markdownFence({ start, text }: Line): YamlProblem | undefined {
  return /^\s*(```|~~~)/.test(text)
    ? { offset: start, problem: 'this line is Markdown, not YAML; remove it' }
    : undefined;
}

function tabInFront({ start, text }: Line): YamlProblem | undefined {
  const at = /^ *\t/.test(text) && text.trim() !== '' ? text.indexOf('\t') : -1;
  return at < 0 ? undefined : { offset: start + at, problem: 'a tab begins this line; YAML is indented by spaces' };
}

const isRead = (text: string): boolean => {
  const read = readYaml(text, { schema: 'failsafe' });
  return 'documents' in read && read.documents.every(({ errors, warnings }) => errors.length + warnings.length === 0);
};

/** `key: value`, behind any dashes; keys are words. */
const PAIR = /^(\s*(?:- +)*)([\w${}.-]+|"[^"]*"|'[^']*'):[ \t]+(\S.*)$/;

function wantsQuotes({ start, text }: Line): YamlProblem | undefined {
  const [, indent = '', key = '', value = ''] = text.length > LINE_MAX ? [] : (PAIR.exec(text) ?? []);
  const bare = value.trimEnd();
  if (bare === '' || /^[|>][-+\d]*$/.test(bare)) return undefined;
  const head = `${indent.trimStart()}${key}: `;
  if (isRead(`${head}${bare}`) || !isRead(`${head}${quoted(bare)}`)) return undefined;
  const from = start + text.indexOf(value, indent.length + key.length + 1);
  // Perhaps it is closed on another line.
  if (/^['"]/.test(bare) && !bare.slice(1).includes(bare[0]!)) return undefined;
  const [, quote, inner] = /^(['"])(.*)\1$/.exec(bare) ?? [];
  if (quote !== undefined) {
    const [escape] = quote === '"' ? (/\\[^0abt\tnvfre "/\\N_LPxuU]/.exec(bare) ?? []) : [];
    const reason =
      escape === undefined
        ? `the text ends at its second ${quote}`
        : `${escape} is not a valid escape in double quotes`;
    return { offset: from, problem: `${reason}; write ${key}: ${quoted(inner!)}` };
  }
  const closing = { '[': ']', '{': '}' }[bare[0]!];
  if (closing !== undefined && !bare.includes(closing)) {
    return { offset: from, problem: `nothing closes this ${bare[0]}; its ${closing} is missing` };
  }
  const { offset, reason } = reasonFor(bare);
  return { offset: from + offset, problem: `${reason}; put the value in quotes: ${key}: ${quoted(bare)}` };
}

const OPENERS: Readonly<Record<string, string>> = {
  '[': 'a value that begins with [ is a list',
  '{': 'a value that begins with { is a mapping',
  '*': 'a value that begins with * is an alias',
  '&': 'a value that begins with & is an anchor',
  '!': 'a value that begins with ! is a tag',
  '|': 'a value that begins with | is a block of text on the next lines',
  '>': 'a value that begins with > is a block of text on the next lines',
  '%': 'a plain value cannot begin with %',
  '@': 'a plain value cannot begin with @',
  '`': 'a plain value cannot begin with `',
  ',': 'a plain value cannot begin with a comma',
  "'": 'the text ends at its closing quote, and more follows',
  '"': 'the text ends at its closing quote, and more follows',
};

/** Why a value without quotes is not read as it stands. */
function reasonFor(value: string): { readonly offset: number; readonly reason: string } {
  const opener = OPENERS[value[0]!];
  if (opener !== undefined) return { offset: 0, reason: opener };
  const colon = value.search(/:(\s|$)/);
  return colon < 0
    ? { offset: 0, reason: 'this value contains YAML syntax' }
    : { offset: colon, reason: 'a colon followed by a space begins another value' };
}

function wantsSpace({ start, text }: Line): YamlProblem | undefined {
  const [, head, key] = /^(\s*(?:- +)*)([A-Za-z][\w-]*):[^\s/]/.exec(text) ?? [];
  if (head === undefined || key === undefined) return undefined;
  const offset = start + head.length + key.length + 1;
  return { offset, problem: `a space is missing after the colon: ${key}: ${text.slice(offset - start).trim()}` };
}

/** Where the text begins that a quote opens and none closes. */
function openingOf(quote: string, text: string): number {
  const begins = [...text.matchAll(/(?<=^|[\s[{,:])["']/gm)].filter(([sign]) => sign === quote);
  return begins.at(-1)?.index ?? text.length;
}

function inOwnWords({ code, message }: YAMLParseError): string {
  switch (code) {
    case 'BLOCK_AS_IMPLICIT_KEY':
      return 'the next line is indented, so it belongs to this value; the keys of one mapping begin at the same column';
    case 'MULTILINE_IMPLICIT_KEY':
      return 'expected KEY: VALUE; this line has no colon followed by a space';
    case 'BAD_INDENT':
      return /end with a/.test(message)
        ? `the list or mapping that began before lacks its closing ${message.slice(-1)}`
        : 'this line is indented differently from the others of its list or mapping';
    case 'BAD_DQ_ESCAPE':
      return (
        `${message.replace('Invalid escape sequence ', '')} is not a valid escape in double `
        + 'quotes; write single quotes around the text, or two backslashes'
      );
    case 'BAD_ALIAS':
      return 'a value that begins with * is an alias; put a text in quotes';
    case 'MISSING_CHAR':
      if (/closing/.test(message))
        return `a text that began with ${message.includes('"') ? '"' : "'"} lacks its ` + 'closing quote';
      if (/map keys need/.test(message)) return 'expected KEY: VALUE; this line has no colon followed by a space';
      if (/- indicator/.test(message))
        return 'this line has no dash, and does not begin below the first letter of the item that it would belong to';
      break;
    default:
  }
  return `invalid YAML: ${message.charAt(0).toLowerCase()}${message.slice(1)}`;
}
