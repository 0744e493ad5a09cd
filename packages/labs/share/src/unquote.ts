// Takes texts apart as a shell or a reader of JSON would, level by level. A workload's command has its plan in JSON,
// the plan has shell lines, and those can have `sh -c`. Any text is accepted, since nothing tells its language.

import { namesSecret } from '@netreel/scenario';

export interface Word {
  readonly text: string;
  /** A shell puts something else in the place of a part of it. */
  readonly hasExpansion: boolean;
}

export interface Unquoted {
  /** The given texts, and those that are quoted within them. */
  readonly texts: readonly string[];
  /** The words of each simple command, without those that are scripts. */
  readonly commands: readonly (readonly Word[])[];
}

const SINGLE = String.raw`'(?<single>[^']*)'`;
const DOUBLE = String.raw`"(?<double>[^"\\]*(?:\\[^][^"\\]*)*)"`;
const DOLLAR_SINGLE = String.raw`\$'(?<dollar>[^'\\]*(?:\\[^][^'\\]*)*)'`;
/** An operator, a comment, or the punctuation after a string in source code. */
const END = String.raw`(?<end>[\n;&|()<>]|(?<!\S)#.*|(?<=["'])[,}\]]+(?!\S))`;
/** A quote that is never closed stands for itself. */
const PLAIN = String.raw`(?<plain>[^\s;&|()<>'"\\$]+|\S)`;
const TOKEN = new RegExp(
  [END, String.raw`(?<blank>\s)|\\\n|\\(?<escaped>.)`, SINGLE, DOUBLE, DOLLAR_SINGLE, PLAIN].join('|'),
  'g',
);
const BEFORE_SCRIPT = /^(?:-[eilux]*c|eval|CMD-SHELL|--health-cmd)$/;

/** `argumentLists`: commands whose words are apart already. */
export function unquote(given: readonly string[], argumentLists: readonly (readonly string[])[] = []): Unquoted {
  const texts = new Set(given);
  const commands: Word[][] = [];
  const addText = (text: string): void => {
    if (/[\s=:"']/.test(text)) texts.add(text);
  };
  const addCommand = (words: readonly Word[]): void => {
    for (const { text } of words) addText(text);
    commands.push(words.filter((_, index) => !BEFORE_SCRIPT.test(words[index - 1]?.text ?? '')));
  };
  for (const list of argumentLists) addCommand(list.map(literal));
  // The set is the work queue. It ends, since a text is longer than those within it.
  for (const text of texts) {
    if (!/["'\\]/.test(text) || text.includes('\0')) continue;
    const fields = jsonFieldsOf(text);
    if (fields === undefined) shellCommandsOf(text).forEach(addCommand);
    for (const [name, value] of fields ?? []) {
      if (Array.isArray(value) && value.every((each) => typeof each === 'string')) addCommand(value.map(literal));
      if (typeof value !== 'string') continue;
      addText(value);
      // A field is judged as an option and as a header of its name are.
      if (namesSecret(name)) commands.push([`--${name}=${value}`, `${name}: ${value}`].map(literal));
    }
  }
  return { texts: [...texts], commands };
}

const literal = (text: string): Word => ({ text, hasExpansion: false });

/** The fields and items at all depths; undefined for a text that is no JSON object or array. */
function jsonFieldsOf(text: string): (readonly [name: string, value: unknown])[] | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  const fields: [string, unknown][] = [];
  try {
    JSON.parse(text, (name, value: unknown) => {
      fields.push([name, value]);
      return value;
    });
    return fields;
  } catch {
    return undefined;
  }
}

/** Token recognition and quote removal (POSIX sections 2.2 and 2.3). */
function shellCommandsOf(script: string): Word[][] {
  const commands: Word[][] = [[]];
  let isInWord = false;
  for (const { groups } of script.matchAll(TOKEN)) {
    const { end, blank, escaped, single, double, dollar, plain } = groups!;
    if (end !== undefined) commands.push([]);
    if ((end ?? blank) !== undefined) isInWord = false;
    const part =
      plain ?? escaped ?? single ?? double?.replace(/\\(?:\n|([\\"$`]))/g, '$1') ?? dollar?.replace(/\\(\W)/g, '$1');
    if (part === undefined) continue;
    const words = commands.at(-1)!;
    const { text, hasExpansion } = isInWord ? words.pop()! : literal('');
    const expands = /[$`]/.test(plain ?? double?.replace(/\\[^]/g, '') ?? '');
    words.push({ text: text + part, hasExpansion: hasExpansion || expands });
    isInWord = true;
  }
  return commands.filter((words) => words.length > 0);
}
