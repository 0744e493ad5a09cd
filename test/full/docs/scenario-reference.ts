// The references of scenario keys, faults and checks, from the schema and the tables that implement them.

import { scenarioSchema } from '@netreel/scenario';
import ts from 'typescript-syntax';
import {
  EFFECTS,
  FAULT_PATTERNS,
  FAULT_TABLE,
  PARAMETERS,
  PATTERNS_FOR_PROGRAMS,
  parametersOf,
} from '../../../packages/labs/scenario/src/faults/kinds.js';
import { SITE_PATTERNS } from '../../../packages/labs/scenario/src/faults/sites.js';
import { sourceOf, visit } from '../../quick/tidy/tree.js';
import { code, escaped, table } from '../../support/markdown.js';

interface Schema {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
}

const schema = scenarioSchema() as unknown as Schema & { definitions: Record<'step' | 'fault' | 'operation', Schema> };

/** Every key below a schema by its dotted path, with its description. */
function keysOf(
  { properties = {}, additionalProperties: named, items, anyOf = [] }: Schema,
  path = '',
): Map<string, string> {
  // `{ random: … }` may replace any value, and the page says that once.
  const own = Object.entries(properties).filter(([key]) => key !== 'random');
  return new Map([
    ...own.flatMap(([key, value]) => [
      [path + key, value.description ?? ''] as const,
      ...keysOf(value, `${path}${key}.`),
    ]),
    ...[...anyOf, ...(items === undefined ? [] : [items])].flatMap((each) => [...keysOf(each, path)]),
    ...(typeof named === 'object' ? keysOf(named, `${path}NAME.`) : []),
  ]);
}

type Keys = readonly (readonly [key: string, description: string])[];

/** A mapping with fewer keys is repeated, since that is as short as a reference to it. */
const SHARED_KEYS_MIN = 3;
/** Descriptions with fewer words together are repeated for the same reason. */
const SHARED_WORDS_MIN = 9;

/** Where a mapping or a key was first listed, by its content. */
type FirstPlaces = Map<string, string>;

/** How other rows name a key of a section. The empty key is the section itself. */
type Naming = (key: string) => string;

const parentOf = (key: string): string => key.slice(0, Math.max(0, key.lastIndexOf('.')));

const keysUnder = (keys: Keys, key: string): Keys =>
  keys.flatMap(([each, text]) => (each.startsWith(`${key}.`) ? [[each.slice(key.length), text] as const] : []));

/** Lists the keys of a mapping once. A later mapping with the same keys names the first. */
function withoutRepeatedMappings(keys: Keys, firstWith: FirstPlaces, nameOf: Naming): Keys {
  const repeated: string[] = [];
  return keys.flatMap(([key, description]) => {
    if (repeated.some((parent) => key.startsWith(parent))) return [];
    const below = keysUnder(keys, key);
    const content = JSON.stringify(below);
    const first = firstWith.get(content);
    if (first === undefined) {
      if (below.length >= SHARED_KEYS_MIN) firstWith.set(content, nameOf(key));
      return [[key, description] as const];
    }
    repeated.push(`${key}.`);
    return [[key, `${description}. It has the keys of ${first}`] as const];
  });
}

/** The keys of a mapping that an earlier mapping has with the same meaning share one row, which names that mapping. */
function rowsOf(keys: Keys, firstWith: FirstPlaces, nameOf: Naming): string[][] {
  const groups = Map.groupBy(keys, ([key, description]) => {
    const parent = parentOf(key);
    const content = JSON.stringify([key.split('.').at(-1), description]);
    const first = firstWith.get(content);
    if (first === undefined) firstWith.set(content, nameOf(parent));
    return first === undefined || keysUnder(keys, key).length > 0 ? key : `${parent}\nThe same as in ${first}`;
  });
  return [...groups].flatMap(([name, group]) => {
    const reference = name.split('\n')[1];
    const words = group.flatMap(([, description]) => description.split(' '));
    return reference === undefined || words.length < SHARED_WORDS_MIN
      ? group.map(([key, description]) => [code(key), escaped(description)])
      : [[group.map(([key]) => code(key)).join(', '), reference]];
  });
}

