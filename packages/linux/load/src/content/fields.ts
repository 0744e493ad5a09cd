// The fields of a request that carry its marker, and how often a page shows each.

import { filledText, placeholdersIn } from '../http/fill.js';
import type { RequestTemplate } from '../http/plan.js';
import { type MarkerName, countText, withoutText } from './markers.js';

/** A text that a write has sent, and the fields in which it has. */
export interface FieldText {
  readonly names: readonly string[];
  readonly text: string;
}

type Field = readonly [name: string, template: string];

/** A member of JSON or an argument of GraphQL, also within a string of JSON. */
const MEMBER = /\b(\w+)(?=(?:\\?")?\s*:\s*\[?\s*\\?"([^"\\]*))/g;
const PARAMETER = /(?:^|&)([^=&\s"]+)=([^&]*)/g;

/** The longest text first. Empty if a single field has the marker, which then stands for that field. */
export function fieldTextsOf(
  request: RequestTemplate,
  marker: MarkerName,
  values: ReadonlyMap<string, string>,
): FieldText[] {
  const marked = fieldsOf(request).filter(([, template]) => placeholdersIn(template).includes(marker));
  const names = new Map<string, string[]>();
  for (const [name, template] of marked.length > 1 ? marked : []) {
    const text = filledText(template, values);
    names.set(text, [...(names.get(text) ?? []), name]);
  }
  return [...names].map(([text, names]) => ({ names, text })).sort((a, b) => b.text.length - a.text.length);
}

/** By the names of the fields, between commas. A text does not count where it is a part of a longer one. */
export function countFields(page: string, fields: readonly FieldText[]): Record<string, number> {
  let rest = page;
  return Object.fromEntries(
    fields.map(({ names, text }) => {
      const count = countText(rest, text);
      if (count > 0) rest = withoutText(rest, text);
      return [names.join(), count];
    }),
  );
}

function fieldsOf({ body = '', multipart }: RequestTemplate): Field[] {
  if (multipart) return multipart.flatMap(({ field, name, text = '' }) => (name ? [] : [[field, text] as const]));
  if (/^\s*[[{]/.test(body)) return [...body.matchAll(MEMBER)].map(([, name, text]) => [name!, text!]);
  return [...body.matchAll(PARAMETER)].map(([, name, text]) => [decoded(name!), decoded(text!)]);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
