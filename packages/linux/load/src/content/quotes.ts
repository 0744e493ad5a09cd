// The beginning of the last response to each request, for a report to quote.

import { maskUrlPasswords } from '@netreel/text';
import type { Fetched } from '../http/fetch.js';
import { contentOf } from './traits.js';

export interface AnswerQuote {
  /** Such as `GET /items`. */
  readonly request: string;
  /** One line without markup. Empty if the response has no text. */
  readonly text: string;
  /** Why the request failed, as the workload's record says it. */
  readonly failure?: string;
}

const QUOTE_LENGTH_MAX = 200;
const MASK = '***';
const SECRET_NAME = /(?:pass(?:word|wd)?|pwd|secret|token|key|cookie|authorization)["']?\s?[=:]>?\s?/;
const VALUE = /"[^"]*"|'[^']*'|(?:Basic |Bearer )?[^\s>]\S*/;
/** Reports mask the secrets of a project. These patterns find those that a program has made or stored itself. */
const SECRETS = [new RegExp(`(?<=${SECRET_NAME.source})(?:${VALUE.source})`, 'gi'), /(?=[\w+$=-]*\d)[\w+$=-]{20,}/g];

export class AnswerQuotes {
  private readonly latest = new Map<string, { readonly body: string; readonly failure: string | undefined }>();

  see(request: string, { text }: Fetched, failure?: string): void {
    this.latest.set(request, { body: text, failure });
  }

  all(): AnswerQuote[] {
    return [...this.latest].map(([request, { body, failure }]) => ({
      request,
      text: quoteOf(body),
      ...(failure !== undefined && { failure }),
    }));
  }
}

export function quoteOf(body: string): string {
  if (body.includes('\0')) return '';
  // The parser puts no space behind an end tag.
  const { json, visible } = contentOf(body.replaceAll('</', ' </'));
  const line = (json === undefined ? visible : JSON.stringify(json)).replace(/[\s\p{Cc}]+/gu, ' ').trim();
  // A secret that begins within the quote may end behind it.
  const head = line.slice(0, 10 * QUOTE_LENGTH_MAX);
  const masked = SECRETS.reduce((text, secret) => text.replace(secret, MASK), maskUrlPasswords(head, MASK));
  return masked.length > QUOTE_LENGTH_MAX ? `${masked.slice(0, QUOTE_LENGTH_MAX)}…` : masked;
}
