// Turns recorded requests into a sequence that can be repeated: a value that came from an answer is saved from it.

import { headerOf } from '@netreel/scenario';
import { OPERATION_PLACEHOLDERS } from '@netreel/views';
import { type ScriptCookie, scriptCookiesOf } from './script-cookies.js';
import { type Secrets, type Substitution, freeName } from './secrets.js';
import { type Exchange, isWrite, redirectOf } from './select.js';
import { type Source, Sources } from './sources.js';
import { type Piece, literal, pathText, slotsOf, templateOf, written } from './template.js';
import { type Slot, embeddedValues, isFormToken, isOpaque, isPassword, wordsOf } from './values.js';

/** The long form of a workload's request. */
export interface WrittenRequest {
  readonly http: string;
  headers?: Record<string, string>;
  save?: Record<string, string>;
  readonly [key: string]: unknown;
}

const UNIQUE_HEADER = /idempotency|(?:request|correlation)-id/;
const PARTIAL_CONTENT = 206;
const NOT_MODIFIED = 304;

export class Sequence {
  /** A read with a token that cannot be had again is missing here. */
  readonly written = new Map<Exchange, WrittenRequest>();
  /** The names of the tokens that writes send as they were recorded. */
  readonly staleTokens = new Set<string>();
  private readonly sources: Sources;
  private readonly names = new Set([...OPERATION_PLACEHOLDERS, 'uuid']);
  /** Chrome's default export has no Cookie and Authorization fields. */
  private readonly isSanitized: boolean;

  /** `prefixOf` a URL stands before its path. Each `uniqueText` becomes `$id`. */
  constructor(
    exchanges: readonly Exchange[],
    private readonly secrets: Secrets,
    private readonly prefixOf: (url: URL) => string,
    private readonly uniqueText?: RegExp,
  ) {
    this.isSanitized = !exchanges.some(hasCredentials);
    const cookies = scriptCookiesOf(exchanges);
    const slots = [
      ...exchanges.flatMap(({ request }) => slotsOf(request)),
      ...[...cookies.values()].flat().flatMap(({ decoded, raw }) => [decoded, raw]),
    ];
    this.sources = new Sources(new Set(slots.flatMap((slot) => [slot.value, ...embeddedValues(slot)])));
    for (const [index, exchange] of exchanges.entries()) {
      const redirect = this.redirectTo(exchange);
      const stale = slotsOf(exchange.request).filter(
        (slot) =>
          redirect === undefined
          && isFormToken(slot)
          && slot.name !== 'token'
          && this.sources.find(slot, exchange) === undefined
          && this.savedParts(slot).length === 0,
      );
      if (stale.length > 0 && !isWrite(exchange)) continue;
      for (const { name } of stale) this.staleTokens.add(wordsOf(name));
      this.written.set(exchange, this.write(exchange, redirect, cookies.get(exchange)!));
      this.sources.add(exchange, exchanges.slice(index + 1));
    }
  }

  private write(exchange: Exchange, redirect: Source | undefined, cookies: readonly ScriptCookie[]): WrittenRequest {
    const { request } = exchange;
    const url = redirect === undefined ? request.url : new URL(request.url.origin);
    const { path, headers, content } = templateOf({ ...request, url }, (slot) => this.replace(slot, exchange));
    const token = this.isSanitized ? this.sources.accessToken : undefined;
    if (token !== undefined) headers['authorization'] = `Bearer $${this.saved(token)}`;
    const cookie = cookies.flatMap((each) => this.cookieText(each) ?? []).join('; ');
    if (cookie !== '') headers['cookie'] = cookie;
    const target = redirect === undefined ? literal(this.prefixOf(url)) + path : `$${this.saved(redirect)}`;
    return {
      http: `${request.method} ${target}`,
      ...(Object.keys(headers).length > 0 && { headers }),
      ...content,
      ok: exchange.showsUniqueText ? [exchange.response.status, '$id'] : expectedStatus(exchange),
    };
  }

