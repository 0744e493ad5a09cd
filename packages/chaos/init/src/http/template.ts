// Writes a recorded request as a workload takes it, with placeholders for the values that a caller chooses.

import { unescape as decoded } from 'node:querystring';
import { formEncoded } from '@netreel/load';
import { type HarRequest, type WrittenFile, headerOf, mediaTypeOf } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import type { RecordedRequest } from './exchange.js';
import { type SentPart, isMessage, partsOf } from './uploads.js';
import { type Slot, isPassword } from './values.js';

/** A text, or the name of a placeholder. */
export type Piece = string | { readonly placeholder: string };
export type Replace = (slot: Slot) => readonly Piece[];

export interface Template {
  /** With the query. */
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly content: {
    readonly body?: string;
    readonly form?: Record<string, string>;
    readonly multipart?: object;
    readonly upload?: WrittenFile;
  };
}

/** The client sets these itself, or they only concern a browser's cache and connection. */
export const DROPPED_HEADERS = new RegExp(
  '^(?:host|connection|keep-alive|te|upgrade.*|content-length|transfer-encoding|'
    + 'expect|cookie|accept-.*|user-agent|sec-.*|if-(?!match).*|range|cache-control|pragma|priority|dnt|alt-used|'
    + 'proxy-.*|trace(?:parent|state)|baggage|sentry-trace|.*[^\\w-].*)$',
);
const PLAIN_HEADERS = ['accept', 'content-type', 'origin'];
const JSON_TOKEN = /("(?:[^"\\]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*")(\s*:)?|-?\d[\d.eE+-]*|[{}]/g;
/** A scenario draws the value of a mapping with the key `random`. */
const KEY = /^(?!random$|__proto__$)[\w.[\]-]+$/;
const MULTIPART_FIELD = /(; name="([^"]*)"\r?\n(?:[^\r\n]+\r?\n)*\r?\n)([^]*?)(?=\r?\n--)/g;

export const literal = (text: string): string => text.replaceAll('$', '$$$$');

export function templateOf(request: RecordedRequest, replaceSlot: Replace): Template {
  const replace: Replace = (slot) => replaceSlot({ ...slot, passwordFields: request.passwordFields });
  const { pathname, search } = request.url;
  const content = contentOf(request, replace);
  const headers = headersOf(request, replace);
  if (content.body === undefined) delete headers['content-type'];
  else if (request.body!.mimeType) headers['content-type'] ??= literal(request.body!.mimeType.replace(/\s+/g, ' '));
  const query = search === '' ? '' : `?${pairsText(search.slice(1), 'query', replace)}`;
  return { path: pathText(pathname, '/', replace) + query, headers, content };
}

/** `raw`: the value as it was sent, which is kept if nothing in it is replaced. */
export function written(pieces: readonly Piece[], raw: string, encode = (text: string): string => text): string {
  if (pieces.every((piece) => typeof piece === 'string')) return literal(raw);
  const named = (name: string): string => (pieces.length === 1 ? `$${name}` : `\${${name}}`);
  return pieces
    .map((piece) => (typeof piece === 'string' ? literal(encode(piece)) : named(piece.placeholder)))
    .join('');
}

export function pathText(path: string, slash: string, replace: Replace): string {
  return path
    .split(slash)
    .map((raw, index, all) =>
      written(replace({ part: 'path', name: all[index - 1] ?? '', value: decoded(raw) }), raw, formEncoded),
    )
    .join(slash);
}

function pairsText(text: string, part: 'query' | 'form', replace: Replace): string {
  const plain = (raw: string): string => decoded(raw.replaceAll('+', ' '));
  return text
    .split('&')
    .map((pair) => {
      const head = pair.slice(0, pair.indexOf('=') + 1);
      const raw = pair.slice(head.length);
      const whole = written(replace({ part, name: plain(head.slice(0, -1)), value: plain(raw) }), raw, formEncoded);
      // Some routers take their path from the query.
      const slash = whole === literal(raw) ? /^(?:\/|%2F)/i.exec(raw)?.[0] : undefined;
      return literal(head) + (slash === undefined ? whole : pathText(raw, slash, replace));
    })
    .join('&');
}

function headersOf({ headers, method, url }: HarRequest, replace: Replace): Record<string, string> {
  return Object.fromEntries(
    headers.flatMap(({ name, value }): [string, string][] => {
      if (DROPPED_HEADERS.test(name) || (name === 'accept' && value === '*/*')) return [];
      // Django checks the origin of a write's Referer. The rest of it may hold tokens.
      if (name === 'referer') return method === 'GET' ? [] : [[name, literal(`${url.origin}/`)]];
      if (PLAIN_HEADERS.includes(name)) return [[name, literal(value.replace(/^(text\/html),.*/, '$1,*/*;q=0.8'))]];
      const scheme = name === 'authorization' ? (/^(?:Bearer|Token|JWT|Basic) /i.exec(value)?.[0] ?? '') : '';
      const rest = value.slice(scheme.length);
      const slot: Slot = { part: 'header', name: /^(?:basic |)$/i.test(scheme) ? name : 'bearer', value: rest };
      return [[name, scheme + written(replace(slot), rest)]];
    }),
  );
}

