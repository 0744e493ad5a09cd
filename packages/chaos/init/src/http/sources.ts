// Finds the earlier answer from which a request took a value.

import { headerOf } from '@netreel/scenario';
import { literalPattern } from '@netreel/text';
import { HEADER_TOKENS } from './conventions.js';
import { type Exchange, isPage, isWrite, sentTextOf, textOf } from './exchange.js';
import { type Place, isFieldName, offersOf } from './offers.js';
import { hasPassword } from './password-fields.js';
import { type Slot, isFormToken, isIdName, isOpaque, isToken, pairsOf, wordsOf } from './values.js';

export interface Source extends Place {
  readonly exchange: Exchange;
}

const CONTEXT_LENGTH = 40;
const PAGING = /page|limit|offset|size|count|step|quantity|qty|amount|version/;
export const ACCESS_TOKEN = /"(?:access(?:_?token)?|auth_?token|token|jwt)"\s*:\s*"([^"]+)"/i;
const LONG_WORD = /[\w-]{8,}/g;

export class Sources {
  /** The latest answer to a login that holds a bearer token. */
  accessToken: Source | undefined;
  private readonly earlier: Exchange[] = [];
  private readonly offers = new Map<string, Source[]>();
  /** The answers that have a word with this ending. It spares a search of all texts for each value. */
  private readonly byEnding: ReadonlyMap<string | undefined, Set<Exchange>>;

  /** Only the `wanted` values can be found, since answers may hold millions. `isComplete`: no response is missing. */
  constructor(
    private readonly wanted: ReadonlySet<string>,
    private readonly isComplete: boolean,
  ) {
    this.byEnding = new Map([...wanted].flatMap(endingsOf).map((ending) => [ending, new Set()]));
  }

  /** `later`: the requests that follow it. */
  add(exchange: Exchange, later: readonly Exchange[]): void {
    const isSame = ({ response }: Exchange): boolean => response === exchange.response;
    // A page that is asked for in two phases is a source only in the later one.
    for (const [value, sources] of this.earlier.some(isSame) ? this.offers : []) {
      this.offers.set(
        value,
        sources.filter((each) => !isSame(each.exchange)),
      );
    }
    this.earlier.push(exchange);
    for (const { value, ...place } of offersOf(exchange, this.wanted, later)) {
      if (!this.offers.has(value)) this.offers.set(value, []);
      this.offers.get(value)!.push({ ...place, exchange });
    }
    for (const ending of endingsOf(textOf(exchange))) this.byEnding.get(ending)?.add(exchange);
    if (!this.isComplete && isWrite(exchange) && ACCESS_TOKEN.test(textOf(exchange))) {
      this.accessToken = { exchange, name: 'token', place: String(ACCESS_TOKEN) };
    }
  }

  find(slot: Slot, user: Exchange): Source | undefined {
    const maker = this.earlier.find((each) => namesNewItem(slot, each));
    if (maker !== undefined) return { exchange: maker, name: 'item', place: maker.newItem!.place };
    const offers = this.offers.get(slot.value) ?? [];
    if (slot.part === 'header' && slot.name === 'if-match') return offers.at(-1);
    if (!isToken(slot) && !isOpaque(slot.value)) return idSource(slot, offers);
    return this.recorded(slot) ?? (this.isComplete ? undefined : this.presumed(slot, user));
  }

  /**
   * The response that may have given a plain value, such as a version number or a name that the server chose. Such a
   * value can be equal by chance, so only an experiment tells.
   */
  possible({ part, name, value }: Slot): Source | undefined {
    const offers = value === '' ? [] : [...(this.offers.get(value) ?? [])].reverse();
    const words = wordsOf(name).split(' ');
    const isMadeByServer = ({ exchange }: Source): boolean =>
      isWrite(exchange) && !`${exchange.request.url.href} ${sentTextOf(exchange.request)}`.includes(value);
    const named = /\d/.test(value) && part !== 'path' ? offers : [];
    return (
      named.find((each) => wordsOf(each.name) === words.join(' '))
      ?? named.find((each) => words.some((word) => wordsOf(each.name).split(' ').includes(word)))
      ?? offers.find((each) => isMadeByServer(each) && (value.length > 1 || part === 'path'))
      ?? (part === 'header' || value.length > 3 ? offers.find(() => /\d/.test(value)) : undefined)
    );
  }

