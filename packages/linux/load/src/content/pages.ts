// Where a write may be read again: the pages that its answers and lists lead to.

import { percentEncoded } from '@netreel/process';
import { type HttpAddress, originOf, resolveAddress } from '@netreel/programs';
import type { Fetched } from '../http/fetch.js';
import { countText } from './markers.js';
import { type Content, DEPTH_MAX } from './traits.js';

/** What encodeURIComponent encodes. That function throws for a byte that is not UTF-8. */
const NOT_IN_COMPONENT = /[^\w.~!*'()-]+/g;
const ID_KEY = /^(_?id|uuid|key|slug)$/i;
const OTHER_ID_KEY = /(_id|[a-z]I[dD])$/;
const URL_KEY = /(url|uri|href|self|link|location)$/i;
/** A link with such a word may act although it is a GET. */
const ACTING = /(log|sign)[-_]?(out|off)|delete|remove|destroy|trash|cancel|toggle|nonce|token/i;
const LINKS_MAX = 2;

/** The first JSON object that has the text in one of its own values. */
export function itemWith(json: unknown, text: string, depth = 0): object | undefined {
  if (typeof json !== 'object' || json === null || depth > DEPTH_MAX) return undefined;
  const values: unknown[] = Object.values(json);
  const hasText = (each: unknown): boolean => typeof each === 'string' && countText(each, text) > 0;
  if (!Array.isArray(json) && values.some(hasText)) return json;
  for (const value of values) {
    const found = itemWith(value, text, depth + 1);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The addresses that a JSON item names, and the one that its id gives below `collection`. */
export function addressesOfItem(item: object, collection: HttpAddress): HttpAddress[] {
  const fields = Object.entries(item).flatMap(([key, value]: [string, unknown]) =>
    typeof value === 'string' || typeof value === 'number' ? [{ key, value: String(value) }] : [],
  );
  const id = fields.find(({ key }) => ID_KEY.test(key)) ?? fields.find(({ key }) => OTHER_ID_KEY.test(key));
  const urls = fields.filter(({ key, value }) => URL_KEY.test(key) && /^(\/|https?:)/.test(value));
  // An application may know itself by another name than the one that the workload uses.
  const paths = urls.slice(0, LINKS_MAX).map(({ value }) => value.replace(/^\w+:\/\/[^/]*/, ''));
  return within(collection, [...paths, ...(id ? [below(collection, id.value)] : [])]);
}

/** The addresses that a page gives for the write with this text. */
export function addressesOn({ address }: Fetched, { json, links }: Content, text: string): HttpAddress[] {
  if (json !== undefined) return addressesOfItem(itemWith(json, text) ?? {}, address);
  const own = links.filter((link) => countText(`${link.href} ${link.text}`, text) > 0);
  const hrefs = new Set(own.map(({ href }) => href.split('#')[0]!));
  return within(address, [...hrefs])
    .filter(({ path }) => path !== address.path)
    .slice(0, LINKS_MAX);
}

/** The rest of a list, by RFC 8288's `next` or a field of that name. */
export function nextPageOf({ address, head }: Fetched, { json, links }: Content): HttpAddress | undefined {
  const fields = json as { next?: unknown; links?: { next?: unknown } | null } | undefined;
  const next =
    /<([^<>]*)>[^,<]*rel="?next\b/.exec(head.field('link') ?? '')?.[1]
    ?? links.find(({ isNext }) => isNext)?.href
    ?? fields?.next
    ?? fields?.links?.next;
  return typeof next === 'string' && /[/?]/.test(next) ? within(address, [next])[0] : undefined;
}

export const below = ({ path }: HttpAddress, name: string): string =>
  path.split('?')[0]!.replace(/(\/|\.json)?$/, (end) => `/${percentEncoded(name, NOT_IN_COMPONENT)}${end}`);

/** A session's credentials go to no other site. */
export function within(base: HttpAddress, references: readonly string[]): HttpAddress[] {
  return references
    .flatMap((each) => resolveAddress(base, each) ?? [])
    .filter((each) => originOf(each) === originOf(base) && !ACTING.test(each.path));
}
