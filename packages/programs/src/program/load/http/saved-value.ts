// Takes a value out of an answer, for later requests.

import { extracted } from '../clients/answer.js';
import type { ValueSource } from './plan.js';

export interface AnswerParts {
  readonly text: string;
  /** By its name in lower case. */
  header(name: string): string | undefined;
  cookie(name: string): string | undefined;
}

const ELEMENT = /<(?:input|meta)\s[^<>]*>/gi;
const ATTRIBUTE = /[\s"']([\w-]+)\s*=\s*(?:"([^"]*)(?=")|'([^']*)(?=')|([^\s>]+))/g;
const ENTITY = /&(?:(amp|lt|gt|quot|apos)|#(\d{1,6}|x[\dA-Fa-f]{1,5}));/g;
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** Undefined if the answer has nothing there. */
export function savedValue(source: ValueSource, answer: AnswerParts): string | undefined {
  const text = partOf(source, answer);
  if (text === undefined || source.place === undefined) return text;
  const found = extracted(text, source.place) ?? undefined;
  return typeof found === 'string' || found === undefined ? found : JSON.stringify(found);
}

function partOf({ part, name }: ValueSource, answer: AnswerParts): string | undefined {
  switch (part) {
    case 'body': return answer.text;
    case 'header': return answer.header(name.toLowerCase());
    case 'field': return pageFields(answer.text).get(name);
    case 'cookie': return answer.cookie(name)?.replace(/%([0-7][\da-f])/gi,
      (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 16)));
  }
}

/** The values of a page's input and meta elements; the first of each name. */
export function pageFields(html: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  for (const [element] of html.matchAll(ELEMENT)) {
    const attributes = new Map([...element.matchAll(ATTRIBUTE)]
      .map(([, name, double, single, bare]) => [name!.toLowerCase(), withoutEntities(double ?? single ?? bare!)]));
    const name = attributes.get('name');
    const value = attributes.get('value') ?? attributes.get('content');
    if (name !== undefined && value !== undefined && !fields.has(name)) fields.set(name, value);
  }
  return fields;
}

const withoutEntities = (text: string): string => text.replace(ENTITY,
  (_, name?: string, code?: string) => ENTITIES[name ?? ''] ?? String.fromCodePoint(Number(`0${code!}`)));
