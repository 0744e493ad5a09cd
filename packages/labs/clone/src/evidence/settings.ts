// Finds hosts and ports in settings that still contain their secrets. Nothing else of a value leaves this file.

import { isIP } from 'node:net';
import { mayNameSecret } from '@netreel/scenario';
import { splitUrl } from '@netreel/text';
import { type Mention, type Runnable, splitPair, valuesOf } from '../cluster.js';
import { FLAG, HIDDEN, KEY, PLAIN_WORDS, SECRET_FLAG, VALUE_LENGTH_MAX } from '../privacy/vocabulary.js';

type Setting = readonly [key: string, value: string];
type IsKnown = (host: string) => boolean;

interface Found extends Pick<Mention, 'port' | 'scheme'> {
  readonly host: string;
  /** The syntax or the key shows that it is a host, even if nothing has that name. */
  readonly isCertain: boolean;
}

const MENTIONS_MAX = 100;
const ENDPOINT = /^(?:\[([\da-f:]+)\]|([\w.-]+))(?::(\d{1,5}))?(?:\/.*)?$/i;
const URL_START = /(?<![\w+:.-])(?=(?:\w+:){0,2}[a-z][\w+]*:\/\/)/i;
const LOCAL_SCHEME = /^(s3a?|gs|file|unix|sqlite\d?)$|\+(unix|socket|srv)$/;
/** A bare name counts only under such a key: DB_HOST=shop is an address, DB_NAME=shop is not. */
const HOST_KEY = /(host(name)?|addr(ess(es)?)?|server|ur[li]|endpoint|upstream|backend|broker|connect|dsn|^-h)s?$/i;
/** APP_SERVER=puma and TS_HOSTNAME=box name no other machine, so an unknown name needs a port or such a key. */
const SURE_KEY = /([a-z\d][_.-]+|pg|db|sql)host$/i;
/** Where a program listens, what others call it, and whom it admits. */
const OWN_KEY = new RegExp(
  'listen|bind|advertis|announce|public|allow|trusted|whitelist|cors|origin|redirect|callback|issuer|no_proxy|'
    + 'external.?(ur[li]|host)|virtual.?host|vhost|(letsencrypt|nginx|default|root).host|^(vite|(react|vue)_app)_',
  'i',
);

/** A name as people choose them for hosts, unlike a token. */
export const isPlainName = (name: string): boolean =>
  name.length <= 100
  && /^[a-z]/.test(name)
  && name.split(/[._-]+/).every((part) => /^([a-z]{1,20}\d{0,3}|[a-z]{0,8}\d{1,3}[a-z]{0,4})$/.test(part))
  && !PLACEHOLDER.test(name);

const PLACEHOLDER = /^(hidden|true|false|yes|no|on|off|none|null|auto|default|disabled|changeme)$/;

export const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port <= 0xffff;

/** The table of `readTarget` would load the simulation into the recorder. */
const SCHEME_PORTS = new Map(
  `http=80 ws=80 https=443 wss=443 ftp=21 ssh=22 smtp=25 ldap=389 ldaps=636 mqtt=1883 mqtts=8883 mysql=3306 mariadb=3306
  nats=4222 postgres=5432 postgresql=5432 amqp=5672 amqps=5671 redis=6379 rediss=6379 mongodb=27017`
    .split(/\s+/)
    .map(splitPair),
);

export const usualPort = (scheme: string): number | undefined =>
  Number(SCHEME_PORTS.get(scheme.toLowerCase().replace(/\+(?!srv)\w+$/, ''))) || undefined;

/** Variables, and arguments with the word before them. */
export function settingsOf(item: Runnable): Setting[] {
  const variables = valuesOf(item, 'env').map(splitPair);
  return [...variables.filter(([key]) => KEY.test(key)), ...argumentsOf([...item.entrypoint, ...item.command])];
}

