// What a request for a watched URL came to.

import type { Greeting } from './greeting.js';

/** Each follows the URL in a sentence. Recordings store the keys. */
const TEXTS = {
  'answered': 'answers',
  'accepted': 'accepts connections',
  'rejected': 'greets with an error',
  'unusual': 'greets otherwise than before',
  'looped': 'redirects to itself',
  'refused': 'refuses connections',
  'timed-out': 'does not answer the handshake',
  'no-route': 'has no route',
  'unknown-name': 'has a name that does not resolve',
  'closed': 'closes the connection early',
  'silent': 'connects, but does not answer in time',
  'stalled': 'does not finish its answer in time',
  'tls-failed': 'fails the TLS handshake',
  'untrusted': 'has a certificate that is not trusted',
  'unwatched': 'cannot be judged',
} as const;

/** A proxy answers with these when it misses its upstream. */
export const GATEWAY_STATUSES = [502, 503, 504];

/** It holds until the next one. */
export interface Outcome {
  /** By the recorder's clock: when a failed request began, or when a good one was answered. */
  readonly atMs: number;
  readonly kind: keyof typeof TEXTS;
  readonly isUp: boolean;
  readonly status?: number | undefined;
  /** The system's name for the error, such as `CERT_HAS_EXPIRED`. */
  readonly code?: string | undefined;
  /** The address that the host's name had then. */
  readonly address?: string | undefined;
  /** Where a redirect leads: its origin, and its path without secrets. Since format 4. */
  readonly location?: string | undefined;
  /** Of an accepted connection. Since format 5. */
  readonly greeting?: Greeting['form'] | undefined;
  /** Of a found URL that has had no success yet: what it does, such as `refuses connections`. Since format 5. */
  readonly unjudged?: string | undefined;
  /** How many requests for this URL the recorder had judged before. Since format 4. */
  readonly number?: number | undefined;
  /** A reader adds how many requests in a row had it, if that is known and the stretch has them all. */
  readonly requests?: number | undefined;
}

export interface WatchedAddress {
  /** The URL without its secrets. No two of one recorder are the same. */
  readonly name: string;
  readonly scheme: 'http' | 'https' | 'tcp';
  /** An IPv6 address has no brackets. */
  readonly host: string;
  readonly port: number;
}

/** `answers 502`, `refuses connections`. */
export function outcomeText({ kind, status, code }: Outcome): string {
  if (kind === 'answered') return `${TEXTS[kind]} ${status}`;
  const detail = code ?? status;
  return detail === undefined ? TEXTS[kind] : `${TEXTS[kind]} (${detail})`;
}

/** A 2xx, or a handshake that neither an error nor the connection's end has followed. */
export const isSuccess = ({ isUp, status, greeting = 'parting' }: Outcome): boolean =>
  isUp && (status === undefined ? greeting !== 'parting' : status < 300);

export const isSameOutcome = (one: Outcome, other: Outcome | undefined): boolean =>
  one.kind === other?.kind
  && one.status === other.status
  && one.code === other.code
  && one.greeting === other.greeting
  && one.isUp === other.isUp
  && one.location === other.location;
