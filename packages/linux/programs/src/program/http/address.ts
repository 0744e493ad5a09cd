// Addresses of pages. RFC 3986, as far as http needs it.

import { percentDecoded } from '@netreel/process';

export interface HttpAddress {
  readonly scheme: string;
  /** The login, decoded: `USER:PASSWORD`. */
  readonly user: string | undefined;
  readonly host: string;
  readonly port: number;
  /** With the question, without the fragment. */
  readonly path: string;
  /** Host as a request names it: with the port unless that is the usual one. */
  readonly named: string;
  /** All of it, as it is shown. */
  readonly text: string;
}

/** This package is compiled without the types of Node.js. */
declare const URL: new (reference: string, base: string) => { readonly href: string };

const PORTS: Readonly<Record<string, number>> = { http: 80, https: 443, ftp: 21 };

/** `http://web:8080/index.html`; the scheme may be left out. Undefined when it is no address. */
export function parseAddress(text: string): HttpAddress | undefined {
  const match =
    /^(?:([A-Za-z][A-Za-z0-9+.-]*):\/\/)?(?:([^@/?#]*)@)?(\[[^\]/?#]*\]|[^/:?#]*)(?::(\d*))?(?=[/?#]|$)([^#]*)/
    .exec(text);
  if (match === null || match[3] === '') return undefined;
  const scheme = (match[1] ?? 'http').toLowerCase();
  const usual = PORTS[scheme] ?? 0;
  const port = match[4] === undefined || match[4] === '' ? usual : Number(match[4]);
  if (port > 65535) return undefined;
  const host = match[3]!.replace(/^\[(.*)\]$/, '$1');
  const path = match[5]!.startsWith('/') ? match[5]! : `/${match[5]!}`;
  const named = port === usual ? match[3]! : `${match[3]!}:${port}`;
  const user = match[2] && percentDecoded(match[2].includes(':') ? match[2] : `${match[2]}:`);
  return { scheme, user, host, port, path, named, text: `${scheme}://${named}${path}` };
}

export const originOf = ({ scheme, named }: HttpAddress): string => `${scheme}://${named}`;

/** Where a reference leads from `base`, by the WHATWG URL Standard. A login holds within its origin. */
export function resolveAddress(base: HttpAddress, reference: string): HttpAddress | undefined {
  const whole = reference.startsWith('//') ? `${base.scheme}:${reference}` : reference;
  const isAbsolute = /^[a-z][a-z\d+.-]*:\/\//i.test(whole);
  const from = isAbsolute ? parseAddress(whole) : base;
  const path = from && resolvePath(from.path, isAbsolute ? '' : reference);
  if (from === undefined || path === undefined) return undefined;
  const user = from.user ?? (originOf(from) === originOf(base) ? base.user : undefined);
  return { ...from, user, path, text: originOf(from) + path };
}

/** The standard refuses hosts that Docker resolves, such as `web.1`, so `URL` gets only the path. */
function resolvePath(path: string, reference: string): string | undefined {
  const origin = 'http://host.invalid';
  try {
    const href = new URL(reference, origin + path).href.split('#')[0]!;
    return href.startsWith(`${origin}/`) ? href.slice(origin.length) : undefined;
  } catch {
    return undefined;
  }
}
