// What moby's descriptions say of one version of the API, read from facts.txt.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A value of a document: its type, and its members if it has any; `[]` stands for items, `{}` for values by name. */
export interface Field {
  readonly type: string;
  readonly required: boolean;
  readonly nullable: boolean;
  readonly members: ReadonlyMap<string, Field>;
}

export interface RouteFacts {
  readonly method: string;
  /** With `{}` for what is to be filled in. */
  readonly path: string;
  readonly statuses: readonly number[];
  readonly query: ReadonlyMap<string, string>;
  readonly body: Field | undefined;
  readonly answer: Field | undefined;
}

export const VERSIONS: readonly string[] = Array.from({ length: 24 }, (_, place) => `1.${24 + place}`);

interface Line {
  readonly name: string;
  readonly text: string;
  readonly below: Line[];
}

const { routes, shapes } = readLines();

function readLines(): { readonly routes: readonly Line[]; readonly shapes: ReadonlyMap<string, Line> } {
  const top: Line[] = [];
  const open: Line[] = [];
  for (const typed of readFileSync(join(__dirname, 'facts.txt'), 'utf8').split('\n')) {
    if (typed === '' || typed.startsWith('#')) continue;
    const [, indent, name, text] = /^( *)([A-Z]+ \/\S*|\S+) ?(.*)$/.exec(typed)!;
    const line: Line = { name: name!, text: text!, below: [] };
    open.length = indent!.length;
    (open.at(-1)?.below ?? top).push(line);
    open.push(line);
  }
  return {
    routes: top.filter(({ name }) => !name.startsWith('@')),
    shapes: new Map(top.filter(({ name }) => name.startsWith('@')).map((line) => [line.name, line])),
  };
}

/** What a line says of a version; undefined when it has none of it. */
function saidOf(text: string, minor: number): string | undefined {
  if (!/^\d+-/.test(text)) return text;
  for (const span of text.split(', ')) {
    const [, from, to, said] = /^(\d+)-(\d*) ?(.*)$/.exec(span)!;
    if (minor >= Number(from) && (to === '' || minor <= Number(to))) return said;
  }
  return undefined;
}

function fieldOf({ text, below }: Line, minor: number): Field | undefined {
  const [, spans, shape] = /^(.*?)(?: (@\S+))?$/.exec(text)!;
  const said = saidOf(spans!, minor);
  if (said === undefined) return undefined;
  const lines = shape === undefined ? below : shapes.get(shape)!.below;
  const members = lines.flatMap((line) => {
    const member = fieldOf(line, minor);
    return member === undefined ? [] : [[line.name, member] as const];
  });
  return {
    type: said.replace(/[?!]+$/, ''),
    required: said.includes('!'),
    nullable: said.includes('?'),
    members: new Map(members),
  };
}

const read = new Map<string, readonly RouteFacts[]>();

/** All routes of a version such as 1.41. */
export function factsOf(version: string): readonly RouteFacts[] {
  const known = read.get(version) ?? readFacts(version);
  read.set(version, known);
  return known;
}

function readFacts(version: string): readonly RouteFacts[] {
  const minor = Number(version.split('.')[1]);
  return routes.flatMap(({ name, text, below }) => {
    const statuses = saidOf(text, minor);
    if (statuses === undefined) return [];
    const [method, path] = name.split(' ') as [string, string];
    const fieldAt = (place: string): Field | undefined => {
      const line = below.find((each) => each.name === place);
      return line === undefined ? undefined : fieldOf(line, minor);
    };
    const query = below
      .filter((line) => line.name.startsWith('?'))
      .flatMap((line) => {
        const type = saidOf(line.text, minor);
        return type === undefined ? [] : [[line.name.slice(1), type] as const];
      });
    return [
      {
        method,
        path,
        statuses: statuses
          .split(' ')
          .filter((each) => each !== '')
          .map(Number),
        query: new Map(query),
        body: fieldAt('>'),
        answer: fieldAt('<'),
      },
    ];
  });
}

/** How a document differs from what is said of it: a line each. */
export function differences(field: Field, value: unknown, place = ''): readonly string[] {
  if (value === null) return field.nullable ? [] : [`${place} is null`];
  if (!fits(field.type, value)) return [`${place} is no ${field.type}: ${JSON.stringify(value).slice(0, 40)}`];
  if (Array.isArray(value)) {
    const item = field.members.get('[]');
    return item === undefined ? [] : value.flatMap((each) => differences(item, each, `${place}[]`));
  }
  if (typeof value !== 'object') return [];
  const document = value as { readonly [name: string]: unknown };
  const any = field.members.get('{}');
  if (any !== undefined) return Object.values(document).flatMap((each) => differences(any, each, `${place}{}`));
  if (field.members.size === 0) return [];
  const missing = [...field.members]
    .filter(([name, member]) => member.required && !Object.hasOwn(document, name))
    .map(([name]) => `${place}.${name} is missing`);
  return [
    ...missing,
    ...Object.entries(document).flatMap(([name, each]) => {
      const member = field.members.get(name);
      return member === undefined ? [`${place}.${name} is unknown`] : differences(member, each, `${place}.${name}`);
    }),
  ];
}

function fits(type: string, value: unknown): boolean {
  return type.split('|').some((each) => {
    switch (each) {
      case 'any':
        return true;
      case 'array':
        return Array.isArray(value);
      case 'object':
      case 'map':
        return typeof value === 'object' && !Array.isArray(value);
      case 'integer':
        return Number.isInteger(value);
      default:
        return typeof value === each;
    }
  });
}
