// Reads the header Retry-After.

import type { HttpResponse } from './transport.js';

/** Seconds or a date, RFC 9110 section 10.2.3. A date counts from the server's clock. */
export function retryAfterMs({ headers }: Pick<HttpResponse, 'headers'>): number | undefined {
  const { 'retry-after': value = '', date = '' } = headers;
  if (/^\d+(\.\d+)?$/.test(value)) return Number(value) * 1000;
  const waitMs = Date.parse(value) - (Date.parse(date) || Date.now());
  return Number.isNaN(waitMs) ? undefined : Math.max(0, waitMs);
}
