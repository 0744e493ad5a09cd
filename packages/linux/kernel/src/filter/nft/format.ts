// Statements and expressions of nftables in the words of nft(8), for people to read.

import { isPlainObject } from '@netreel/text';
import { type NftObject, listOf, tagOf } from './json.js';

const ELEMENTS_SHOWN = 12;

const join = (values: unknown, between: string): string =>
  listOf(values)
    .map(formatNft)
    .filter((word) => word !== '')
    .join(between);
const words = (...values: unknown[]): string => join(values, ' ');
const nat = ({ family, addr, port }: NftObject): string =>
  (addr ?? port) === undefined
    ? ''
    : words(family, 'to', `${formatNft(addr)}${port === undefined ? '' : `:${formatNft(port)}`}`);

const FORMS = new Map<string, (body: NftObject, value: unknown) => string>([
  ['match', ({ left, op, right }) => words(left, op === '==' || op === 'in' ? '' : op, right)],
  [
    'payload',
    (body) => (body.base === undefined ? words(body.protocol, body.field) : `@${join(Object.values(body), ',')}`),
  ],
  ['meta', ({ key }) => words(/^[io]if(name)?$/.test(formatNft(key)) ? '' : 'meta', key)],
  ['ct', ({ dir, family, key }) => words('ct', dir, family, key)],
  ['fib', ({ flags, result }) => words('fib', join(flags, ' . '), result)],
  ['prefix', ({ addr, len }) => join([addr, len], '/')],
  ['range', (_, ends) => join(ends, '-')],
  ['concat', (_, parts) => join(parts, ' . ')],
  ['elem', ({ val }) => formatNft(val)],
  [
    'set',
    ({ op, set, elem, stmt }, value) =>
      op === undefined ? elements(listOf(value)) : words(op, set, '{', elem, stmt, '}'),
  ],
  ['meter', ({ name, key, stmt }) => words('meter', name, '{', key, stmt, '}')],
  ['map', ({ key, data }) => words(key, 'map', data)],
  ['vmap', ({ key, data }) => words(key, 'vmap', data)],
  ['mangle', ({ key, value }) => words(key, 'set', value)],
  ['counter', () => 'counter'],
  ['log', ({ prefix }) => (prefix === undefined ? 'log' : `log prefix ${JSON.stringify(prefix)}`)],
  ['reject', ({ type, expr }) => words('reject', type && 'with', type, expr)],
  ['ct count', ({ inv, val }) => words('ct count', inv ? 'over' : '', val)],
  [
    'limit',
    ({ inv, rate, rate_unit: unit, per }, name) =>
      rate === undefined
        ? words('limit name', name)
        : words('limit rate', inv ? 'over' : '', join([words(rate, unit), per], '/')),
  ],
]);

/** What has no form of its own is shown as its name and its values. */
export function formatNft(item: unknown): string {
  if (Array.isArray(item)) return join(item, ',');
  if (typeof item === 'boolean') return item ? 'exists' : 'missing';
  if (typeof item === 'string' || typeof item === 'number') return `${item}`.replace(/[\s\p{Cc}]+/gu, ' ');
  if (!isPlainObject(item)) return '';
  const [tag, body, value] = tagOf(item);
  if (/^([&|^]|<<|>>)$/.test(tag)) return tag === '|' ? `(${join(value, ' | ')})` : join(value, ` ${tag} `);
  if (/^([sd]nat|redirect|masquerade)$/.test(tag)) return words(tag, nat(body));
  return FORMS.get(tag)?.(body, value) ?? words(tag, ...(isPlainObject(value) ? Object.values(value) : [value]));
}

function elements(all: readonly unknown[]): string {
  const shown = all.slice(0, ELEMENTS_SHOWN).map((element) => join(element, ' : '));
  return `{ ${shown.join(', ')}${all.length > ELEMENTS_SHOWN ? ', …' : ''} }`;
}