const keyTable = (keys: Iterable<readonly [string, string]>): string =>
  table(
    ['Key', 'Meaning'],
    [...keys].map(([key, description]) => [code(key), escaped(description)]),
  );

const EVENT_KEY = /^measure\.NAME\.(from|until)\./;

const DISTRIBUTION_KEY = /^(disk\.sync|service-times\.NAME\.time|workload\.(arrivals|think))\./;

const isOwnKey = ([key]: readonly [string, string]): boolean => !EVENT_KEY.test(key) && !DISTRIBUTION_KEY.test(key);

/** The keys that stand below several others, each once. */
const keysBelow = (parent: RegExp): Map<string, string> =>
  new Map(
    [...keysOf(schema)].filter(([key]) => parent.test(key)).map(([key, text]) => [key.replace(parent, ''), text]),
  );

export function keyReference(): string {
  const [mappings, meanings]: [FirstPlaces, FirstPlaces] = [new Map(), new Map()];
  const section = (title: string, keys: Keys, isNested = false): string => {
    const link = `[${title.toLowerCase()}](#${title.toLowerCase().replaceAll(' ', '-')})`;
    const nameOf: Naming = (key) => (key === '' ? link : isNested ? `${code(key)} of ${link}` : code(key));
    const rows = rowsOf(withoutRepeatedMappings(keys, mappings, nameOf), meanings, nameOf);
    return `## ${title}\n\n${table(['Key', 'Meaning'], rows)}`;
  };
  // Several keys of a workload hold an operation. Its section is made first, so that they refer to it.
  const operation = section('An operation of a workload', [...keysOf(schema.definitions.operation)], true);
  return [
    section('Top level', [...keysOf(schema)].filter(isOwnKey)),
    section('Steps', [...keysOf(schema.definitions.step)].filter(isOwnKey)),
    section('Events of measures', [...keysBelow(EVENT_KEY)]),
    section('A distribution', [...keysBelow(DISTRIBUTION_KEY)]),
    operation,
  ].join('\n\n');
}

export function faultReference(): string {
  const others = [...keysOf(schema.definitions.fault)].filter(([key]) => !(key in FAULT_TABLE));
  const isParameter = (key: string): boolean => key in PARAMETERS || key.includes('.');
  const kinds = EFFECTS.map((name) => [
    code(`${name}: ${FAULT_TABLE[name].example}`),
    FAULT_TABLE[name].description,
    parametersOf(name).map(code).join(', ') || 'none',
  ]);
  const forHosts = [...FAULT_PATTERNS, ...SITE_PATTERNS];
  const patterns = forHosts.map(({ name, description, needsTwoHosts, needsVictims }) => [
    code(name),
    `${description}${needsTwoHosts ? '. Needs two hosts' : needsVictims ? `. Needs ${needsVictims} hosts` : ''}`,
  ]);
  const shared = forHosts.filter(({ weightForPrograms }) => weightForPrograms).map(({ name }) => code(name));
  const forPrograms = PATTERNS_FOR_PROGRAMS.map(({ name, description, needs, isOptional }) => [
    code(name),
    `${description}${needs ? `. Needs ${needs[0]}` : ''}${isOptional ? '. Only if it is named' : ''}`,
  ]);
  return [
    '## Kinds',
    table(['Example', 'Effect', 'Parameters'], kinds),
    '## Parameters',
    keyTable(others.filter(([key]) => isParameter(key))),
    '## Selectors and duration',
    keyTable(others.filter(([key]) => !isParameter(key))),
    '## What a search draws',
    'For hosts:',
    table(['Name in `explore.kinds`', 'Fault'], patterns),
    `For programs, beside ${shared.join(', ')}:`,
    table(['Name in `explore.kinds`', 'Fault'], forPrograms),
  ].join('\n\n');
}

export function checkReference(): string {
  const rows: string[][] = [];
  visit(sourceOf('packages/cluster/views/src/lab-checks.ts'), (node) => {
    if (!ts.isPropertyAssignment(node) || !ts.isStringLiteral(node.name)) return;
    const comment = ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node)[0]?.comment) ?? '';
    rows.push([code(node.name.text), comment.replaceAll('\n', ' ')]);
  });
  return table(['Check', 'Invariant'], rows);
}
