// The URLs of the built-in clients, as people paste them from an application's settings.
// The messages never repeat a URL, which may have a password.

import type { DatabaseLogin, ProtocolOperation } from '@netreel/load';
import { isPasswordParameter, splitUrl } from '@netreel/text';

export interface ClientUrl {
  readonly scheme: string;
  readonly user: string;
  readonly password: string | undefined;
  /** One or more of HOST or HOST:PORT, between commas. */
  readonly address: string;
  readonly path: string;
  readonly parameters: readonly (readonly [name: string, value: string])[];
}

const ALIASES = new Map(Object.entries({ postgresql: 'postgres', mariadb: 'mysql', valkey: 'redis', zk: 'zookeeper' }));
/** JDBC and SQLAlchemy add to the scheme. */
const SCHEME = /^(?:jdbc:)?(\w+)(?:\+\w+)?:\/\/(.*)$/;
const PLACE_AND_QUERY = /^([^\s/@?#;&=]+)(?:\/([^?]*))?(?:\?(.*))?$/;
const AFTER_PASSWORD = 'what follows an & in the password (write it as %26)';
const TLS_PARAMETER = /^(ssl-?mode|ssl|tls|usessl|requiressl)$/i;
const WITHOUT_TLS = /^(disabled?|allow|prefer(red)?|false|0)$/i;
const NO_TLS = "the built-in clients speak no TLS; use the server's own client program as session";
/** Their usual values ask for what the clients do anyway. */
const AS_USUAL = /^((charset|client_encoding|characterEncoding)=utf-?8(mb4)?|schema=public)$/i;
const SERVER_KINDS = ['any', 'read-write', 'read-only', 'primary', 'standby'] as const;

const USUAL_USERS = { postgres: 'postgres', mysql: 'root' };
const CLIENT_OPERATIONS: Readonly<Record<ProtocolOperation['scheme'], readonly string[]>> = {
  amqp: ['add', 'read', 'enqueue', 'dequeue'],
  nats: ['add', 'read', 'leader', 'enqueue', 'dequeue'],
  redis: ['add', 'read'],
  zookeeper: ['add', 'read', 'leader'],
};

export const isUrl = (text: string): boolean => /^(jdbc:)?[\w+]+:\/\//.test(text);

/** A text says what is wrong. */
export function databaseLoginOf(text: string): DatabaseLogin | string {
  const url = partsOf(text);
  const kind = url?.scheme;
  if (url === undefined || (kind !== 'postgres' && kind !== 'mysql'))
    return 'expected a URL of postgres or mysql, such as postgres://user:password@$target/database';
  if (demandsTls(url)) return NO_TLS;
  const given = Object.fromEntries(url.parameters.map(([name, value]) => [name, decoded(value)]));
  if ('host' in given || 'port' in given) return 'the servers and their ports belong before the path of the URL';
  const { user = decoded(url.user), password = decoded(url.password ?? ''), dbname = decoded(url.path) } = given;
  const ofPostgres = kind === 'postgres' ? ['options', 'application_name', 'target_session_attrs'] : [];
  const { target_session_attrs: wanted = 'any', ...settings } = Object.fromEntries(
    Object.entries(given).filter(([name]) => ofPostgres.includes(name)),
  );
  const serverKind = SERVER_KINDS.find((each) => each === wanted);
  if (serverKind === undefined) return `target_session_attrs must be one of ${SERVER_KINDS.join(', ')}`;
  return {
    kind,
    user: user || USUAL_USERS[kind],
    password,
    address: url.address,
    database: dbname,
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(serverKind !== 'any' && { serverKind }),
    ...ignoredOf(url, ['user', 'password', 'dbname', ...ofPostgres]),
  };
}

/** A text says what is wrong. The login is not percent-encoded. Maintenance and feeds have no `type` to check. */
export function builtInClientOf(type: string | undefined, text: string, command?: string): ProtocolOperation | string {
  const url = partsOf(text);
  if (url !== undefined && url.scheme in USUAL_USERS) return 'the URL of a database belongs to session or transactions';
  if (url !== undefined && demandsTls(url)) return NO_TLS;
  if (url === undefined || !Object.hasOwn(CLIENT_OPERATIONS, url.scheme))
    return 'expected a URL of amqp, nats, redis or zookeeper, such as nats://$target';
  const scheme = url.scheme as ProtocolOperation['scheme'];
  const types = CLIENT_OPERATIONS[scheme];
  if (type !== undefined && !types.includes(type)) return `the client for ${scheme} has only ${types.join(', ')}`;
  // A login without a colon is a token of NATS, or the password of Redis.
  const [user, password] =
    url.password === undefined && scheme !== 'amqp' ? ['', url.user] : [url.user, url.password ?? ''];
  if (scheme === 'zookeeper' && user + password !== '') return 'the client for zookeeper has no login';
  const path = scheme === 'amqp' ? url.path.replace(/%2f/gi, '/') : url.path;
  if (scheme !== 'amqp' && !(scheme === 'redis' ? /^\d*$/ : /^$/).test(path))
    return 'only an amqp:// URL has a path, its virtual host, and a redis:// URL the number of its database';
  const own = url.parameters.filter(([name]) => name === 'queue' || name === 'type');
  const isValid = /^(queue=[\w.:${}-]{1,200}|type=(classic|quorum))$/.test(own.map((each) => each.join('=')).join('&'));
  if (own.length > 0 && (scheme !== 'amqp' || !isValid))
    return 'only an amqp:// URL has a parameter for its queue: ?queue=NAME, ?type=classic or ?type=quorum';
  return {
    kind: 'protocol',
    scheme,
    user,
    password,
    address: url.address,
    path,
    ...(command !== undefined && { command }),
    ...(own.length > 0 && { options: Object.fromEntries(own) }),
    ...ignoredOf(url, ['queue', 'type']),
  };
}

export function partsOf(text: string): ClientUrl | undefined {
  // Clients of NATS take a list of whole URLs. The first one's login serves all.
  const urls = listedUrls(text.trim()).map(partsOfOne);
  if (!urls.every((url) => url !== undefined)) return undefined;
  return {
    ...urls[0]!,
    address: urls.map(({ address }) => address).join(','),
    path: urls.at(-1)!.path,
    parameters: urls.flatMap(({ parameters }) => parameters),
  };
}

/** A query ends the list, since a password in it may look like another URL. */
function listedUrls(text: string): string[] {
  const { query } = splitUrl(text.replace(/^.*?:\/\//, ''));
  const urls = text.slice(0, text.length - query.length).split(/,\s*(?=\w+:\/\/)/);
  return [...urls.slice(0, -1), urls.at(-1)! + query];
}

function partsOfOne(text: string): ClientUrl | undefined {
  const [, scheme, rest = ''] = SCHEME.exec(text) ?? [];
  const { login = '', place, query } = splitUrl(rest);
  // A password, and a user who has one, may have any character. Without a password, the @ belongs to the path.
  const hasLogin = /:|^[^/?]*$/.test(login);
  const [, user = '', password] = hasLogin ? /^([^:]*)(?::(.*))?$/.exec(login)! : [];
  const [, address, path = '', pairs = ''] = PLACE_AND_QUERY.exec(hasLogin ? place + query : rest) ?? [];
  if (scheme === undefined || address === undefined) return undefined;
  const parameters = parametersOf(pairs);
  return { scheme: ALIASES.get(scheme) ?? scheme, user, password, address, path, parameters };
}

/** Messages name parameters, so one that is probably the rest of a password loses its name. */
function parametersOf(query: string): ClientUrl['parameters'] {
  let followsPassword = false;
  return Array.from(query.matchAll(/([^&=]+)=?([^&]*)/g), ([pair, name = '', value = '']) => {
    if (followsPassword && !/^[A-Za-z_][\w.-]*=/.test(pair) && !TLS_PARAMETER.test(name)) return [AFTER_PASSWORD, ''];
    followsPassword = isPasswordParameter(name);
    return [name, value];
  });
}

const demandsTls = ({ scheme, parameters }: ClientUrl): boolean =>
  ['rediss', 'amqps', 'tls'].includes(scheme)
  || parameters.some(([name, value]) => TLS_PARAMETER.test(name) && !WITHOUT_TLS.test(value));

function ignoredOf({ parameters }: ClientUrl, heeded: readonly string[]): { ignored?: string[] } {
  const ignored = parameters
    .filter(
      ([name, value]) => !heeded.includes(name) && !TLS_PARAMETER.test(name) && !AS_USUAL.test(`${name}=${value}`),
    )
    .map(([name]) => name);
  return ignored.length > 0 ? { ignored } : {};
}

/** A percent sign that begins no escape stands for itself. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
