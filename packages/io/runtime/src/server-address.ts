// Where a Redis or a NATS server is, as people write it: URLs with users, passwords and TLS, several of them, paths of
// sockets. Each part becomes an option of the client's own, and no text for people has a password in it.

import { isIP } from 'node:net';
import { type PeerCertificate, checkServerIdentity } from 'node:tls';
import { splitUrl } from '@netreel/text';

/** One server. */
export interface ServerPlace {
  /** Without the brackets of an IPv6 address; empty where there is a path. */
  readonly host: string;
  readonly port: number;
  /** Of a socket among the files; empty for none. */
  readonly path: string;
}

/** The servers that one setting names. They share what they ask of their clients. */
export interface ServerAddress {
  readonly places: readonly ServerPlace[];
  readonly tls: boolean;
  /** Empty for none. */
  readonly user: string;
  readonly password: string;
  /** Number of a Redis' database. */
  readonly database: number;
  /** For people: without user and password. */
  readonly shown: string;
  /** Set when `places` are Redis Sentinels: the name of the master, and the credentials of the Sentinels themselves. */
  readonly sentinel?: { readonly master: string; readonly user: string; readonly password: string };
}

interface Scheme {
  readonly tls: boolean;
  readonly port: number;
}

type Schemes = Readonly<Record<string, Scheme>>;

const REDIS: Schemes = {
  redis: { tls: false, port: 6379 },
  rediss: { tls: true, port: 6379 },
  unix: { tls: false, port: 0 },
};
const SENTINEL: Schemes = {
  'redis+sentinel': { tls: false, port: 26379 },
  'rediss+sentinel': { tls: true, port: 26379 },
};
const NATS: Schemes = { nats: { tls: false, port: 4222 }, tls: { tls: true, port: 4222 } };

/** An address that is none; its message repeats nothing that could be a password. */
export class WrongAddress extends Error {
  override readonly name = 'WrongAddress';
}

/**
 * `redis://`, `rediss://`, `unix:///path`, or the path of a socket; several are nodes of one cluster, or replicas.
 * `redis+sentinel://` and `rediss+sentinel://` name Sentinels and their master.
 */
export const redisAddress = (text: string): ServerAddress =>
  /^\s*rediss?\+sentinel:/i.test(text) ? sentinelAddress(text.trim()) : addressOf(text, REDIS, 'redis://HOST:PORT');

function sentinelAddress(text: string): ServerAddress {
  const shape = 'redis+sentinel://HOST:PORT,HOST:PORT/MASTER';
  const [, servers, master, database = '', query = ''] =
    /^(.+?:\/\/.+?)\/([\w.-]+)(?:\/(\d+))?(?:\?(sentinel(?:Username|Password)=.*))?$/s.exec(text) ?? [];
  if (servers === undefined || master === undefined) throw new WrongAddress(`expected ${shape}`);
  const address = addressOf(servers, SENTINEL, shape);
  const parameters = new URLSearchParams(query.replaceAll('+', '%2B'));
  return {
    ...address,
    database: Number(database),
    shown: `${address.shown}/${master}`,
    sentinel: {
      master,
      user: parameters.get('sentinelUsername') ?? '',
      password: parameters.get('sentinelPassword') ?? '',
    },
  };
}

/** `nats://` or `tls://`; several are servers of one cluster. */
export const natsAddress = (text: string): ServerAddress => addressOf(text, NATS, 'nats://HOST:PORT');

function addressOf(text: string, schemes: Schemes, shape: string): ServerAddress {
  const parts = text
    .trim()
    .split(/[\s,]+(?=[a-z+]+:\/\/)/i)
    .flatMap(listedServers)
    .filter((part) => part !== '');
  let address: ServerAddress | undefined;
  for (const part of parts) {
    const next = readOne(part, address, schemes, shape);
    if (address !== undefined && (next.tls !== address.tls || next.database !== address.database)) {
      throw new WrongAddress(
        `${address.shown} and ${next.shown} differ: several ` + 'addresses need one scheme and one database',
      );
    }
    address =
      address === undefined
        ? next
        : {
            ...address,
            user: address.user || next.user,
            password: address.password || next.password,
            places: [...address.places, ...next.places],
            shown: `${address.shown}, ${next.shown}`,
          };
  }
  if (address === undefined) throw new WrongAddress(`expected ${shape}`);
  return address;
}

