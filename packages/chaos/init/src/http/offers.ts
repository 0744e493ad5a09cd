// The places in an answer from which a workload can save values.

import { unescape as decoded } from 'node:querystring';
import { pageFields } from '@netreel/load';
import { headerOf } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import { DRAFT_PAGES } from './conventions.js';
import { type Exchange, isWrite, textOf } from './exchange.js';
import { isIdName, isOpaque, isToken, pairsOf } from './values.js';

export interface Place {
  /** What the answer calls the value. */
  readonly name: string;
  /** As the key `save` takes it. */
  readonly place: string;
  /** Which of several fields of one name: the path of its form, and its number among those. */
  readonly choice?: { readonly form: string | undefined; readonly number: number };
}

export interface Offer extends Place {
  readonly value: string;
}

const NESTING_MAX = 12;
/** A long list may have the same value in each of its items. */
const PLACES_PER_VALUE_MAX = 200;

export const isFieldName = (name: string): boolean => /^[\w.:[\]-]+$/.test(name);

/** `wanted`: the values that requests send. `later`: the requests that follow this one. */
export function offersOf(exchange: Exchange, wanted: ReadonlySet<string>, later: readonly Exchange[]): Offer[] {
  const { mediaType } = exchange.response;
  return [
    ...(mediaType.includes('json') ? jsonOffers(textOf(exchange), wanted) : []),
    ...(mediaType.includes('html') ? fieldOffers(exchange) : []),
    ...headerOffers(exchange),
    ...(textOf(exchange) === '' ? draftOffers(exchange, later) : []),
  ].filter(({ value }) => wanted.has(value));
}

function jsonOffers(text: string, wanted: ReadonlySet<string>): Offer[] {
  const offers: Offer[] = [];
  const counts = new Map<string, number>();
  const path: string[] = [];
  const offer = (value: string): void => {
    const count = counts.get(value) ?? 0;
    if (count >= PLACES_PER_VALUE_MAX && path.length > 1) return;
    if (!path.every((key) => /^[\w@-]+$/.test(key) && !isOpaque(key))) return;
    counts.set(value, count + 1);
    offers.push({ name: path.at(-1) ?? 'id', value, place: `.${path.join('.')}` });
  };
  const walk = (value: unknown): void => {
    if (typeof value === 'string' || typeof value === 'number') {
      if (wanted.has(String(value))) offer(String(value));
    } else if (typeof value === 'object' && value !== null && path.length < NESTING_MAX) {
      for (const key of Object.keys(value)) {
        path.push(key);
        walk((value as Record<string, unknown>)[key]);
        path.pop();
      }
    }
  };
  walk(parseJson(text));
  return offers;
}

/** The first field of each name; and each token, where the forms have different ones under one name. */
function* fieldOffers(page: Exchange): Generator<Offer> {
  const byName = new Map<string, { value: string; form: string | undefined }[]>();
  for (const { name = '', value, form } of pageFields(textOf(page), page.request.url.href)) {
    if (value === undefined || !isFieldName(name)) continue;
    if (!byName.has(name)) byName.set(name, []);
    byName.get(name)!.push({ value, form });
  }
  for (const [name, fields] of byName) {
    const first = { name, value: fields[0]!.value, place: `field ${name}` };
    const isPerForm = fields.some(
      ({ value }) => value !== first.value && !isIdName(name) && isToken({ part: 'form', name, value }),
    );
    if (!isPerForm) yield first;
    const counts = new Map<string | undefined, number>();
    for (const [index, { value, form }] of isPerForm ? fields.entries() : []) {
      const number = 1 + (form === undefined ? index : (counts.get(form) ?? 0));
      counts.set(form, number);
      yield { ...first, value, choice: { form, number } };
    }
  }
}

function* headerOffers(exchange: Exchange): Generator<Offer> {
  for (const { name, value } of exchange.response.headers) {
    if (headerOf(exchange.request, name) === value) continue;
    const [cookie] = name === 'set-cookie' ? pairsOf(value) : [];
    yield cookie ? { ...cookie, place: `cookie ${cookie.name}` } : { name, value, place: `header ${name}` };
    if (value.startsWith('Bearer ')) yield { name: 'token', value: value.slice(7), place: `header ${name} / (.+)/` };
    if (name !== 'location') continue;
    for (const [, before, id] of value.matchAll(/([a-z_]{1,20}[/=])(?=([\w-]+))/gi)) {
      const place = `header location ${String(new RegExp(`${before!}([\\w-]+)`))}`;
      if (/\d/.test(id!)) yield { name: `${before!}id`, value: id!, place };
    }
  }
}

function draftOffers(page: Exchange, later: readonly Exchange[]): Offer[] {
  return DRAFT_PAGES.filter(({ path }) => path.test(page.request.url.pathname)).flatMap(({ field, id }) => {
    const writes = later
      .filter(isWrite)
      .map(({ request }) => `${decoded(request.url.href)} ${request.body?.text ?? ''}`);
    const value = id.exec(writes.join(' '))?.[1];
    return value === undefined ? [] : [{ name: field, value, place: `field ${field}` }];
  });
}
