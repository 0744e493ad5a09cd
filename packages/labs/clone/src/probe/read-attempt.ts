// Reads what the script has printed of one attempt.

import { isIP } from 'node:net';
import type { Attempt } from '@netreel/sim';

export interface Result extends Omit<Attempt, 'from' | 'target' | 'assumed' | 'resent'> {
  readonly clientPort?: number | undefined;
}

export interface Reading {
  /** Undefined if no attempt could be made. */
  readonly result: Result | undefined;
  /** Programs and rights that the host lacks. */
  readonly lacks: readonly string[];
}

const ADDRESSES_MAX = 8;
/** Exit statuses of curl. The write fails once enough of the body is read. */
const CURL = { writeFailed: 23, timedOut: 28, tlsFailed: 35 };
const TIMEOUT_STATUS = 124;

/** `lines` are without the attempt's id. */
export function readAttempt(lines: readonly string[], asked: Attempt['scheme']): Reading {
  const after = (key: string): string[] =>
    lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1));
  const has = (...words: string[]): boolean => words.some((word) => lines.includes(word));
  const lacks = after('lacks');
  const addresses = (after('addresses').at(-1)?.split(' ') ?? []).filter(isIP).slice(0, ADDRESSES_MAX);
  const scheme = lacks.includes('curl') ? undefined : asked;
  const ending = (outcome: Result['outcome'], rest: Partial<Result> = {}): Reading => ({
    result: { scheme, addresses: [...new Set(addresses)], outcome, ...rest },
    lacks,
  });
  if (has('unknown-name')) return ending('unknown-name');
  if (has('no-name-server')) return ending('no-name-server');
  const exit = Number(after('exit')[0]);
  const [status = 0, bytes, clientPort, verification] = after('result')[0]?.split(' ').map(Number) ?? [];
  if (!has('Connected to', 'ALPN') && status === 0 && exit !== CURL.tlsFailed) {
    if (has('Connection refused', 'not permitted', 'Permission denied')) return ending('refused');
    if (has('No route to host', 'is unreachable')) return ending('no-route');
    if (exit === CURL.timedOut || exit === TIMEOUT_STATUS) return ending('timed-out');
    return { result: undefined, lacks: lacks.length > 0 ? lacks : [`a ${scheme ? 'curl' : 'bash'} that can connect`] };
  }
  if (scheme === undefined) return ending(has('read 1') ? 'closed' : 'accepted');
  if (status === 0)
    return ending(exit === CURL.timedOut ? 'silent' : exit === CURL.tlsFailed ? 'tls-failed' : 'closed', {
      clientPort,
    });
  const isWhole = exit === 0 || exit === CURL.writeFailed || after('result')[0]!.endsWith('event-stream');
  const outcome = isWhole ? 'answered' : exit === CURL.timedOut ? 'stalled' : 'closed';
  return ending(outcome, {
    status,
    bytes,
    clientPort,
    ...(scheme === 'http' && has('redirect https') && { upgraded: true }),
    ...(has('redirect self') && { looped: true }),
    ...(scheme === 'https' && verification! > 0 && { untrusted: true }),
  });
}
