// Finds the earlier answer from which a request took a value.

import { unescape as decoded } from 'node:querystring';
import { headerOf } from '@netreel/scenario';
import { pageFields } from '@netreel/views';
import { type Exchange, isPage, isWrite } from './select.js';
import { type Slot, isFormToken, isIdName, isOpaque, isToken, wordsOf } from './values.js';

export interface Source {
  readonly exchange: Exchange;
  /** What the answer calls the value. */
  readonly name: string;
  /** As the key `save` takes it. */
  readonly place: string;
}

interface Offer extends Source {
  readonly value: string;
}

const NESTING_MAX = 12;
const CONTEXT_LENGTH = 40;
const PAGING = /page|limit|offset|size|count|step|quantity|qty|amount|version/;
const ACCESS_TOKEN = /"(?:access(?:_?token)?|auth_?token|token|jwt)"\s*:\s*"([^"]+)"/i;

/** Where frameworks keep the token that their scripts send in a header. */
const HEADER_TOKENS = new Map([
  ['x-csrf-token', 'field csrf-token'], // Rails, Laravel, Phoenix
  ['x-xsrf-token', 'cookie XSRF-TOKEN'], // Angular, axios, Spring
  ['x-csrftoken', 'cookie csrftoken'], // Django
  ['requestverificationtoken', 'field __RequestVerificationToken'], // ASP.NET
  ['x-wp-nonce', String(/(?:createNonceMiddleware\( ?|wpApiSettings = .*?"nonce":)"(\w+)/)],
]);

export class Sources {
  private readonly earlier: Exchange[] = [];
  private readonly offers = new Map<string, Offer[]>();

  /** `later`: the requests that follow it. */
  add(exchange: Exchange, later: readonly Exchange[]): void {
    this.earlier.push(exchange);
    for (const offer of [...offersOf(exchange), ...draftOffers(exchange, later)]) {
      if (!this.offers.has(offer.value)) this.offers.set(offer.value, []);
      this.offers.get(offer.value)!.push({ ...offer, exchange });
    }
  }

  find(slot: Slot, user: Exchange): Source | undefined {
    const offers = this.offers.get(slot.value) ?? [];
    if (!isToken(slot) && !isOpaque(slot.value)) return idSource(slot, offers);
    // A form's token may change with each page, whereas an id comes from the answer that first had it.
    return (isFormToken(slot) ? offers.at(-1) : offers[0]) ?? this.inText(slot) ?? this.presumed(slot, user);
  }

  /** The answer to a login that holds a bearer token. */
  accessToken(): Source | undefined {
    const exchange = this.earlier.filter((each) => isWrite(each) && ACCESS_TOKEN.test(textOf(each))).at(-1);
    return exchange && { exchange, name: 'token', place: String(ACCESS_TOKEN) };
  }

  private inText({ name, value }: Slot): Source | undefined {
    if (value.length < 8) return undefined;
    for (const exchange of [...this.earlier].reverse()) {
      const text = textOf(exchange);
      const at = text.indexOf(value);
      if (at < 0) continue;
      // Words with digits may be other tokens.
      const before = text.slice(Math.max(0, at - CONTEXT_LENGTH), at).replace(/^[^]*(?:\d[\w+/-]*|[^ -~]|\$)|^\w+/, '');
      const letters = /^[\w-]+$/.test(value) ? '[\\w-]' : '[\\w+/=.:|~-]';
      const expression = new RegExp(`${before.replace(/[\\^.*+?()[\]{}|]/g, '\\$&')}(${letters}+)`);
      if (expression.exec(text)?.[1] === value) return { exchange, name, place: String(expression) };
    }
    return undefined;
  }

  /** Chrome saves no answers of the pages that it has left, so conventions have to say where a value was. */
  private presumed(slot: Slot, user: Exchange): Source | undefined {
    const { part, name } = slot;
    const last = this.earlier.at(-1);
    const cookie = pairsOf(headerOf(user.request, 'cookie') ?? '').find(({ value }) => value === slot.value);
    if (last !== undefined && cookie !== undefined) return { exchange: last, name, place: `cookie ${cookie.name}` };
    if (name === 'bearer') {
      const login = this.earlier.find((each) => isWrite(each) && each.response.mediaType.includes('json')
        && textOf(each) === '' && /log.?in|sign.?in|auth|token|session/i.test(each.request.url.pathname));
      return login && { exchange: login, name: 'token', place: String(ACCESS_TOKEN) };
    }
    const field = part === 'form' && isFormToken(slot) && isWord(name) ? `field ${name}` : undefined;
    const place = part === 'header' ? HEADER_TOKENS.get(name) : field;
    if (place === undefined) return undefined;
    const exchange = place.startsWith('cookie') ? last : this.earlier.filter(isPage).at(-1);
    return exchange && { exchange, name, place };
  }
}

const textOf = ({ response }: Exchange): string => response.body?.text ?? '';
const isWord = (name: string): boolean => /^[\w.:[\]-]+$/.test(name);

/** A small number occurs in many answers, so the source has to be about the same thing, as in /posts/5 and post_id. */
function idSource({ part, name, value }: Slot, offers: readonly Offer[]): Source | undefined {
  const isNumber = /^[1-9]\d*$/.test(value);
  const mayBeId = part === 'path' || isIdName(name) || (part === 'query' && isNumber && !PAGING.test(name));
  if (!mayBeId || ['', '0'].includes(value)) return undefined;
  const subject = wordsOf(name).replace(/ ?\b(?:ids?|pk)$/, '').replace(/(?:ies|es|s|y)$/, '');
  const related = offers.filter(({ exchange, place, name: key }) => isIdName(key) && (isNumber || isWrite(exchange))
    && wordsOf(`${place} ${exchange.request.url.pathname}`).includes(subject));
  const isCreation = ({ exchange }: Offer): boolean => isWrite(exchange)
    && !exchange.request.url.href.split(/%2F|\W/i).includes(value);
  const created = related.filter(isCreation).at(-1)?.exchange;
  const depth = ({ place }: Offer): number => place.split('.').length;
  return related.filter(({ exchange }) => exchange === created).sort((a, b) => depth(a) - depth(b))[0] ?? related[0];
}

type Found = Omit<Offer, 'exchange'>;

function* offersOf(exchange: Exchange): Generator<Found> {
  const { headers, mediaType } = exchange.response;
  if (mediaType.includes('json')) yield* leavesOf(parsed(textOf(exchange)), []);
  for (const [name, value] of mediaType.includes('html') ? pageFields(textOf(exchange)) : []) {
    if (isWord(name)) yield { name, value, place: `field ${name}` };
  }
  for (const { name, value } of headers) {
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

/** WordPress creates a post when it shows the editor, and only the request that saves it tells its number. */
function draftOffers(page: Exchange, later: readonly Exchange[]): Found[] {
  if (!page.request.url.pathname.endsWith('/wp-admin/post-new.php') || textOf(page) !== '') return [];
  const saves = later.filter(isWrite).map(({ request }) => `${decoded(request.url.href)} ${request.body?.text ?? ''}`);
  const value = /(?:\/wp\/v2\/(?:posts|pages)\/|\bpost_ID=)(\d+)/.exec(saves.join(' '))?.[1];
  return value === undefined ? [] : [{ name: 'post_ID', value, place: 'field post_ID' }];
}

function* leavesOf(value: unknown, path: readonly string[]): Generator<Found> {
  if (typeof value === 'string' || typeof value === 'number') {
    yield { name: path.at(-1) ?? 'id', value: String(value), place: `.${path.join('.')}` };
  } else if (typeof value === 'object' && value !== null && path.length < NESTING_MAX) {
    for (const [key, inner] of Object.entries(value)) {
      if (/^[\w@-]+$/.test(key) && !isOpaque(key)) yield* leavesOf(inner, [...path, key]);
    }
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The parts of a Cookie or Set-Cookie field. */
export const pairsOf = (field: string): { name: string; value: string }[] =>
  [...field.matchAll(/(?:^|;)\s*([\w.-]+)=([^;]*)/g)]
    .map(([, name, value]) => ({ name: name!, value: decoded(value!) }));
