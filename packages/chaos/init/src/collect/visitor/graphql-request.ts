// Writes GraphQL's requests, and reads their results.

import { parseJson } from '@netreel/text';
import { type Exchange, textOf } from '../../http/exchange.js';
import type { Outgoing } from '../../http/lab-client.js';
import { isDenied, isSuccess } from '../../http/status.js';
import type { Filler } from './field-values.js';
import type { GraphqlSchema, Member, RootField } from './graphql-schema.js';
import { type ApiObject, listOf, objectOf } from './openapi.js';
import { SchemaValues } from './schema-values.js';

/** As in `edges { node { title } }`. */
const DEPTH_MAX = 3;
const BRANCHES_MAX = 4;
const LEAVES_MAX = 24;
const ID = /^(_?id|uuid|documentId)$/;
const DENIAL = /auth|log(ged)? ?in|sign(ed)? ?in|permission|forbidden|denied|access|token|credential/i;

export const postOf = (url: URL, query: string, variables?: ApiObject): Outgoing => ({
  method: 'POST',
  url,
  headers: { 'accept': 'application/json', 'content-type': 'application/json' },
  body: JSON.stringify({ query, variables }),
});

export const argumentsOf = (schema: GraphqlSchema, field: Member, fill: Filler): ApiObject =>
  objectOf(new SchemaValues(schema, fill).valueOf('', schema.argumentsOf(field), true, 1));

/** Values go as variables, in which a workload finds its markers, ids and passwords. */
export function requestOf(schema: GraphqlSchema, url: URL, field: RootField, values: ApiObject): Outgoing {
  const given = field.args.filter(({ name }) => Object.hasOwn(values, name));
  const listed = (each: (member: Member) => string): string =>
    given.length > 0 ? `(${given.map(each).join(', ')})` : '';
  const head = field.operation + listed(({ name, written }) => `$${name}: ${written}`);
  const call = field.name + listed(({ name }) => `${name}: $${name}`);
  return postOf(url, `${head} { ${call}${selectionOf(schema, field.type, 1)} }`, given.length > 0 ? values : undefined);
}

/** The ids and texts of the items, through the payloads, pages and edges around them. */
function selectionOf(schema: GraphqlSchema, type: string, depth: number, taken = new Map<string, string>()): string {
  const { kind, members, choices } = schema.typeOf(type);
  if (kind === 'SCALAR' || kind === 'ENUM') return '';
  // The fragments of one selection may share a name only if its type is the same.
  const isFree = ({ name, written }: Member): boolean => {
    if (!taken.has(name)) taken.set(name, written);
    return taken.get(name) === written;
  };
  const leaves = members
    .filter((each) => isPlain(each) && schema.isLeaf(each) && !/password|^cursor$|^clientMutationId$/i.test(each.name))
    .filter((each) => ID.test(each.name) || /^String$|token|jwt/i.test(each.type))
    .slice(0, LEAVES_MAX);
  const selected = [...leaves, ...branchesOf(schema, type, depth)]
    .filter(isFree)
    .map((each) => each.name + selectionOf(schema, each.type, depth + 1));
  for (const choice of depth < DEPTH_MAX ? choices.slice(0, BRANCHES_MAX) : []) {
    selected.push(`... on ${choice}${selectionOf(schema, choice, depth + 1, taken)}`);
  }
  return ` { ${selected.join(' ') || '__typename'} }`;
}

const isPlain = ({ args }: Member): boolean => !args.some(({ isRequired }) => isRequired);
const isItem = (schema: GraphqlSchema, type: string): boolean =>
  schema.typeOf(type).members.some(({ name }) => ID.test(name));

/** An item's relations are left out, as they may need other rights. Strapi has its values under `attributes`. */
function branchesOf(schema: GraphqlSchema, type: string, depth: number): Member[] {
  const members = depth < DEPTH_MAX ? schema.typeOf(type).members : [];
  return members
    .filter(
      (each) => isPlain(each) && !schema.isLeaf(each) && each.type !== schema.queryType && each.name !== 'pageInfo',
    )
    .filter(({ name }) => !isItem(schema, type) || name === 'attributes')
    .slice(0, BRANCHES_MAX);
}

/** The types of which a request for a field gets values. */
export function typesShownBy(schema: GraphqlSchema, type: string, depth = 1): string[] {
  const choices = depth < DEPTH_MAX ? schema.typeOf(type).choices.slice(0, BRANCHES_MAX) : [];
  const inner = [...choices, ...branchesOf(schema, type, depth).map((each) => each.type)];
  return [type, ...inner.flatMap((each) => typesShownBy(schema, each, depth + 1))];
}

export const answerOf = (exchange: Exchange): ApiObject => objectOf(parseJson(textOf(exchange)));

/** Undefined after an error, which most servers report with the status 200. */
export function resultOf(exchange: Exchange, field: string): unknown {
  const { data, errors } = answerOf(exchange);
  const result = objectOf(data)[field] ?? false;
  return isSuccess(exchange) && listOf(errors).length === 0 && result !== false ? result : undefined;
}

export const lacksRights = (exchange: Exchange): boolean =>
  isDenied(exchange)
  || listOf(answerOf(exchange)['errors']).some((each) => {
    const { message, extensions } = objectOf(each);
    return DENIAL.test(`${String(message)} ${String(objectOf(extensions)['code'])}`);
  });

/** A workload has to tell an error from a result too. A payload with an error of its own lacks the member `inner`. */
export const expecting = <Sent extends Exchange>(exchange: Sent, field: string, inner?: string): Sent => ({
  ...exchange,
  successText: `/"${field}": ?[^nf ]${inner === undefined ? '' : `[^]*"${inner}": ?"`}/`,
});

/** All records in a result, the outer ones first. */
export function recordsIn(value: unknown, depth = 0): ApiObject[] {
  if (typeof value !== 'object' || value === null || depth > 2 * DEPTH_MAX) return [];
  const inner = Object.values(value).flatMap((each) => recordsIn(each, depth + 1));
  return Array.isArray(value) ? inner : [value as ApiObject, ...inner];
}

export const idOf = (record: ApiObject): unknown => Object.entries(record).find(([name]) => ID.test(name))?.[1];
