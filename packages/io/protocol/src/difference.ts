// The fields in which two records, or any two JSON values, differ. Lines of records shorten long fields, and so can
// look equal.

import type { HistoryRecord, Json } from '@netreel/sim';
import { type NodeNames, type Shapes, recordToJson } from './describe.js';

export interface FieldDifference {
  /** A path, such as `body.State.Status` or `output[0].text`. */
  readonly field: string;
  /** As JSON; of a long text only the part around the first difference. `(absent)` where there is no such field. */
  readonly first: string;
  readonly second: string;
}

const FIELDS_MAX = 5;
const CHARACTERS_BEFORE = 24;
const CHARACTERS_SHOWN = 80;

/**
 * The first few differing fields; none if the records are equal. Of records of two types only the type is named.
 * `mask` gets the fields before they are compared and cut.
 */
export function recordDifferences(
  first: HistoryRecord,
  second: HistoryRecord,
  shapes: Shapes,
  names: NodeNames,
  mask = (fields: Json): Json => fields,
): FieldDifference[] {
  const types = { first: first.body.type, second: second.body.type };
  if (types.first !== types.second) return [{ field: 'type', ...types }];
  const [one, other] = [first, second].map((record) => {
    const { body, ...head } = recordToJson(record, shapes, names);
    return { ...(mask(body!) as object), record: head };
  });
  return fieldDifferences(one, other);
}

/** The first few differing leaves of two JSON values. */
export function fieldDifferences(first: Json | undefined, second: Json | undefined): FieldDifference[] {
  const found: FieldDifference[] = [];
  const compare = (one: Json | undefined, other: Json | undefined, field: string): void => {
    if (one === other || found.length === FIELDS_MAX) return;
    if (!isCollection(one) || !isCollection(other) || Array.isArray(one) !== Array.isArray(other)) {
      found.push({ field, ...excerpts(one, other) });
      return;
    }
    for (const key of new Set([...Object.keys(one), ...Object.keys(other)])) {
      compare(one[key], other[key], Array.isArray(one) ? `${field}[${key}]` : field === '' ? key : `${field}.${key}`);
    }
  };
  compare(first, second, '');
  return found;
}

const isCollection = (value: Json | undefined): value is Readonly<Record<string, Json>> =>
  typeof value === 'object' && value !== null;

/** Both values as they are shown to users. */
export function excerpts(first: Json | undefined, second: Json | undefined): Omit<FieldDifference, 'field'> {
  const [one = '', other = ''] = [first, second].map((value) =>
    value === undefined ? '(absent)' : JSON.stringify(value),
  );
  let same = 0;
  while (same < one.length && one[same] === other[same]) same++;
  const from = Math.max(one.length, other.length) <= CHARACTERS_SHOWN ? 0 : Math.max(0, same - CHARACTERS_BEFORE);
  const excerpt = (text: string): string =>
    `${from > 0 ? '…' : ''}${text.slice(from, from + CHARACTERS_SHOWN)}${
      text.length > from + CHARACTERS_SHOWN ? '…' : ''
    }`;
  return { first: excerpt(one), second: excerpt(other) };
}
