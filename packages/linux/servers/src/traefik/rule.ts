// The language of Traefik's rules and constraints: Host(`a`) && !PathPrefix(`/b`). The syntaxes of version 2 and 3.

import { type Effort, goExpression } from '@netreel/patterns';
import { literalPattern } from '@netreel/text';
import { type ProxyRequest, pathOf } from '../proxy/forward.js';
import { type Visit, isWithin } from '../proxy/visit.js';

export type Predicate<T> = (subject: T, effort: Effort) => boolean;
/** The matchers by lower-case name. Each returns undefined for invalid arguments. */
type Matchers<T> = ReadonlyMap<string, (given: readonly string[]) => Predicate<T> | undefined>;

const TOKEN = /`[^`]*`|"(?:[^"\\]|\\.)*"|&&|\|\||\w+|\S/g;
const TOKENS_MAX = 2000;

/** Returns an error message if the rule is invalid. */
export function parseRule<T>(text: string, matchers: Matchers<T>): Predicate<T> | string {
  const tokens: string[] = text.match(TOKEN) ?? [];
  let flaw = tokens.length > TOKENS_MAX ? 'it is too long' : undefined;
  const take = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined;
  const fail = (reason: string): Predicate<T> => {
    flaw ??= reason;
    tokens.length = 0;
    return () => false;
  };
  const series = (sign: string, part: () => Predicate<T>): Predicate<T>[] => {
    const parts = [part()];
    while (take(sign)) parts.push(part());
    return parts;
  };
  const either = (): Predicate<T> => {
    const choices = series('||', () => {
      const all = series('&&', single);
      return (subject, effort) => all.every((each) => each(subject, effort));
    });
    return (subject, effort) => choices.some((each) => each(subject, effort));
  };
  const single = (): Predicate<T> => {
    if (take('!')) {
      const negated = single();
      return (subject, effort) => !negated(subject, effort);
    }
    if (take('(')) {
      const inner = either();
      return take(')') ? inner : fail('missing )');
    }
    const name = tokens.shift() ?? '';
    const matcher = matchers.get(name.toLowerCase());
    if (matcher === undefined || !take('(')) return fail(`unsupported function: ${name}`);
    const given: string[] = [];
    do {
      if (!/^[`"]./s.test(tokens[0] ?? '')) return fail(`the arguments of ${name} need backticks`);
      given.push(tokens.shift()!.slice(1, -1));
    } while (take(','));
    return (take(')') && !given.includes('') ? matcher(given) : undefined) ?? fail(`invalid arguments of ${name}`);
  };
  const predicate = flaw === undefined ? either() : undefined;
  return flaw ?? (tokens.length > 0 ? `unexpected ${tokens[0]!}` : predicate!);
}

export const hostOf = ({ headers }: ProxyRequest): string =>
  (headers.get('host') ?? '').replace(/\.?(?::\d+)?$/, '').toLowerCase();

const queryOf = ({ target }: Visit): readonly string[] => target.replace(/^[^?]*\??/, '').split('&');

const anyOf =
  (test: (given: string, visit: Visit) => boolean) =>
  (given: readonly string[]): Predicate<Visit> =>
  (visit) =>
    given.some((each) => test(each, visit));

function matching<T>(sources: readonly string[], textOf: (subject: T) => string | undefined): Predicate<T> | undefined {
  const expressions = sources.map(goExpression);
  return expressions.includes(undefined)
    ? undefined
    : (subject, effort) => {
        const text = textOf(subject);
        return text !== undefined && expressions.some((expression) => expression!.matches(text, effort));
      };
}

const TEMPLATE = /(\{[a-z_]\w*(?::(?:[^{}]|\{[^{}]*\})*)?\})/i;

/** Version 2 has `{name:pattern}` within literal text. */
function fromTemplate(template: string, segment: string): string {
  return `^${template
    .split(TEMPLATE)
    .map((part, at) =>
      at % 2 === 0 ? literalPattern(part) : `(?:${part.slice(1, -1).replace(/^\w+:?/, '') || segment})`,
    )
    .join('')}`;
}

const host = anyOf((given, visit) => hostOf(visit) === given.toLowerCase().replace(/\.$/, ''));
const header =
  ([name = '', value]: readonly string[]): Predicate<Visit> =>
  ({ headers }) =>
    headers.get(name) === value;
const headerPattern = ([name = '', source = '']: readonly string[]): Predicate<Visit> | undefined =>
  matching([source], ({ headers }: Visit) => headers.get(name));
const clientAddress = anyOf((given, { client }) => isWithin(client, given));

export const HTTP_MATCHERS: Matchers<Visit> = new Map(
  Object.entries({
    host,
    hostheader: host,
    header,
    headers: header,
    headerregexp: headerPattern,
    headersregexp: headerPattern,
    clientip: clientAddress,
    hostregexp: (given: readonly string[]) =>
      matching(
        given.map((each) => (TEMPLATE.test(each) ? `${fromTemplate(each, '[^.]+')}$` : each)),
        hostOf,
      ),
    path: (given: readonly string[]) =>
      matching(
        given.map((each) => `${fromTemplate(each, '[^/]+')}$`),
        pathOf,
      ),
    pathprefix: (given: readonly string[]) =>
      matching(
        given.map((each) => fromTemplate(each, '[^/]+')),
        pathOf,
      ),
    pathregexp: (given: readonly string[]) => matching(given, pathOf),
    method: anyOf((given, { method }) => method === given.toUpperCase()),
    query:
      (given: readonly string[]): Predicate<Visit> =>
      (visit) =>
        (given[0]!.includes('=') ? given : [given.join('=')]).every((pair) => queryOf(visit).includes(pair)),
  }),
);

/** Without TLS a client names no server, so only `*` matches. */
export const TCP_MATCHERS: Matchers<Visit> = new Map([
  ['hostsni', anyOf((given) => given === '*')],
  ['clientip', clientAddress],
]);

export type Labels = Readonly<Record<string, string>>;

export const CONSTRAINT_MATCHERS: Matchers<Labels> = new Map(
  Object.entries({
    label:
      ([name = '', value]: readonly string[]): Predicate<Labels> =>
      (labels) =>
        labels[name] === value,
    labelregex: ([name = '', source = '']: readonly string[]) =>
      matching([source], (labels: Labels) => (Object.hasOwn(labels, name) ? labels[name] : undefined)),
  }),
);