/** A comma may stand in a password, in the login or in the query. */
function listedServers(text: string): string[] {
  const { query } = splitUrl(text.replace(/^[a-z+]+:\/\//i, ''));
  const servers = text.slice(0, text.length - query.length).split(/\s*,\s*(?=[^@]*$)|\s+/);
  return [...servers.slice(0, -1), servers.at(-1)! + query];
}

/** `before`: an address without a scheme is like the one before it. */
function readOne(text: string, before: ServerAddress | undefined, schemes: Schemes, shape: string): ServerAddress {
  const isPath = text.startsWith('/') && schemes === REDIS;
  const [, named, rest = ''] = /^(?:([a-z][a-z+]*):\/\/)?(.*)$/is.exec(isPath ? `unix://${text}` : text)!;
  const name = named?.toLowerCase() ?? Object.keys(schemes).find((each) => schemes[each]!.tls === before?.tls);
  const scheme = name === undefined ? undefined : schemes[name];
  if (name === undefined || scheme === undefined) {
    throw new WrongAddress(`expected ${shape}${named === undefined ? '' : `, not ${named}://`}`);
  }
  const { login = '', place: server, query: parameters } = splitUrl(rest);
  const who = credentials(login);
  const where = server + parameters;
  if (name === 'unix') {
    const [path = '', query = ''] = where.split('?');
    if (!path.startsWith('/')) throw new WrongAddress('expected unix:///PATH/OF/THE/SOCKET');
    const database = databaseOf(new URLSearchParams(query).get('db') ?? '');
    return { places: [{ host: '', port: 0, path: unescaped(path) }], tls: false, ...who, database, shown: path };
  }
  const [, bracketed, plain = '', port, path = ''] =
    /^(?:\[([\da-f:.]+)\]|([^\s:/?#;&=[\]]+))(?::(\d{1,5}))?(\/[^?#]*)?(?:[?#].*)?$/i.exec(where) ?? [];
  const host = bracketed ?? plain;
  if (host === '' || Number(port ?? 1) > 65_535 || Number(port ?? 1) === 0) {
    throw new WrongAddress(`expected ${shape} behind ${name}://`);
  }
  const place = { host, port: Number(port ?? scheme.port), path: '' };
  return {
    places: [place],
    tls: scheme.tls,
    ...who,
    database: databaseOf(path.slice(1)),
    shown: `${name}://${bracketed === undefined ? host : `[${host}]`}:${place.port}`,
  };
}

/** A word alone is a password, or a token: so do Redis' and NATS' own tools take it. */
function credentials(text: string): { readonly user: string; readonly password: string } {
  const cut = text.indexOf(':');
  return { user: unescaped(text.slice(0, Math.max(cut, 0))), password: unescaped(text.slice(cut + 1)) };
}

/** What is no escape stands for itself: passwords with a % are pasted as they are. */
function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function databaseOf(text: string): number {
  if (!/^\d*$/.test(text)) throw new WrongAddress('the database of a Redis is a number: redis://HOST:PORT/1');
  return Number(text);
}

/**
 * Options for TLS: a certificate has to be for one of the servers that were named. With `discovers` it may also be for
 * the server that one of those referred the client to.
 */
export function tlsOptions(
  { places }: ServerAddress,
  discovers = false,
): {
  readonly servername?: string;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
} {
  const names = [...new Set(places.map(({ host }) => host))];
  const [name = ''] = names;
  return {
    // Addresses are no names that a client may ask for (RFC 6066, 3).
    ...(!discovers && names.length === 1 && isIP(name) === 0 ? { servername: name } : {}),
    checkServerIdentity: (host, certificate) => {
      const mistakes = (discovers ? [host, ...names] : names).map((each) => checkServerIdentity(each, certificate));
      return mistakes.includes(undefined) ? undefined : mistakes[0];
    },
  };
}

const UNTRUSTED = /SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|CERT_(UNTRUSTED|SIGNATURE)/;

/** Why TLS came to nothing and what helps, as the end of a sentence about the server; undefined for other errors. */
export function tlsTrouble(error: unknown): string | undefined {
  const { code = '', message = '' } = error as { code?: string; message?: string };
  const said = `${code} ${message}`;
  if (UNTRUSTED.test(said) || /self.signed|unable to (verify|get)/i.test(message)) {
    return "its certificate is not signed by a trusted CA: name the CA's file in " + 'NODE_EXTRA_CA_CERTS';
  }
  if (said.includes('CERT_HAS_EXPIRED')) return 'its certificate has expired: renew it';
  if (said.includes('ALTNAME_INVALID')) {
    return 'its certificate is for another name: connect by that name, or issue one for this name';
  }
  if (/WRONG_VERSION_NUMBER|packet length too long/i.test(said)) return 'it does not speak TLS: use a URL without TLS';
  if (/certificate required|bad certificate|handshake failure/i.test(said)) {
    return 'it requires a client certificate, which is not supported: configure users and passwords instead';
  }
  return undefined;
}
