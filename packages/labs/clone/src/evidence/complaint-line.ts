// Finds the errors of programs in a log, by a line's severity and the addresses in it, and the statuses of requests.

import { isIP } from 'node:net';
import { LINE_LENGTH_MAX, mentionsUpstream, placesIn, withoutSecrets } from './error-line.js';

/** An error on a connection that the network may have carried. */
export interface Complaint {
  readonly kind: 'tls' | 'denied' | 'slow' | 'status' | 'other';
  /** Whom the program has called. */
  readonly host?: string | undefined;
  readonly port?: number | undefined;
  /** Addresses that may have called the program. */
  readonly callers?: readonly string[];
  readonly isUpstream?: boolean;
  readonly status?: number;
  /** The program has logged it below the level of an error. */
  readonly isMild?: boolean;
}

export interface TimedComplaint extends Complaint {
  readonly atMs: number;
  /** A later request, for another path, was answered well. */
  readonly isFollowed?: boolean;
}

export interface Line {
  readonly atMs: number;
  readonly text: string;
}

const REQUEST = /"[A-Z]{3,7} ([^\s?"]+)[^\s"]* HTTP\/[\d.]+"(?: (\d{3}) )?/;
const JSON_PATH = /"(?:uri|request_uri|RequestPath|path)": ?"([^"?]*)/;
const JSON_STATUS = /"(?:status|DownstreamStatus)": ?"?(\d{3})\b/;
/** HAProxy writes the status after five timers, and before the request. */
const STATUS_AFTER_TIMERS = / (?:[+-]?\d+\/){4}\+?\d+ (\d{3}) /;
/** In Traefik's access log. */
const SERVED_BY = /"\w+:\/\/([\d.]+):(\d+)" \d+ms$|"ServiceAddr":"([\d.]+):(\d+)"/;
/** Any client can provoke 501 and 505. */
const FAILED_STATUSES = [500, 502, 503, 504];
const SEVERE =
  /(error|exception)\b(?!"?[=:] ?("?(0|null|<nil>|none|false)|""))|\b(err|fatal|crit|emerg|panic|failed(?![=:] ?0))\b/i;
const MILD = /^.{0,60}?\b(trace|debug|dbg|info|inf|notice|note|warn|warning|wrn)\b/i;
const DENIED = /\b(denied|rejected|unauthori[sz]ed|not allowed|authentication failed)\b/i;
const TLS = /\b(tls:|ssl:|ssl_\w+|x509|certificate)|(tls|ssl) ?(handshak|routines|alert|error)/i;
const SLOW = /timed out|timeout\b/i;
/** Every server sees clients hang up. */
const HANG_UP =
  /\bEOF\b|broken pipe|reset by|\b(abort|cancel+|clos|disconnect|terminat)(ed|ing)\b|timed out|timeout\b/i;
/** Lines that are this close tell of one event. */
export const SAME_EVENT_MS = 2_000;
/** Two streams of one program reach the log in any order. */
const SKEW_MS = 100;

/** The path and the status of the request that a line tells of. The status is 0 if it has none. */
export function requestIn(line: string): { path: string | undefined; status: number } {
  const [, path = JSON_PATH.exec(line)?.[1], digits] = REQUEST.exec(line) ?? [];
  const status = path && (digits ?? JSON_STATUS.exec(line)?.[1] ?? STATUS_AFTER_TIMERS.exec(line)?.[1]);
  return { path, status: Number(status ?? 0) };
}

export const isGoodStatus = (status: number): boolean => status > 0 && status < 499;

/** Leaves out each error whose path has been answered well since. `names` are known to be hosts. */
export function complaintsIn(lines: readonly Line[], names: ReadonlySet<string>): TimedComplaint[] {
  const read = lines.map(({ atMs, text: whole }) => {
    const text = whole.slice(0, LINE_LENGTH_MAX);
    return { atMs, text, ...requestIn(text) };
  });
  const good = read.filter(({ status }) => isGoodStatus(status));
  return read.flatMap(({ atMs, text, path }) => {
    const complaint = complaintIn(text, names);
    if (complaint === undefined) return [];
    const later = good.filter((each) => each.atMs >= atMs - SKEW_MS);
    return later.some((each) => each.path === path) ? [] : { ...complaint, atMs, isFollowed: later.length > 0 };
  });
}

export function complaintIn(line: string, names: ReadonlySet<string>): Complaint | undefined {
  const text = line.slice(0, LINE_LENGTH_MAX);
  const { path, status } = requestIn(text);
  return status > 0 ? ofStatus(text, status) : ofError(text, path !== undefined, names);
}

function ofStatus(line: string, status: number): Complaint | undefined {
  if (!FAILED_STATUSES.includes(status)) return undefined;
  const [host = '', port] = SERVED_BY.exec(line)?.slice(1).filter(Boolean) ?? [];
  return { kind: 'status', status, ...(isIP(host) > 0 && { host, port: Number(port), isUpstream: true }) };
}

function ofError(line: string, isOfRequest: boolean, names: ReadonlySet<string>): Complaint | undefined {
  const said = line.replace(REQUEST, '');
  const isDenied = DENIED.test(said);
  if (!isDenied && !SEVERE.test(said)) return undefined;
  const isMild = !isDenied && MILD.test(said.slice(0, said.search(SEVERE)));
  const text = withoutSecrets(said);
  const isUpstream = mentionsUpstream(text);
  const places = placesIn(text, text.search(isDenied ? DENIED : SEVERE), names, false);
  const [target] = places.sort((a, b) => Number(!a.port) - Number(!b.port) || a.rank - b.rank);
  // An error about one request, such as a missing file, is none of the connection that brought it.
  const addresses = isOfRequest || isUpstream || HANG_UP.test(text) ? [] : text.match(/\b(\d{1,3}\.){3}\d{1,3}\b/g);
  const callers = [...new Set(addresses)].filter((each) => isIP(each));
  if (target === undefined && callers.length === 0) return undefined;
  const kind = isDenied ? 'denied' : TLS.test(text) ? 'tls' : SLOW.test(text) ? 'slow' : 'other';
  return { kind, host: target?.host, port: target?.port, callers, isUpstream, isMild };
}
