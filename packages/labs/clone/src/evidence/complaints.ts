// Decides which errors of programs still count. Sound servers log errors too: at a start, and now and then.

import { SAME_EVENT_MS, type TimedComplaint } from './complaint-line.js';
import { MINUTE_MS } from './directory.js';
import { START_MS, secondsWith } from './observed.js';

/** Of one connection, oldest first, since both ends run. */
export interface Complaints {
  readonly ofClient: readonly TimedComplaint[];
  readonly ofServer: readonly TimedComplaint[];
  readonly nowMs: number;
  /** The later one of both starts. */
  readonly startedMs: number;
  readonly isClientUnwell: boolean;
}

export const FRESH_MS = 5 * MINUTE_MS;
const MANY = 3;

export function stillCount({ ofClient, ofServer, nowMs, startedMs, isClientUnwell }: Complaints): boolean {
  const all = ofClient.length > 0 ? ofClient : ofServer;
  const last = all.at(-1);
  if (last === undefined) return false;
  if (isClientUnwell) return true;
  const ageMs = nowMs - last.atMs;
  const isEarly = last.atMs < startedMs + START_MS;
  const count = secondsWith(all);
  const isMeant = all.some(({ kind }) => kind === 'tls' || kind === 'denied');
  if (ageMs > FRESH_MS) return false;
  if (all.some(({ isUpstream, status }) => isUpstream || status)) {
    // A proxy fails only when it is asked, so its errors have no rhythm.
    const isGrave = all.some(({ kind, status = 0 }) => status > 500 || kind === 'slow') || isMeant;
    if (isEarly && !isMeant && ageMs > MINUTE_MS) return false;
    if (last.isFollowed) return isGrave && count >= MANY;
    return isGrave || (count >= MANY && all.some(({ status }) => status));
  }
  const gapMs = last.atMs - (all.filter(({ atMs }) => atMs <= last.atMs - 500).at(-1)?.atMs ?? -Infinity);
  // Retries at a start have ended if the next ones are overdue.
  if (isEarly && ageMs > Math.min(MANY * gapMs + SAME_EVENT_MS, isMeant ? FRESH_MS : MINUTE_MS)) return false;
  const isMutual = ofClient.length > 0 && ofServer.some(({ atMs }) => Math.abs(atMs - last.atMs) < SAME_EVENT_MS);
  return isMutual || count >= (isMeant ? 2 : MANY);
}

export const LIKELY_CAUSES: Readonly<Record<TimedComplaint['kind'], readonly string[]>> = {
  tls: [
    'one end speaks TLS on this port, and the other does not',
    'a certificate is not trusted, or is for another name',
  ],
  denied: ["the server does not admit the client's address, user or password"],
  slow: ['the server is overloaded, or waits for a connection of its own', 'large packets are lost on the way'],
  status: ['the upstream fails, or the proxy uses the wrong port or protocol for it'],
  other: ["a setting of one of the programs, such as the protocol, an account or a database's name"],
};
