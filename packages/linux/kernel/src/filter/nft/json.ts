// The shapes of libnftables-json(5). Its values come from users' files, so each is checked where it is used.

import { isPlainObject } from '@netreel/text';

/** The properties of a table, chain, rule, set, statement or expression. */
export type NftObject = Readonly<Record<string, unknown>>;

/** Takes `{"match": {…}}` apart. `body` is empty where the value is no object, and `tag` without a wrapper. */
export function tagOf(tagged: unknown): readonly [tag: string, body: NftObject, value: unknown] {
  const [tag = '', value] = isPlainObject(tagged) ? (Object.entries(tagged)[0] ?? []) : [];
  return [tag, isPlainObject(value) ? value : {}, value];
}

/** nft prints a list of one as that value alone. */
export const listOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? value : value === undefined || value === null ? [] : [value];

/** The parts of a concatenation, or the one value, without an element's timeout and comment. */
export function partsOf(value: unknown): readonly unknown[] {
  const [tag, body, parts] = tagOf(value);
  return tag === 'elem' ? partsOf(body.val) : tag === 'concat' ? listOf(parts) : [value];
}
