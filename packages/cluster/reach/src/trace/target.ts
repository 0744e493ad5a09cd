// Reads an address as a program has it in its settings.

import { splitUrl } from '@netreel/text';
import { parseAddress } from '@netreel/wire';

export interface Target {
  readonly protocol: 'tcp' | 'udp' | 'ping';
  /** A name or an address, without brackets. */
  readonly host: string;
  /** 0 for a ping. */
  readonly port: number;
  /** Of a URL to which proxy variables apply. */
  readonly scheme?: 'http' | 'https';
}

/** The ports that clients take where a URL has none. */
const SCHEME_PORTS = new Map(
  Object.entries({
    http: 80,
    ws: 80,
    https: 443,
    wss: 443,
    ftp: 21,
    ssh: 22,
    smtp: 25,
    ldap: 389,
    ldaps: 636,
    mqtt: 1883,
    mqtts: 8883,
    mysql: 3306,
    mariadb: 3306,
    nats: 4222,
    postgres: 5432,
    postgresql: 5432,
    amqp: 5672,
    amqps: 5671,
    redis: 6379,
    rediss: 6379,
    mongodb: 27017,
  }),
);
const LENGTH_MAX = 2048;
const PORT_MAX = 65535;
const FORMS = 'expected NAME:PORT, [IPV6]:PORT, either with /udp, a URL, or a name alone for a ping';

/** A text says what is wrong, and never quotes a URL's password. */
export function readTarget(typed: string): Target | string {
  const text = typed.trim();
  if (text.length > LENGTH_MAX) return `it is longer than ${LENGTH_MAX} characters`;
  if (parseAddress(text) !== undefined) return { protocol: 'ping', host: text, port: 0 };
  const url = /^(?:jdbc:)?([a-z][\w+.-]*):\/\/(.*)/is.exec(text);
  if (url !== null) {
    const scheme = url[1]!.toLowerCase();
    const port = SCHEME_PORTS.get(scheme) ?? SCHEME_PORTS.get(scheme.replace(/\+(?!srv)\w+$/, ''));
    const endpoint = endpointOfUrl(scheme, url[2]!);
    if (endpoint === undefined)
      return 'the URL is ambiguous: write ? in a password as %3F, and @ in a parameter as %40';
    const target = readEndpoint(endpoint, scheme === 'udp' ? 'udp' : 'tcp', port ?? 0);
    if (typeof target !== 'string' && (scheme === 'http' || scheme === 'https')) return { ...target, scheme };
    return typeof target !== 'string' && target.protocol === 'ping'
      ? `${scheme}:// has no usual port, so the URL needs one`
      : target;
  }
  const [, endpoint = '', protocol] = /^(.*?)(?:\/(tcp|udp))?$/is.exec(text)!;
  const target = readEndpoint(endpoint, protocol?.toLowerCase() === 'udp' ? 'udp' : 'tcp', 0);
  return typeof target !== 'string' && target.protocol === 'ping' && protocol !== undefined
    ? `/${protocol} needs a port`
    : target;
}

/** Undefined if the host may be a part of a password. */
function endpointOfUrl(scheme: string, rest: string): string | undefined {
  // Paths and queries of the web often have an @, and its clients follow RFC 3986. A password needs a colon.
  const isStrict = /^(http|ws)s?$/.test(scheme) || !rest.includes(':');
  const { place, isAmbiguous } = splitUrl(isStrict ? rest.replace(/[/?#].*/s, '') : rest);
  return isAmbiguous ? undefined : place.replace(/[/?#;].*/s, '');
}

function readEndpoint(text: string, protocol: 'tcp' | 'udp', usualPort: number): Target | string {
  const [, literal, name, digits] = /^(?:\[([\da-f:.]+(?:%[\w.-]+)?)\]|([\w.-]{1,253}))(?::(\d+))?$/i.exec(text) ?? [];
  const host = literal ?? name;
  if (host === undefined) return FORMS;
  if (digits === undefined)
    return usualPort === 0 ? { protocol: 'ping', host, port: 0 } : { protocol, host, port: usualPort };
  const port = Number(digits);
  return port >= 1 && port <= PORT_MAX ? { protocol, host, port } : `a port is a number from 1 to ${PORT_MAX}`;
}

export function formatTarget({ protocol, host, port }: Target): string {
  if (protocol === 'ping') return host;
  return `${host.includes(':') ? `[${host}]` : host}:${port}${protocol === 'udp' ? '/udp' : ''}`;
}

export const isLoopback = (host: string): boolean => /^(localhost$|127\.|::1$)/.test(host);