function contentOf(request: RecordedRequest, replace: Replace): Template['content'] {
  const { text = '', mimeType = '' } = request.body ?? {};
  const type = headerOf(request, 'content-type') ?? mimeType;
  const field = (name: string, value: string): string => written(replace({ part: 'form', name, value }), value);
  const parts = partsOf(request);
  if (parts !== undefined) return uploadsOf(parts, request, replace);
  if (text === '') return {};
  if (isJson(text)) return { body: jsonText(text, request, replace) };
  if (/multipart/i.test(type)) {
    return { body: replaced(text, MULTIPART_FIELD, ([, head, name, value]) => literal(head!) + field(name!, value!)) };
  }
  // curl -d gives any text the type of a form.
  if (!/urlencoded/i.test(type) || !/[=%+]/.test(text)) return { body: field('', text) };
  const pairs = [...new URLSearchParams(text)];
  const names = new Set(pairs.map(([name]) => name).filter((name) => KEY.test(name)));
  if (names.size < pairs.length || pairs.join().includes('\ufffd')) return { body: pairsText(text, 'form', replace) };
  return { form: Object.fromEntries(pairs.map(([name, value]) => [name, field(name, value)])) };
}

function uploadsOf(parts: readonly SentPart[], request: RecordedRequest, replace: Replace): Template['content'] {
  const filled = (name: string, value: string): string => written(replace({ part: 'form', name, value }), value);
  const fileOf = (part: SentPart): WrittenFile => {
    const { field = '', name, type, content, substitute } = part;
    const head = {
      ...(name !== undefined && { name: filled('filename', name) }),
      ...(type !== undefined && type !== (name && mediaTypeOf(name)) && { type }),
    };
    if (typeof content !== 'string') {
      return { ...head, base64: isMessage(part) ? base64Text(content, replace) : content.toString('base64') };
    }
    if (substitute !== undefined) return { ...head, text: content };
    if (content.includes('PRIVATE KEY')) return { ...head, text: filled('private key', content) };
    const isTyped = type?.includes('json') && isJson(content);
    return { ...head, text: isTyped ? jsonText(content, request, replace) : filled(field, content) };
  };
  if (parts.length === 1 && parts[0]!.field === undefined) return { upload: fileOf(parts[0]!) };
  const pairs = parts.map((part) => {
    const file = fileOf(part);
    return [literal(part.field!), Object.keys(file).join() === 'text' ? file.text : file] as const;
  });
  // A mapping holds no name twice, and moves numbers to its front.
  const names = new Set(pairs.map(([name]) => name).filter((name) => KEY.test(name) && /\D/.test(name)));
  return { multipart: names.size < pairs.length ? pairs : Object.fromEntries(pairs) };
}

/** Each run of printable bytes counts as a value. The pieces around a placeholder are encoded one by one. */
function base64Text(bytes: Buffer, replace: Replace): string {
  const pieces = bytes
    .toString('latin1')
    .split(/([ -~]{4,})/)
    .flatMap((value, index) => (index % 2 === 0 ? value : replace({ part: 'path', name: '', value })));
  const encoded = (text: string): string => Buffer.from(text, 'latin1').toString('base64');
  let [result, pending] = ['', ''];
  for (const piece of pieces) {
    if (typeof piece === 'string') pending += piece;
    else [result, pending] = [`${result}${encoded(pending)}\${${piece.placeholder}}`, ''];
  }
  return result + encoded(pending);
}

function isJson(text: string): boolean {
  return typeof parseJson(text) === 'object';
}

/** The text is not parsed and written again, which would round large numbers. */
function jsonText(text: string, { passwordFields }: RecordedRequest, replace: Replace): string {
  const keys = [''];
  let label = '';
  // As in { "password": { "first": … } } and { "name": "password", "value": … }.
  const slotOf = (value: string): Slot => {
    const names = [keys.at(-1)!, keys.at(-2) ?? '', keys.at(-1) === 'value' ? label : ''];
    const slots = names.map((name): Slot => ({ part: 'json', name, value, passwordFields }));
    return slots.find(isPassword) ?? slots[0]!;
  };
  const encode = (piece: string): string => JSON.stringify(piece).slice(1, -1);
  return replaced(text, JSON_TOKEN, ([token, quoted, colon]) => {
    if (token === '{') keys.push('');
    else if (token === '}') keys.pop();
    else if (quoted === undefined) return written(replace(slotOf(token)), token);
    else if (colon !== undefined) {
      const value = (keys[keys.length - 1] = JSON.parse(quoted) as string);
      return `"${written(replace({ part: 'key', name: '', value }), quoted.slice(1, -1), encode)}"${colon}`;
    } else {
      const slot = slotOf(JSON.parse(quoted) as string);
      label = /^\w{1,20}$/.test(slot.value) ? slot.value : '';
      return `"${written(replace(slot), quoted.slice(1, -1), encode)}"`;
    }
    return literal(token);
  });
}

/** What lies between the matches stays literal. */
function replaced(text: string, pattern: RegExp, write: (match: RegExpExecArray) => string): string {
  let result = '';
  let end = 0;
  for (const match of text.matchAll(pattern)) {
    result += literal(text.slice(end, match.index)) + write(match);
    end = match.index + match[0].length;
  }
  return result + literal(text.slice(end));
}

/** All values of a request. */
export function slotsOf(request: RecordedRequest): Slot[] {
  const slots: Slot[] = [];
  templateOf(request, (slot) => {
    if (slot.part !== 'key') slots.push(slot);
    return [slot.value];
  });
  return slots;
}
