// Takes a value out of an answer, for later requests.

import type { HttpAddress } from '@netreel/programs';
import { literalPattern } from '@netreel/text';
import { extracted } from '../clients/answer.js';
import { filledText } from './fill.js';
import { pageFields } from './page-fields.js';
import type { ValuePlace, ValueSource } from './plan.js';

export interface AnswerParts {
  readonly address: HttpAddress;
  readonly text: string;
  /** By its name in lower case. */
  header(name: string): string | undefined;
  cookie(name: string): string | undefined;
}

type Values = ReadonlyMap<string, string>;

/** Undefined if the answer has nothing there. `values` fill the placeholders of `source`. */
export function savedValue(source: ValueSource, answer: AnswerParts, values: Values): string | undefined {
  const text = partOf(source, answer, values);
  if (text === undefined || source.place === undefined) return text;
  const found = extracted(text, filledPlace(source.place, values)) ?? undefined;
  return typeof found === 'string' || found === undefined ? found : JSON.stringify(found);
}

/** In an expression, `${name}` stands for that value as a literal text. */
function filledPlace(place: ValuePlace, values: Values): ValuePlace {
  if ('path' in place) return place;
  const expression = place.expression.replace(/(?<!\\)\$\{(\w+)\}/g, (all, name: string) =>
    values.has(name) ? literalPattern(values.get(name)!) : all,
  );
  return { ...place, expression };
}

function partOf(source: ValueSource, answer: AnswerParts, values: Values): string | undefined {
  const { part, name } = source;
  switch (part) {
    case 'body':
      return answer.text;
    case 'header':
      return answer.header(name.toLowerCase());
    case 'field':
      return fieldOf(source, answer, values);
    case 'cookie':
      return answer
        .cookie(name)
        ?.replace(/%([0-7][\da-f])/gi, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 16)));
  }
}

function fieldOf(
  { name, form, number = 1 }: ValueSource,
  { text, address }: AnswerParts,
  values: Values,
): string | undefined {
  const path = form && filledText(form, values);
  const fitting = pageFields(text, address.text).filter(
    (field) => field.name === name && field.value !== undefined && (path === undefined || field.form === path),
  );
  return fitting[number - 1]?.value;
}