export function argumentsOf(line: readonly string[]): Setting[] {
  const isSecret = (before = ''): boolean =>
    SECRET_FLAG.test(before) || (/^[\w.-]+$/.test(before) && isSecretKey(before));
  const words = line
    .flatMap((word, place) => (isSecret(line[place - 1]) || /^-\S*pass\S*=/i.test(word) ? HIDDEN : word.split(/\s+/)))
    .map((word) => word.slice(0, VALUE_LENGTH_MAX + 3).replace(/^["'(]|["');]{1,2}$/g, ''))
    .flatMap((word) => (/^[\w.-]+=/.test(word) ? splitPair(word) : word));
  return words.flatMap((word, place): Setting[] => {
    const before = words[place - 1] ?? '';
    if (isSecret(before) && !(before === '-p' && words.includes('-h') && words.includes('pg_isready'))) return [];
    return OWN_KEY.test(before) ? [] : [[FLAG.test(before) ? before : 'command', word]];
  });
}

export const isSecretKey = (key: string): boolean => mayNameSecret(key) && !HOST_KEY.test(key) && !/port$/i.test(key);

/** A name outside the cluster is not kept: it may be a secret, as that of a webhook is. */
export function mentionsIn(settings: readonly Setting[], names: ReadonlySet<string>): Mention[] {
  const isKnown: IsKnown = (host) => isIP(host) > 0 || names.has(host.replace(/^tasks\./, ''));
  const mentions = settings.flatMap(([key, value]): Mention[] => {
    if (value.length > VALUE_LENGTH_MAX || OWN_KEY.test(key) || isSecretKey(key)) return [];
    const portKey = key === '-h' ? '-p' : HOST_KEY.test(key) && key.replace(HOST_KEY, 'port').toLowerCase();
    const sibling = portKey && settings.find(([other]) => other.toLowerCase().replace(/_number$/, '') === portKey);
    const text = value.trim().replace(/^(["'])(.*)\1$/, '$2');
    const found = text.includes('://')
      ? text.split(URL_START).flatMap((url) => inUrl(url, isKnown))
      : (inConnectionString(text) ?? inList(key, text));
    return found.flatMap(({ host, scheme, isCertain, port: written }): Mention[] => {
      const port = written ?? ((sibling && Number(sibling[1])) || (scheme ? usualPort(scheme) : undefined));
      if ((port !== undefined && !isPort(port)) || host === '0.0.0.0' || host === '::') return [];
      const isBare = isCertain && !host.includes('.') && isPlainName(host);
      if (isKnown(host) || isBare) return [{ key, host, port, scheme, ...(!isCertain && !port && { isGuess: true }) }];
      return isCertain && (host === HIDDEN || !PLAIN_WORDS.has(host.toLowerCase())) ? [{ key }] : [];
    });
  });
  return mentions.slice(0, MENTIONS_MAX);
}

function endpointOf(text: string, isCertain: boolean): Found[] {
  const [, literal, host = literal, port] = ENDPOINT.exec(text) ?? [];
  return host === undefined ? [] : [{ host, port: port === undefined ? undefined : Number(port), isCertain }];
}

function inUrl(url: string, isKnown: IsKnown): Found[] {
  const [, written, rest = ''] = /^(?:\w+:){0,2}([\w+]+):\/\/(.*)$/s.exec(url) ?? [];
  const scheme = written?.toLowerCase();
  if (scheme === undefined || LOCAL_SCHEME.test(scheme)) return [];
  const { login = '', place: servers, isAmbiguous } = splitUrl(rest);
  const isClear = !/[/?#\s]/.test(login) && !isAmbiguous;
  const isUsual = usualPort(scheme) !== undefined;
  return servers
    .split(/[/?#;\s"'|)]/)[0]!
    .split(',')
    .flatMap((text, place) => endpointOf(text, isClear && (/:\d+$/.test(text) || (isUsual && place === 0))))
    .filter(({ host, isCertain }) => isCertain || isKnown(host))
    .map((each) => ({ ...each, scheme: isUsual || scheme === 'udp' ? scheme.split('+')[0] : undefined }));
}

/** The forms of libpq, PDO, ADO.NET, Go's MySQL driver and Oracle's. Undefined for any other text. */
function inConnectionString(text: string): Found[] | undefined {
  const wrapped = /@tcp\(([^()]+)\)\/|^jdbc:oracle:.*@\/*([\w.-]+:\d+)/.exec(text);
  if (wrapped) return endpointOf(wrapped[1] ?? wrapped[2]!, true);
  const open = text.replace(/(password|pwd) ?= ?('[^']*'|"[^"]*"|\{[^}]*\}|[^;\s]*)/gi, '');
  const [, host, attached] =
    /(?:^|[;\s:])(?:host|server|data source) ?= ?'?(?:tcp:)?([\w.-]+)(?:[,:](\d+))?(?=$|[;\s',\\])/i.exec(open) ?? [];
  if (host === undefined) return undefined;
  const port = attached ?? /(?:^|[;\s])port ?= ?'?(\d+)/i.exec(open)?.[1];
  return endpointOf(port ? `${host}:${port}` : host, port !== undefined || /(dbname|database|user)/i.test(open));
}

function inList(key: string, text: string): Found[] {
  const isHostKey = HOST_KEY.test(key);
  // Options may follow, as in `cache:6379,password=…`. Numbers may precede, as in `1@broker:9093`.
  const entries = text
    .replace(/[\w-]*=.*$/s, '')
    .replace(/(^|,)\d+@/g, '$1')
    .replace(/^.*@/s, '')
    .split(/[,;\s"]+/);
  return entries.flatMap((entry) => {
    if (/:\d+(\/|$)/.test(entry)) return endpointOf(entry, isHostKey);
    return isHostKey ? endpointOf(entry, SURE_KEY.test(key) && entry === text && !entry.includes('/')) : [];
  });
}
