// What an answer says, without what changes from one answer to the next: numbers, ids and times.

import { parseJson } from '@netreel/text';
import { Parser } from 'htmlparser2';
import type { Fetched } from '../http/fetch.js';

export interface Link {
  readonly href: string;
  text: string;
  readonly isNext: boolean;
}

export interface Content {
  /** Undefined unless the answer is a JSON object or list. */
  readonly json: object | undefined;
  /** The text that a browser shows. */
  readonly visible: string;
  readonly links: readonly Link[];
  readonly asksForPassword: boolean;
}

const TRAITS_MAX = 500;
export const DEPTH_MAX = 12;
const WORD = /^[^\p{L}\d]*(\p{L}{2,30})[^\p{L}\d]*$/u;
const PHRASE = /^\p{L}[\p{L} _-]{0,39}$/u;
const TIME_WORD = new RegExp(
  '^((sec(ond)?|min(ute)?|hour|day|week|moment)s?|[mnµu]s|[ap]m|today|yesterday'
    + '|ago|just|now|few|less|than|half|about|an|mon|tue|wed|thu|fri|sat|sun)$',
  'i',
);

/** A stack of open elements takes quadratic time if they are not closed. */
class FlatParser extends Parser {
  protected override isVoidElement(name: string): boolean {
    return !['a', 'script', 'style'].includes(name);
  }
}

export function contentOf(text: string): Content {
  const json = jsonOf(text);
  if (json !== undefined) return { json, visible: '', links: [], asksForPassword: false };
  const pieces: string[] = [];
  const links: Link[] = [];
  let anchor: Link | undefined;
  let isCode = false;
  let asksForPassword = false;
  new FlatParser({
    onopentag(tag, { href, src = href, rel = '', type = '' }) {
      pieces.push(' ');
      isCode = tag === 'script' || tag === 'style';
      asksForPassword ||= tag === 'input' && type.toLowerCase() === 'password';
      if (src === undefined) return;
      links.push({ href: src, text: '', isNext: rel === 'next' });
      if (tag === 'a') anchor = links.at(-1);
    },
    ontext(piece) {
      if (!isCode) pieces.push(piece);
      if (anchor) anchor.text += piece;
    },
    onclosetag(tag) {
      pieces.push(' ');
      isCode = false;
      if (tag === 'a') anchor = undefined;
    },
  }).end(text);
  return { json, visible: pieces.join(''), links, asksForPassword };
}

function jsonOf(text: string): object | undefined {
  return /^\s*[[{]/.test(text) ? (parseJson(text) as object | undefined) : undefined;
}

/** A trait is a word of a page, or `PLACE=VALUE`. `PLACE=` says that the place is not empty. */
export function traitsOf({ head, redirect, text }: Fetched, content = contentOf(text)): string[] {
  const { json, visible } = content;
  const words = visible.split(/\s+/).flatMap((each) => WORD.exec(each)?.[1] ?? []);
  return [
    `status=${head.status}`,
    ...(redirect === undefined ? [] : [`redirect=${patternOf(redirect.path)}`]),
    ...(json ? fieldTraitsOf(json) : new Set(words.filter((word) => !TIME_WORD.test(word)))),
  ].slice(0, TRAITS_MAX);
}

/** A path without its query, and with `*` for each part that may be an id. */
export const patternOf = (path: string): string => path.split('?')[0]!.replace(/[^/]*\d[^/]*/g, '*');

/** Null, false, zero and empty texts give no trait. Any other number has the value `#`. */
export function fieldTraitsOf(json: unknown): string[] {
  const traits = new Set<string>();
  const walk = (value: unknown, place: string, depth: number): void => {
    if (!value || depth > DEPTH_MAX || traits.size >= TRAITS_MAX) return;
    if (Array.isArray(value)) for (const each of value) walk(each, `${place}[]`, depth + 1);
    else if (typeof value === 'object') {
      for (const [key, each] of Object.entries(value)) {
        walk(each, `${place}.${/\d.*\d|\W\d|^\d|.{40}/.test(key) ? '*' : key}`, depth + 1);
      }
    } else if (typeof value !== 'string') traits.add(`${place}=${value === true ? 'true' : '#'}`);
    else {
      traits.add(`${place}=`);
      const isPhrase = PHRASE.test(value) && !value.split(' ').some((each) => TIME_WORD.test(each));
      if (isPhrase) traits.add(`${place}=${value}`);
    }
  };
  walk(json, '', 0);
  return [...traits];
}
