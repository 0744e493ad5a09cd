// The command line of psql, and the variables that libpq heeds.

import type { Format } from './table.js';

export interface Work {
  readonly kind: 'text' | 'file';
  readonly value: string;
}

export interface Options {
  readonly host: string | undefined;
  readonly port: number;
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
  /** For the server, such as `-c lock_timeout=1s`. */
  readonly serverOptions: string | undefined;
  /** Texts and files in the order in which they were given. */
  readonly work: readonly Work[];
  readonly format: Format;
  readonly isQuiet: boolean;
  readonly isOneTransaction: boolean;
  readonly variables: Map<string, string>;
  readonly output: string | undefined;
  readonly flaw?: string;
}

/** Long names by their letters. */
export type Letters = Readonly<Record<string, string>>;

/** Options with a value. */
const VALUED: Letters = {
  'command': 'c',
  'file': 'f',
  'host': 'h',
  'port': 'p',
  'username': 'U',
  'dbname': 'd',
  'variable': 'v',
  'set': 'v',
  'field-separator': 'F',
  'output': 'o',
  'pset': 'P',
};
const SWITCHES: Letters = {
  'list': 'l',
  'no-align': 'A',
  'tuples-only': 't',
  'quiet': 'q',
  'expanded': 'x',
  'no-psqlrc': 'X',
  'single-transaction': '1',
  'no-password': 'w',
  'password': 'W',
  'echo-all': 'a',
  'echo-errors': 'b',
  'echo-queries': 'e',
  'csv': 'C',
  'version': 'V',
  'help': '?',
};
const DEFAULT_PORT = 5432;

export type Given = readonly (readonly [letter: string, value: string])[];

export function readOptions(argv: readonly string[], env: Readonly<Record<string, string | undefined>>): Options {
  const { given, rest, flaw } = lettersOf(argv, VALUED, SWITCHES);
  const last = (letter: string): string | undefined => given.filter(([each]) => each === letter).at(-1)?.[1];
  const has = (letter: string): boolean => last(letter) !== undefined;
  const place = placeIn(last('d') ?? rest[0]);
  const user = last('U') ?? rest[1] ?? place['user'] ?? env['PGUSER'] ?? env['USER'] ?? 'root';
  const work = given
    .filter(([letter]) => /^[cfl]$/.test(letter))
    .map(([letter, value]): Work => ({
      kind: letter === 'f' ? 'file' : 'text',
      value: letter === 'l' ? '\\l' : value,
    }));
  const port = last('p') ?? place['port'] ?? env['PGPORT'] ?? DEFAULT_PORT;
  return {
    work,
    user,
    host: last('h') ?? place['host'] ?? env['PGHOST'],
    port: Number(port),
    password: place['password'] ?? env['PGPASSWORD'],
    serverOptions: place['options'] ?? env['PGOPTIONS'],
    output: last('o'),
    database: place['dbname'] ?? env['PGDATABASE'] ?? (has('l') ? 'postgres' : user),
    format: {
      isAligned: !has('A'),
      tuplesOnly: has('t'),
      isExpanded: has('x'),
      separator: last('F') ?? '|',
      isCsv: has('C'),
      nullText: '',
    },
    isQuiet: has('q'),
    isOneTransaction: has('1'),
    variables: new Map(
      given
        .filter(([letter]) => letter === 'v')
        .map(([, value]) => [value.replace(/=.*$/s, ''), value.includes('=') ? value.replace(/^[^=]*=/, '') : '']),
    ),
    ...(flaw === undefined ? {} : { flaw }),
  };
}

/** Where the server is and who asks, without a text that names both. */
export function placeOf(
  given: Given,
  env: Readonly<Record<string, string | undefined>>,
): Pick<Options, 'host' | 'port' | 'user' | 'password' | 'serverOptions'> {
  const last = (letter: string): string | undefined => given.filter(([each]) => each === letter).at(-1)?.[1];
  return {
    host: last('h') ?? env['PGHOST'],
    port: Number(last('p') ?? env['PGPORT'] ?? DEFAULT_PORT),
    user: last('U') ?? env['PGUSER'] ?? env['USER'] ?? 'root',
    password: env['PGPASSWORD'],
    serverOptions: env['PGOPTIONS'],
  };
}

/** `valued`: options with a value; `switches`: those without. */
export function lettersOf(
  argv: readonly string[],
  valued: Letters,
  switches: Letters,
): { given: Given; rest: string[]; flaw?: string } {
  const given: (readonly [string, string])[] = [];
  const rest: string[] = [];
  const words = [...argv];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, long, value] = /^--([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (long !== undefined) {
      const letter = valued[long] ?? switches[long];
      if (letter === undefined) return { given, rest, flaw: `unrecognized option '${word}'` };
      given.push([letter, valued[long] === undefined ? '' : (value ?? words.shift() ?? '')]);
    } else if (word.startsWith('-') && word !== '-') {
      for (let at = 1; at < word.length; at++) {
        const letter = word[at]!;
        const isValued = Object.values(valued).includes(letter);
        const isSwitch = Object.values(switches).includes(letter);
        if (!isValued && !isSwitch) return { given, rest, flaw: `invalid option -- '${letter}'` };
        given.push([letter, isValued ? word.slice(at + 1) || words.shift() || '' : '']);
        if (isValued) break;
      }
    } else {
      rest.push(word);
    }
  }
  return { given, rest };
}

/** `postgres://user:word@host:port/name`, `host=db dbname=shop`, or a name alone. */
function placeIn(text: string | undefined): Readonly<Record<string, string | undefined>> {
  if (text === undefined) return {};
  if (/^postgres(?:ql)?:\/\//.test(text)) {
    const { hostname, port, username, password, pathname, searchParams } = new URL(text);
    const part = (value: string): string | undefined => decodeURIComponent(value) || undefined;
    return {
      host: part(hostname),
      port: part(port),
      user: part(username),
      password: part(password),
      dbname: part(pathname.slice(1)),
      options: searchParams.get('options') ?? undefined,
    };
  }
  if (!text.includes('=')) return { dbname: text };
  return Object.fromEntries(
    [...text.matchAll(/(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(\S+))/g)].map(([, name, quoted, plain]) => [
      name!,
      quoted ?? plain,
    ]),
  );
}