  /** The redirect that led to a URL with an id or a query. */
  private redirectTo({ request: { url } }: Exchange): Source | undefined {
    const exchange = [...this.written.keys()].at(-1);
    if (exchange === undefined || redirectOf(exchange)?.href.split('#')[0] !== url.href) return undefined;
    const location = headerOf(exchange.response, 'location')!;
    const isResolvable = URL.canParse(location) || (location.startsWith('/') && this.prefixOf(url) === '');
    const mayChange = isWrite(exchange) || /[\d?]/.test(url.pathname + url.search);
    return isResolvable && mayChange ? { exchange, name: 'location', place: 'header location' } : undefined;
  }

  private replace(slot: Slot, exchange: Exchange): readonly Piece[] {
    if (slot.part === 'header' && UNIQUE_HEADER.test(slot.name)) return [{ placeholder: 'uuid' }];
    if (isPassword(slot)) return this.secrets.hide(slot);
    const value = this.uniqueText?.exec(slot.value)?.[0];
    if (value !== undefined) return this.secrets.hide(slot, [{ value, placeholder: () => ({ placeholder: 'id' }) }]);
    const source = this.sources.find(slot, exchange);
    return source ? [{ placeholder: this.saved(source) }] : this.secrets.hide(slot, this.savedParts(slot));
  }

  /** The parts of a value that came from answers. */
  private savedParts(slot: Slot): Substitution[] {
    return embeddedValues(slot).flatMap((value) => {
      const source = this.sources.recorded({ ...slot, value });
      return source ? { value, placeholder: () => ({ placeholder: this.saved(source) }) } : [];
    });
  }

  /** Undefined for a cookie that holds nothing from an answer, such as a tracker's. */
  private cookieText({ name, decoded, raw }: ScriptCookie): string | undefined {
    const source = isOpaque(decoded.value) ? this.sources.recorded(decoded) : undefined;
    if (source !== undefined) return `${name}=$${this.saved(source)}`;
    const parts = this.savedParts(raw);
    return parts.length === 0 ? undefined : `${name}=${written(this.secrets.hide(raw, parts), raw.value)}`;
  }

  /** The path of a field's form may hold ids, which must be known when its page arrives. */
  private placeOf({ exchange: page, place, choice }: Source): string {
    if (choice === undefined) return place;
    const order = [...this.written.keys()];
    const path =
      choice.form
      && pathText(choice.form, '/', (slot) => {
        const id = this.sources.find(slot, page);
        const isKnown = id !== undefined && !id.choice && order.indexOf(id.exchange) <= order.indexOf(page);
        return isKnown ? [{ placeholder: this.saved(id) }] : this.secrets.hide(slot);
      });
    return `${place}${path ? ` in ${path}` : ''}${choice.number > 1 ? ` number ${choice.number}` : ''}`;
  }

  private saved(source: Source): string {
    const { exchange, name } = source;
    const place = this.placeOf(source);
    const save = (this.written.get(exchange)!.save ??= {});
    const words = wordsOf(name).replace(/^x /, '').replaceAll(' ', '_') || 'value';
    const stem = OPERATION_PLACEHOLDERS.includes(words) || words === 'random' ? `saved_${words}` : words;
    const key =
      Object.keys(save).find((each) => save[each] === place) ?? freeName(stem, (each) => this.names.has(each));
    this.names.add(key);
    save[key] = place;
    return key;
  }
}

export const hasCredentials = ({ request }: Exchange): boolean =>
  request.headers.some(({ name }) => name === 'cookie' || name === 'authorization');

/** No request is conditional or partial, and only the first PUT creates. */
function expectedStatus({ request, response: { status } }: Exchange): number | number[] {
  if (status === NOT_MODIFIED || status === PARTIAL_CONTENT) return 200;
  return request.method === 'PUT' && status < 300 ? [...new Set([status, 200, 201, 204])] : status;
}
