// Readers of values. Each replaces the references in a value, checks it, and returns its long form.

import type { Json } from '@netreel/sim';
import { nanosecondsOf, readBytes } from './units.js';
import { jsonRecord, type JsonRecord } from './json.js';
import { attempt, refuse, ComposeError } from './error.js';
import { goDuration } from './go-duration.js';
import { substituted, type Variables } from './variables.js';

/** What a file's values are read with. */
export interface Surroundings {
  readonly file: string;
  readonly variables: Variables;
  /** Makes a path of the file absolute. */
  readonly located: (path: string) => string;
  readonly warn: (text: string) => void;
}

/** Where a value stands. */
export interface Place extends Surroundings {
  /** Such as `services.web.ports.0`. */
  readonly path: string;
}

/** Reads one value. */
export type Form<T extends Json = Json> = (value: Json, at: Place) => T;

/** Refuses the value at a place. */
export function wrong({ file, path }: Place, problem: string): never {
  return refuse(`${file}: ${path === '' ? '' : `${path}: `}${problem}`);
}

/** Runs `read`, and adds the place to its refusal. */
export function placed<T>(at: Place, read: () => T): T {
  const result = attempt(read);
  return result instanceof ComposeError ? wrong(at, result.message) : result;
}

const below = (at: Place, key: string | number): Place =>
  ({ ...at, path: at.path === '' ? String(key) : `${at.path}.${key}` });

/** Whether a value is a mapping. */
export const isMapping = (value: Json | undefined): value is { readonly [key: string]: Json } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function expected(what: string, value: Json, at: Place): never {
  const found = value === null ? 'nothing' : Array.isArray(value) ? 'a list' : isMapping(value) ? 'a mapping'
    : JSON.stringify(String(value).slice(0, 60));
  return wrong(at, `expected ${what}, not ${found}`);
}

/** A text; numbers and flags count as their spelling. */
export const text: Form<string> = (value, at) => (typeof value === 'object' ? expected('a text', value, at)
  : placed(at, () => substituted(String(value), at.variables)));

/** `true` or `false`, also in the spellings of YAML 1.1. */
export const flag: Form<boolean> = (value, at) => {
  const word = text(value, at);
  if (/^(?:true|y|yes|on)$/i.test(word)) return true;
  return /^(?:false|n|no|off)$/i.test(word) ? false : expected('true or false', word, at);
};

/** An integer. */
export const whole: Form<number> = (value, at) => {
  const word = text(value, at);
  return /^[-+]?\d{1,15}$/.test(word) ? Number(word) : expected('a whole number', word, at);
};

/** A number with an optional fraction. */
export const decimal: Form<number> = (value, at) => {
  const word = text(value, at);
  return word.trim() !== '' && Number.isFinite(Number(word)) ? Number(word) : expected('a number', word, at);
};

/** A duration in Go's spelling. */
export const duration: Form<string> = (value, at) => {
  const word = text(value, at);
  const ns = attempt(() => nanosecondsOf(word));
  return ns instanceof ComposeError ? expected('a duration, such as 1m30s', word, at) : goDuration(ns);
};

/** A size, as its number of bytes. */
export const bytes: Form<string> = (value, at) => {
  const word = text(value, at);
  const size = word === '-1' ? -1 : attempt(() => readBytes(word));
  return size instanceof ComposeError ? expected('a size, such as 512m', word, at) : String(size);
};

/** A path of the machine that has the file. */
export const filePath: Form<string> = (value, at) => at.located(text(value, at));

/** A value that nothing reads, with its references replaced. */
export const anything: Form = (value, at) => (Array.isArray(value) ? list(anything)(value, at)
  : isMapping(value) ? named(anything)(value, at) : typeof value === 'string' ? text(value, at) : value);

/** One of these words. */
export const oneOf = (...words: readonly string[]): Form<string> => (value, at) => {
  const word = text(value, at);
  return words.includes(word) ? word : expected(`one of ${words.join(', ')}`, word, at);
};

/** A list. */
export const list = <T extends Json>(item: Form<T>): Form<T[]> => (value, at) => {
  if (!Array.isArray(value)) return expected('a list', value, at);
  return value.map((each: Json, place) => item(each, below(at, place)));
};

/** A list of texts. */
export const texts = list(text);

/** A list, or its only item. */
export const oneOrMore = <T extends Json>(item: Form<T>): Form<T[]> => (value, at) =>
  (Array.isArray(value) ? list(item)(value, at) : [item(value, at)]);

/** A mapping whose keys the user chooses. */
export const named = (member: Form): Form => (value, at) => (isMapping(value)
  ? jsonRecord(Object.entries(value).map(([key, each]) => [key, member(each, below(at, key))])) as Json
  : expected('a mapping', value, at));

/** A mapping with these keys. Keys without a value are left out, and so are other extensions (`x-…`). */
export const object = (keys: { readonly [key: string]: Form }): Form => (value, at) => {
  if (value !== null && !isMapping(value)) return expected('a mapping', value, at);
  return jsonRecord(Object.entries(value ?? {}).flatMap(([key, each]): [string, Json][] => {
    if (Object.hasOwn(keys, key)) return each === null ? [] : [[key, keys[key]!(each, below(at, key))]];
    return key.startsWith('x-') ? [] : wrong(at, `the Compose specification has no key ${JSON.stringify(key)} here`);
  })) as Json;
};

/** The same form for several keys, which spaces separate. */
export const each = (form: Form, keys: string): { readonly [key: string]: Form } =>
  Object.fromEntries(keys.split(' ').map((key) => [key, form]));

/** A mapping, or a text that `short` turns into one. */
export const shortOrLong = (short: (word: string, at: Place) => JsonRecord, long: Form): Form => (value, at) =>
  (typeof value === 'object' ? long(value, at) : short(text(value, at), at) as Json);

/** A mapping of texts, or a list of `NAME=value`. A name without a value gets `absent`. */
export const pairs = (absent: '' | null): Form => (value, at) => {
  if (!Array.isArray(value)) return named((one, where) => (one === null ? absent : text(one, where)))(value, at);
  return jsonRecord(texts(value, at).map((line) => {
    const equals = line.indexOf('=');
    return equals < 0 ? [line, absent] : [line.slice(0, equals), line.slice(equals + 1)];
  })) as Json;
};
