// What a response says about its request, for decisions and for messages.

import { contentOf, countText } from '@netreel/load';
import { headerOf } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import { type Exchange, textOf } from './exchange.js';
import { slotsOf } from './template.js';
import { isPassword, isToken } from './values.js';

const REASON_LENGTH_MAX = 160;
const DEPTH_MAX = 5;

export const statusOf = ({ response }: Exchange): number => response.status;
export const isSuccess = (exchange: Exchange): boolean => statusOf(exchange) >= 200 && statusOf(exchange) < 300;
export const isAccepted = (exchange: Exchange): boolean => statusOf(exchange) >= 200 && statusOf(exchange) < 400;
export const isDenied = (exchange: Exchange): boolean => [401, 403].includes(statusOf(exchange));

/** A web server names the date of a file, or offers ranges of it. Such a page answers without the application. */
export const isFile = ({ response }: Exchange): boolean =>
  headerOf(response, 'last-modified') !== undefined || headerOf(response, 'accept-ranges') === 'bytes';

export const shows = (exchange: Exchange, text: string): boolean =>
  isSuccess(exchange) && countText(textOf(exchange), text) > 0;

/** Such as `the status 400 (folder is required)`. */
export function describeAnswer(exchange: Exchange): string {
  if (statusOf(exchange) === 0) return `no response (${textOf(exchange).trim()})`;
  const reason = isAccepted(exchange) && errorsOf(exchange) === undefined ? '' : reasonOf(exchange);
  return `the status ${statusOf(exchange)}${reason && ` (${reason})`}`;
}

/** The messages of GraphQL's errors, which come with a status of success. */
function errorsOf(exchange: Exchange): unknown[] | undefined {
  const { errors } = (parseJson(textOf(exchange)) ?? {}) as { errors?: ({ message?: unknown } | null)[] };
  const messages = Array.isArray(errors) ? errors.flatMap((each) => each?.message ?? []) : [];
  return isAccepted(exchange) && messages.length > 0 ? messages : undefined;
}

/** The server's own words, on one line, without the request's secrets. */
function reasonOf(exchange: Exchange): string {
  const text = textOf(exchange);
  const json = errorsOf(exchange) ?? parseJson(text);
  let words = json === undefined ? contentOf(text).visible : textsIn(json, 0).join('; ');
  for (const slot of slotsOf(exchange.request)) {
    if (isPassword(slot) || isToken(slot)) words = words.replaceAll(slot.value, '…');
  }
  const line = words.replace(/[\s\p{C}]+/gu, ' ').trim();
  return line.length > REASON_LENGTH_MAX ? `${line.slice(0, REASON_LENGTH_MAX)}…` : line;
}

/** A list of texts stands under the name of the field that they are about. */
function textsIn(value: unknown, depth: number): string[] {
  if (typeof value === 'string') return value === '' ? [] : [value];
  if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) return [];
  const texts = Object.entries(value).flatMap(([key, inner]) =>
    Array.isArray(inner) && typeof inner[0] === 'string' ? `${key}: ${inner.join(', ')}` : textsIn(inner, depth + 1),
  );
  return [...new Set(texts)];
}
