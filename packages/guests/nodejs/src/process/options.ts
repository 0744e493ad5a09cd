// The command line of `node`: its own options, then the file and what that is given.

import { constants } from 'node:crypto';
import type { NodeInternals } from '../internals/node.js';

/** Kinds of options, `node_options.h`. */
const NO_OPERATION = 0;
const BOOLEAN = 2;
const STRING = 5;
const STRING_LIST = 7;
const TAKES_VALUE: ReadonlySet<number> = new Set([3, 4, STRING, 6, STRING_LIST]);

/** Of the numbers and texts that the library acts on. Node.js does not tell their defaults. */
const DEFAULTS = {
  '--max-http-header-size': 16_384,
  '--network-family-autoselection-attempt-timeout': 250,
  '--stack-trace-limit': 10,
  '--test-concurrency': 0,
  '--test-timeout': 0,
  '--tls-cipher-list': constants.defaultCoreCipherList,
};

/** Node.js hands options that it does not know to V8. These are the ones that people use. */
const OF_V8 = new RegExp(
  '^--(no-?)?(expose-|harmony|trace-|experimental-wasm-|(initial|min|max)-[a-z-]+-size$'
    + '|(stack-size|optimize-for-size|gc-interval|gc-global|opt|lazy|sparkplug|maglev|turbofan|predictable|use-strict'
    + '|single-threaded(-gc)?|async-stack-traces|allow-natives-syntax|use-idle-notification|memory-reducer)$)',
);

interface OptionInfo {
  readonly type: number;
  readonly defaultIsTrue: boolean;
}
const V8_OPTION: OptionInfo = { type: 1, defaultIsTrue: false };
interface OptionTable {
  readonly options: ReadonlyMap<string, OptionInfo>;
  readonly aliases: ReadonlyMap<string, readonly string[]>;
}

export interface CommandLine {
  /** By name, as the library asks for them. */
  readonly values: Readonly<Record<string, unknown>>;
  /** What `node` was called by. */
  readonly name: string;
  /** `process.execArgv`. */
  readonly options: readonly string[];
  /** The file, if there is one, and its arguments. */
  readonly rest: readonly string[];
  /** The options that were given, also in `NODE_OPTIONS`, by their names in {@link values}. */
  readonly names: readonly string[];
  /** What Node.js says of an option that it does not know or that lacks its value. */
  readonly flaw: string | undefined;
}

/** The running Node.js tells them once: to put them together takes it a millisecond. */
let known: { readonly table: OptionTable; readonly values: Readonly<Record<string, unknown>> } | undefined;

function optionsOf({ binding }: NodeInternals): NonNullable<typeof known> {
  const native = binding('options');
  const table = (native['getCLIOptionsInfo'] as () => OptionTable)();
  return { table, values: defaults((native['getCLIOptionsValues'] as () => Record<string, unknown>)(), table) };
}

export function readCommandLine(
  node: NodeInternals,
  [name = 'node', ...words]: readonly string[],
  variable: string | undefined,
): CommandLine {
  const { table, values: given } = (known ??= optionsOf(node));
  const values: Record<string, unknown> = { __proto__: null };
  // A program can write into the lists that its library has.
  for (const [name, value] of Object.entries(given)) values[name] = Array.isArray(value) ? value.slice() : value;
  const reader = new OptionReader(table, values);
  if (variable !== undefined) reader.read(wordsOf(variable));
  const rest = reader.read(words);
  // With them a program could call C++ itself.
  values['--expose-internals'] = false;
  const conflict =
    values['--tls-min-v1.3'] === true && values['--tls-max-v1.2'] === true
      ? 'either --tls-min-v1.3 or --tls-max-v1.2 can be used, not both'
      : undefined;
  return {
    name,
    values,
    options: words.slice(0, words.length - rest.length),
    rest,
    names: reader.names,
    flaw: reader.flaw ?? conflict,
  };
}

/** Double quotes keep spaces in a word, and within them a backslash keeps the next character. */
function wordsOf(variable: string): readonly string[] {
  const unquoted = (quoted: string): string => quoted.slice(1, -1).replace(/\\(.)/g, '$1');
  return (variable.match(/(?:"(?:\\.|[^"\\])*"|\S)+/g) ?? []).map((word) =>
    word.replace(/"(?:\\.|[^"\\])*"/g, unquoted),
  );
}

/** Those of the simulator's own `node` are no concern of its programs. */
function defaults(machine: Readonly<Record<string, unknown>>, { options }: OptionTable): Record<string, unknown> {
  const values: Record<string, unknown> = { __proto__: null, ...machine };
  for (const [name, { type, defaultIsTrue }] of options) {
    if (type === BOOLEAN) {
      values[name] = defaultIsTrue;
      if (name.startsWith('--')) values[name.replace('--', '--no-')] = !defaultIsTrue;
    } else if (type === STRING_LIST) {
      values[name] = [];
    } else if (type === STRING) {
      values[name] = '';
    }
  }
  return Object.assign(values, DEFAULTS);
}

class OptionReader {
  flaw: string | undefined = undefined;
  readonly names: string[] = [];

  constructor(
    private readonly table: OptionTable,
    private readonly values: Record<string, unknown>,
  ) {}

  /** What follows the options. */
  read(words: readonly string[]): readonly string[] {
    const left = [...words];
    while (left.length > 0 && left[0]!.startsWith('-') && left[0] !== '-') {
      const word = left.shift()!;
      if (word === '--') break;
      this.take(word, left);
      if (this.flaw !== undefined) break;
    }
    return left;
  }

  private take(word: string, left: string[]): void {
    const cut = word.startsWith('--') ? word.indexOf('=') : -1;
    const name = (cut < 0 ? word : word.slice(0, cut)).replaceAll('_', '-');
    const { aliases, options } = this.table;
    const alias =
      (left[0] === undefined || left[0].startsWith('-') ? undefined : aliases.get(`${name} <arg>`))
      ?? (cut < 0 ? undefined : aliases.get(`${name}=`))
      ?? aliases.get(name);
    if (alias !== undefined && !alias.includes(name)) {
      left.unshift(...alias.slice(0, -1), cut < 0 ? alias.at(-1)! : `${alias.at(-1)!}${word.slice(cut)}`);
      return;
    }
    const isNegated = name.startsWith('--no-') && !options.has(name);
    const known = isNegated ? name.replace('--no-', '--') : name;
    const info = options.get(known) ?? (OF_V8.test(name) ? V8_OPTION : undefined);
    if (info !== undefined && info.type !== NO_OPERATION) this.names.push(known);
    if (info === undefined) {
      this.flaw = `bad option: ${word}`;
    } else if (TAKES_VALUE.has(info.type)) {
      const value = cut < 0 ? left.shift() : word.slice(cut + 1);
      if (value === undefined) this.flaw = `${name} requires an argument`;
      else this.set(known, info.type, value);
      if (known === '--eval') this.values['[has_eval_string]'] = true;
    } else {
      this.values[known] = !isNegated;
      this.values[known.replace('--', '--no-')] = isNegated;
    }
  }

  private set(name: string, type: number, value: string): void {
    if (type === STRING_LIST) this.values[name] = [...(this.values[name] as string[]), value];
    else this.values[name] = type === STRING || type === 6 ? value : Number(value);
  }
}
