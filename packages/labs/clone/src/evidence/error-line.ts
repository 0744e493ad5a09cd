// Finds a failed connection in a line of a log, by the system's text for the error and a target near it.

import { isIP } from 'node:net';
import type { FailureKind } from '@netreel/sim';
import { splitUrl } from '@netreel/text';
import { isPlainName, isPort, isSecretKey, usualPort } from './settings.js';

export interface LoggedError {
  readonly failure: FailureKind;
  /** Absent if the line names no target. */
  readonly host?: string | undefined;
  readonly port?: number | undefined;
  readonly isUpstream?: boolean;
}

interface Place {
  readonly host: string;
  readonly port: number | undefined;
  readonly rank: number;
}

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'), 'i');

/** The texts and names of errno and the resolver in glibc and musl, and of the runtimes that have their own. */
const ERRORS: readonly (readonly [FailureKind, RegExp])[] = [
  [
    'unknown-name',
    anyOf(
      /name or service not known|temporary failure in name resolution|name does not resolve|no address associated/,
      /\bENOTFOUND|\bEAI_(AGAIN|NONAME)|no such host|server misbehaving|UnknownHostException|bad address(?= ')/,
      /(could ?n[o']t|unable to|failed to) (resolve|translate) host|host not found|unknown (\w+ ){0,2}host\b/,
      /could not be resolved(?= \(\d)|:nxdomain|\blookup(?= \S+ on \S+:53\b)|getaddrinfo(?= for \S+ failed)/,
    ),
  ],
  [
    'refused',
    anyOf(/connection( to \S+)? ?refused|ECONNREFUSED|\[Errno 111]|' \(111\)/, /\b\d{1,2} ms: could ?n[o']t connect/),
  ],
  ['no-route', /no route to host|(host|network) (is )?unreachable|E(HOST|NET)UNREACH|\[Errno 113]|' \(113\)/i],
  // curl gives only the time that it has waited.
  ['timed-out', /\b\d{3,} ms: (could ?n[o']t connect|timeout was reached)/i],
  ['timed-out', /(connect(ion)?|operation) (timed out|timeout(?! ?[=:] ?\d))|ETIMEDOUT|i\/o timeout|timeout expired/i],
  ['reset', /connection reset|ECONNRESET/i],
];
const ANY_ERROR = anyOf(...ERRORS.map(([, pattern]) => pattern));
export const LINE_LENGTH_MAX = 4_000;
const DISTANCE_MAX = 400;
/** An IPv6 address, or a word, with its port. Node.js and Java write `::1` without brackets. */
const TOKEN = /(?<![\w.@%$+-])(?:\[([\da-f]*:[\da-f:]+)\]|(::1|\w[\w.-]*\w|\w))(?::(\d{1,5}))?(?![\w@%=+-]|\.\w)/gi;
const PORT_AFTER =
  /^['"]?(?: \([\da-f.:]+\))?(?:,? (?:and accepting\s.{0,40})?|,)"?port"?[ =:]{1,2}(\d+)|^', (\d+)\)/is;
/** What precedes the other end of an incoming request, the own end of a socket, or a name server. */
const OTHER_END = anyOf(
  /\b(client|remote|peer|from|src|source|local|referr?er|origin|user|listen\w*)[ _]?(addr(ess)?|ip|on)?\W{1,4}$/,
  /\b(referr?er|origin)\W{1,4}\w+:\/\/$|, (server|host): "?$|forwarded.for\W{1,4}$|\blookup \S+ on $/,
);
/** What precedes a host for certain, so that a name counts although the cluster does not have it. */
const BEFORE_HOST = anyOf(
  /(\bE(NOTFOUND|AI_\w+)|UnknownHostException:|getaddrinfo for|resolve host:|: lookup) $/,
  /\b(host( ?name)?|address|upstream|server (at|on))[ =]['"‘]$/,
);
const BEFORE_ENDPOINT = /(:\/\/|\b(dial tcp\d?|connect(ing|ion)? to|upstream:?|tcp connect) ['"(]?)$/i;

export const mayHoldError = (line: string): boolean => ANY_ERROR.test(line);

export const mentionsUpstream = (text: string): boolean =>
  /\b(upstream|backend)\b(?![\w/.-]|:\d|["']|$)|reverse_?proxy|bad gateway|gateway timeout/i.test(text);

/** `names` are known to be hosts. Any other name counts only where the words before it call it one. */
export function errorIn(line: string, names: ReadonlySet<string>): LoggedError | undefined {
  const text = withoutSecrets(line.slice(0, LINE_LENGTH_MAX));
  const [failure, pattern] = ERRORS.find(([, each]) => each.test(text)) ?? [];
  if (failure === undefined || /\bunix:|dial unix|\.sock\b|\b(on|through) socket/.test(text)) return undefined;
  const isUpstream = mentionsUpstream(text);
  // Clients that hang up, and slow answers, break connections that the network has carried.
  const wasOpen = /(?<![\w/-])(read(ing)?|writ(e|ing)|recv|receive|send(ing)?( data| to))\b/i.test(text);
  if (
    failure === 'reset' ? !isUpstream : failure !== 'unknown-name' && wasOpen && !/\bdial |while connecting/.test(text)
  ) {
    if (failure !== 'refused' || /\budp\b|resolv/.test(text)) return undefined;
  }
  const places = placesIn(text, text.search(pattern!), names, failure === 'unknown-name');
  const [best] = places.sort((a, b) => a.rank - b.rank);
  if (best === undefined) return { failure };
  const port = best.port ?? places.find((each) => each.host === best.host && each.port)?.port;
  return { failure, host: best.host, port, isUpstream };
}

export function withoutSecrets(line: string): string {
  return line
    .replace(/\\+(["'/])/g, '$1')
    .replace(/(?<=:\/\/)[^\s"]*@[^\s"]*/g, (rest) => {
      const { place, isAmbiguous } = splitUrl(rest);
      return isAmbiguous ? '' : place;
    })
    .replace(/(:\/\/[^\s/?"']*)[/?][^\s"']*/g, '$1')
    .replace(/\b(password|secret|token|bearer|basic|credentials?)( is)? \S+/gi, '')
    .replace(/(?<![\w.-])([\w.-]+)["']?(?:=|: |:(?=["']))/g, (all, key: string) =>
      isSecretKey(key) && !/(code|error|exception)$|keycloak|valkey/i.test(key) ? `${key} \0` : all,
    )
    .split('\0')
    .map((part, place) => (place === 0 ? part : part.replace(/^("[^"]*"|'[^']*'|\S*)/, '')))
    .join('')
    .replace(/\/(<unresolved>)?(?=:\d)|::ffff:(?=\d+\.)/g, '')
    .replaceAll('0:0:0:0:0:0:0:1', '::1');
}

export function placesIn(text: string, errorAt: number, names: ReadonlySet<string>, isLookup: boolean): Place[] {
  return [...text.matchAll(TOKEN)].flatMap((match): Place[] => {
    const [all, literal, host = literal!, digits] = match;
    const distance = Math.abs(match.index - errorAt);
    if (distance > DISTANCE_MAX) return [];
    const before = text.slice(Math.max(0, match.index - 120), match.index);
    const after = text.slice(match.index + all.length);
    const scheme = /(\w+):\/\/$/.exec(before)?.[1];
    const later = PORT_AFTER.exec(after);
    const port = Number(digits ?? later?.[1] ?? later?.[2]) || (scheme ? usualPort(scheme) : undefined);
    const isCalledHost =
      BEFORE_HOST.test(before)
      || (/^( could not be resolved|: (name or service|name does not|temporary failure))/i.test(after)
        && !/info$|ion$|failed|address|error|^host/i.test(host))
      || (port !== undefined && (BEFORE_ENDPOINT.test(before) || (isLookup && before.endsWith('known ('))));
    const isKnown = isIP(host) ? !isLookup && !/^(0\.|::$|127\.0\.0\.11$)/.test(host) : names.has(host);
    const isTarget = isKnown
      ? isCalledHost || port !== undefined || /\b(to|host) ['"(]?$/i.test(before)
      : isCalledHost && isPlainName(host);
    if (!isTarget || (port !== undefined && !isPort(port)) || OTHER_END.test(before) || /^-(>|\\u003e)/.test(after)) {
      return [];
    }
    const doubts = Number(!isCalledHost && distance > 60) + Number(isLookup ? scheme !== undefined : !port);
    return [{ host, port, rank: doubts * DISTANCE_MAX + distance }];
  });
}
