// The secrets in one variable. Of a connection string, a URL, JSON or a list of options only the credentials are
// secret, so that reports can still show its hosts and ports. Any other value is secret as a whole.

import { namesPassword, namesSecret } from '@netreel/scenario';
import { isHarmless, isShortWord, namesIdentifier, namesSetting, randomPartsOf } from './harmless.js';
import { passwordsIn } from './password-places.js';

export interface Origin {
  /** A private value is secret unless it is plainly harmless. Another one needs a secret's name or a random part. */
  readonly isPrivate: boolean;
  /** The names that a report shows anyway. */
  readonly names: ReadonlySet<string>;
}

const PART_LENGTH_MIN = 8;
const DEPTH_MAX = 3;
const ADDRESS = /^[\w+.:-]+:\/\/|^jdbc:|^[^\s@]*@(?:\w*\(.*\))?\//;
const GO_PASSWORD = /^[\w.-]+:(?!\/\/)(.+)@(?:\w*\(.*\))?\//;
const PAIRS = /^(?:-{1,2}[a-z]|[a-z][\w. -]*=[^=])/i;
const PAIR = /([\w.-]+)=(?:"([^"]*)"|'([^']*)'|([^\s;&,]*))/g;
const JSON_PAIR = /(?:"([^"\\]*)"\s*:\s*)?("(?:[^"\\]|\\.)*")(?!\s*:)/g;

export function secretsOfVariable(name: string, value: string, origin: Origin, depth = 0): string[] {
  if (value.startsWith('/run/secrets/')) return [];
  const isNamed = namesSecret(name) && !/^(?:OLD)?PWD$/.test(name);
  const isAnyValue = isNamed && (namesPassword(name) || /secret$/i.test(name));
  if (isAnyValue) return [value, ...partsOf(value, origin)];
  if (isNamed ? isNoKey(value, origin) : isHarmless(value, origin.names)) return [];

  const inner = depth < DEPTH_MAX ? pairsIn(value) : undefined;
  const random = namesIdentifier(name) ? [] : randomPartsOf(value);
  const credentials = [
    ...passwordsIn(value).map((each) => each.value),
    ...(GO_PASSWORD.exec(value)?.slice(1) ?? []),
    ...(inner ?? []).flatMap(([key, each]) => secretsOfVariable(key, each, origin, depth + 1)),
  ];
  // A key with `@/` in it looks like Go's shortest DSN, `user@/database`.
  if (ADDRESS.test(value) && !(isNamed && /^[^:@]*@\//.test(value))) {
    const [, hidden = ''] = /\/\/[^/]*(\/[^?]*)/.exec(value) ?? [];
    // A user without a password is often a token.
    const [, user = '', password] = /\/\/([^\s/:]*)(?::([^\s/]+))?@/.exec(value) ?? [];
    const login = password ?? (origin.isPrivate && !isHarmless(user, origin.names) ? user : []);
    const segments = /webhook/i.test(name) ? hidden.split('/').slice(-1).filter(isLong) : [];
    return [
      ...credentials,
      ...[login].flat(),
      ...segments,
      ...randomPartsOf(value.replace(/(?<=\/\/|@)[\w.-]+(?=[:/]|$)(?![^/]*@)/, '')),
    ];
  }
  if (inner !== undefined && !isNamed) return [...credentials, ...random];
  const isSetting = namesSetting(name) && !(/user$/i.test(name) && value.includes(':'));
  const isWhole = isNamed || (!isSetting && (origin.isPrivate || (random.length > 0 && !/\s/.test(value))));
  return [...credentials, ...random, ...(isWhole ? [value, ...partsOf(value, origin)] : [])];
}

/** Such as `ROUTING_KEY=orders`, `SESSION_STORE=redis` and `AUTH_SERVICE=login:8080`. */
const isNoKey = (value: string, { names }: Origin): boolean =>
  isShortWord(value)
  || (isHarmless(value, names)
    && (names.has(value.split(':')[0]!) || /^(?:\d{1,5}[a-z]{0,2}|\.?\/.*|[a-z]+)$/.test(value)));

/** Undefined for a value that has no named parts. */
function pairsIn(value: string): (readonly [name: string, value: string])[] | undefined {
  if (isJson(value))
    return [...value.matchAll(JSON_PAIR)].map(([, key = '', text]) => [key, JSON.parse(text!) as string]);
  // Padded base64 has an equals sign too.
  if (!ADDRESS.test(value) && (!PAIRS.test(value) || (!/[\s;&,]/.test(value) && !/^-\w+[.:-]/.test(value))))
    return undefined;
  return [...value.matchAll(PAIR)].map(([, key, double, single, plain]) => [key!, double ?? single ?? plain!]);
}

function isJson(value: string): boolean {
  try {
    return /^\s*[[{]/.test(value) && JSON.parse(value) !== null;
  } catch {
    return false;
  }
}

/** A program may print one part alone, such as the password of `user:password`, also out of base64. */
function partsOf(value: string, { names }: Origin): string[] {
  const decoded = /^[\w+/-]{8,}={0,2}$/.test(value) ? Buffer.from(value, 'base64').toString('latin1') : '';
  const texts = [value, ...(/^[ -~]+$/.test(decoded) ? [decoded] : [])];
  return [...texts.slice(1), ...texts.flatMap((text) => text.split(/[:/,;|=@{}\n]/))]
    .map((part) => part.trim())
    .filter((part) => isLong(part) && !isHarmless(part, names));
}

const isLong = (value: string): boolean => value.length >= PART_LENGTH_MIN;