  /** The answer in which the recording shows a token. */
  recorded(slot: Slot): Source | undefined {
    // A form's token may change with each page, whereas an id comes from the answer that first had it.
    const offers = this.offers.get(slot.value) ?? [];
    if (isFormToken(slot)) return offers.at(-1) ?? this.inText(slot);
    // A login may return the same token or id as the sign-up, and only the login can be repeated.
    const [first] = offers;
    const login =
      first && hasPassword(first.exchange) && offers.filter(({ exchange }) => hasPassword(exchange)).at(-1)!;
    return (login ? offers.find(({ exchange }) => exchange === login.exchange) : first) ?? this.inText(slot);
  }

  private inText({ name, value }: Slot): Source | undefined {
    if (value.length < 8) return undefined;
    for (const exchange of [...(this.byEnding.get(endingsOf(value)[0]) ?? this.earlier)].reverse()) {
      const text = textOf(exchange);
      const at = text.indexOf(value);
      if (at < 0) continue;
      // Words with digits may be other tokens.
      const before = text.slice(Math.max(0, at - CONTEXT_LENGTH), at).replace(/^[^]*(?:\d[\w+/-]*|[^ -~]|\$)|^\w+/, '');
      const letters = /^[\w-]+$/.test(value) ? '[\\w-]' : '[\\w+/=.:|~-]';
      const expression = new RegExp(`${literalPattern(before)}(${letters}+)`);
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
      const login = this.earlier.find(
        (each) =>
          isWrite(each)
          && each.response.mediaType.includes('json')
          && textOf(each) === ''
          && /log.?in|sign.?in|auth|token|session/i.test(each.request.url.pathname),
      );
      return login && { exchange: login, name: 'token', place: String(ACCESS_TOKEN) };
    }
    const field = part === 'form' && isFormToken(slot) && isFieldName(name) ? `field ${name}` : undefined;
    const place = part === 'header' ? HEADER_TOKENS.get(name) : field;
    if (place === undefined) return undefined;
    const exchange = place.startsWith('cookie') ? last : this.earlier.filter(isPage).at(-1);
    return exchange && { exchange, name, place };
  }
}

const namesNewItem = ({ part, name, value }: Slot, { newItem }: Exchange): boolean =>
  newItem?.id === value
  && !newItem.namesakes.includes(name)
  && (part === 'path' || isIdName(name) || (part === 'query' && !PAGING.test(name)));

const endingsOf = (text: string): string[] => (text.match(LONG_WORD) ?? []).map((word) => word.slice(-8));

/** A small number occurs in many answers, so the source has to be about the same thing, as in /posts/5 and post_id. */
function idSource({ part, name, value }: Slot, offers: readonly Source[]): Source | undefined {
  const isNumber = /^[1-9]\d*$/.test(value);
  const mayBeId = part === 'path' || isIdName(name) || (part === 'query' && isNumber && !PAGING.test(name));
  if (!mayBeId || value === '' || (value === '0' && part !== 'path')) return undefined;
  const subject = wordsOf(name)
    .replace(/ ?\b(?:ids?|pk)$/, '')
    .replace(/(?:ies|es|s|y)$/, '');
  const related = offers.filter(
    ({ exchange, place, name: key }) =>
      isIdName(key)
      && (isNumber || isWrite(exchange))
      && wordsOf(`${place} ${exchange.request.url.pathname}`).includes(subject),
  );
  const isCreation = ({ exchange }: Source): boolean =>
    isWrite(exchange) && !exchange.request.url.href.split(/%2F|\W/i).includes(value);
  const created = related.filter(isCreation).at(-1)?.exchange;
  const depth = ({ place }: Source): number => place.split('.').length;
  return related.filter(({ exchange }) => exchange === created).sort((a, b) => depth(a) - depth(b))[0] ?? related[0];
}
