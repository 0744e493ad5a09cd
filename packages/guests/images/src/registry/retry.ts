// Repeats a request after a passing fault. docs/reference/limits.md states the same bounds.

import { setTimeout as sleep } from 'node:timers/promises';
import { retryAfterMs } from './retry-after.js';
import { ConnectionError, type Transport } from './transport.js';

export const TRIES = 5;
/** For a host that has never answered, so that a machine without a network fails soon. */
const TRIES_TO_CONNECT = 2;
const FIRST_WAIT_MS = 500;
const WAIT_MAX_MS = 60_000;

/** 499 is nginx's, and 522 Cloudflare's. */
const PASSING_STATUSES = new Set([408, 429, 499, 500, 502, 503, 504, 522]);
const BROKEN = new Set(['ECONNRESET', 'ECONNABORTED', 'EPIPE']);
const UNREACHED = new Set(['ECONNREFUSED', 'ETIMEDOUT', 'EHOSTUNREACH', 'ENETUNREACH', 'EAI_AGAIN']);

export type Wait = (ms: number) => Promise<unknown>;

export const backoffMs = (failures: number): number => FIRST_WAIT_MS * 2 ** (failures - 1);

export function withRetries(send: Transport, wait: Wait = sleep): Transport {
  const answered = new Set<string>();
  return async (request) => {
    const { origin } = request.url;
    for (let tries = 1; ; tries++) {
      let waitMs = backoffMs(tries);
      try {
        const response = await send(request);
        answered.add(origin);
        waitMs = retryAfterMs(response) ?? waitMs;
        if (!PASSING_STATUSES.has(response.status) || tries === TRIES || waitMs > WAIT_MAX_MS) return response;
      } catch (error) {
        if (!(error instanceof ConnectionError) || tries >= triesFor(error, answered.has(origin))) throw error;
      }
      await wait(waitMs);
    }
  };
}

function triesFor({ reason }: ConnectionError, hasAnswered: boolean): number {
  if (UNREACHED.has(reason)) return hasAnswered ? TRIES : TRIES_TO_CONNECT;
  return BROKEN.has(reason) ? TRIES : 1;
}
