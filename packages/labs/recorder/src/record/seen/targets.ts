// Reads the URLs of `--watch`, and names each without its secrets.

import { isSecretKey } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import type { WatchedAddress } from './outcome.js';

export interface Target {
  readonly address: WatchedAddress;
  /** With its secrets. */
  readonly url: URL;
  /** The server to connect to, in place of the URL's host. */
  readonly via?: string;
  /** `--watch published` has found it, so nobody has said what it should answer. */
  readonly isFound?: boolean;
}

/** The value of `--watch` that stands for the published ports. */
export const PUBLISHED = 'published';

const TARGETS_MAX = 20;
const URL_LENGTH_MAX = 2_000;
const LOCATION_LENGTH_MAX = 200;
const USUAL_PORTS = { http: 80, https: 443, tcp: 0 };
/** Such as `healthz`, `v2` or `index.html`. Any other part of a path may be a token. */
const PLAIN_PART = /^(?=.{0,24}$)[._-]?([a-z]{1,12}\d?([._-]|$))*$/;

export function targetsOf(texts: readonly string[]): Target[] {
  const urls = new Map(
    texts.flatMap((text, place) => (text === PUBLISHED ? [] : urlOf(text, place, texts))).map((url) => [url.href, url]),
  );
  if (urls.size > TARGETS_MAX) throw new UserError(EXIT.wrong, `--watch takes at most ${TARGETS_MAX} URLs`);
  const counts = new Map<string, number>();
  return [...urls.values()].map((url) => {
    const scheme = url.protocol.slice(0, -1) as WatchedAddress['scheme'];
    const shown = `${scheme}://${url.host}${shownPath(url.pathname)}${url.search && '?***'}`;
    const count = (counts.get(shown) ?? 0) + 1;
    counts.set(shown, count);
    const name = count === 1 ? shown : `${shown} (${count})`;
    const host = url.hostname.replace(/^\[|]$/g, '');
    return { url, address: { name, scheme, host, port: Number(url.port || USUAL_PORTS[scheme]) } };
  });
}

/** A message names a URL by its place, since a malformed one can have its password anywhere. */
function urlOf(text: string, place: number, all: readonly string[]): URL {
  const wrong = (what: string): UserError =>
    new UserError(EXIT.wrong, `${all.length > 1 ? `URL ${place + 1}` : 'the URL'} of --watch ${what}`);
  if (text.length > URL_LENGTH_MAX) throw wrong(`has more than ${URL_LENGTH_MAX} characters`);
  if (!/^(https?|tcp):\/\//i.test(text))
    throw wrong(`must begin with http://, https:// or tcp://, or be the word ${PUBLISHED}`);
  if (/\s|,\w+:\/\//.test(text)) throw wrong('has a space or a second URL; give --watch once for each');
  if (/^\w+:\/\/[^/?#@[]*:[^/?#@]*[/?#].*@/.test(text)) {
    throw wrong('is ambiguous: write / ? # in a password as %2F %3F %23, and @ in a path or query as %40');
  }
  const url = /^\w+:\/\/[^/\\]/.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || url.port === '0' || !/^([\w.-]+|\[.+])$/.test(url.hostname)) {
    throw wrong('has no valid host or port');
  }
  url.hash = '';
  const hasMore = url.username + url.password + url.pathname.slice(1) + url.search !== '';
  if (url.protocol === 'tcp:' && (url.port === '' || hasMore)) throw wrong('must have the form tcp://HOST:PORT');
  return url;
}

/** Where a redirect leads, without its login, its query and the secrets of its path. */
export function shownLocation({ protocol, origin, pathname }: URL): string {
  return (/^https?:$/.test(protocol) ? origin + shownPath(pathname) : protocol).slice(0, LOCATION_LENGTH_MAX);
}

function shownPath(path: string): string {
  if (path === '/') return '';
  return path
    .split('/')
    .map((part, place, parts) => (PLAIN_PART.test(part) && !isSecretKey(parts[place - 1] ?? '') ? part : '***'))
    .join('/');
}
