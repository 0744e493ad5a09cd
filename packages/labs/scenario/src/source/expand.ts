// Writes out what a scenario says in short: variables, loops, templates, included files, what chance picks. Afterwards
// there are only plain steps, each with the place it was written at.

import { dirname, isAbsolute, join } from 'node:path';
import { lineWithWritten } from '@netreel/host';
import { RandomStream } from '@netreel/sim';
import { didYouMean, rangeEnds, readWhole } from '@netreel/text';
import { ambiguousFields } from './ambiguous-fields.js';
import { draw } from './draw.js';
import { type AddressOf, Fields, type Scope, unknownReference } from './fields.js';
import { HOSTS_MAX } from '../lab/hosts-max.js';
import { describesLab, withPathsFrom } from './included-keys.js';
import { type Sweep, checkCommas, readSweep } from '../search/sweep.js';
import { type Place, SourceFile, type Written, type WrittenEntry, type WrittenList, type WrittenMapping, entryOf,
  isSaid, plain, sizeOf, textOf, wrongAt } from './written.js';

/** An included file, as named in the file `from`; undefined when there is none. */
export type Include = (path: string, from: string, kind?: 'history') =>
  { readonly name: string; readonly text: string } | undefined;

/** Files within files, templates within templates. */
const DEPTH_MAX = 30;
/** Steps and other members of lists that loops may make, and rounds of loops. */
export const ITEMS_MAX = 100_000;
/** Letters that variables may make in all. */
const LETTERS_MAX = 64_000_000;
/** Values that variables, templates and loops may make in all. */
const VALUES_MAX = 2_000_000;
/** Keys of an item of a list that stand for several items. */
const SHORTHANDS = ['each', 'repeat', 'use', 'include'] as const;
/** Keys whose texts are data for programs. */
const CONTENT_KEYS = new Set(['files', 'outside', 'body', 'headers', 'env', 'environment', 'configs', 'secrets']);

/** Takes a file under the key `include`, and its folder from the scenario's. */
type Importer = (file: Written, folder: string) => void;

export class Expansion {
  /** The keys that `root` has taken from included files. */
  includedKeys: readonly string[] = [];
  /** Known after `root`. */
  sweep: Sweep = new Map();
  private readonly templates = new Map<string, Written>();
  private items = 0;
  private rounds = 0;
  private values = 0;
  private letters = 0;
  private draws = 0;
  /** The names of all declared variables. */
  private readonly variables = new Set<string>();
  /** The list under `explore.steps`, whose random values a search draws anew for each use. */
  private operations: Written | undefined;
  private isInOperations = false;
  private isInContent = false;
  /** The lists and mappings that are some key's whole value, by their variables. */
  private readonly usedWhole = new Set<string>();

  /** In the order of the file. */
  private hosts: readonly string[] = [];
  /** The variables that hold in the whole file. */
  private scope: Scope = new Map();
  private readonly fields: Fields;

  constructor(private readonly seed: number, private readonly include: Include, addressOf: AddressOf,
    private readonly takesKeys = true) {
    this.fields = new Fields(addressOf);
  }

  /** The whole file, its variables and templates used up. `given` replaces the values of variables that it declares. */
  root(written: Written, given: readonly WrittenEntry[] = []): Written {
    if (written.kind !== 'mapping') return written;
    const outer = [...this.sweptDefaults(written), ...given];
    const taken = new Map<string, { entry: WrittenEntry; folder: string }>();
    const scope = this.declared(written, new Map(outer.map(({ key, value }) => [key, value])), 0, (file, folder) => {
      for (const entry of this.takesKeys && file.kind === 'mapping' ? file.entries.filter(isSaid) : []) {
        const { key } = entry;
        if (describesLab(key) && !DECLARATIONS.has(key) && !entryOf(written, key)) taken.set(key, { entry, folder });
      }
    });
    this.includedKeys = [...taken.keys()];
    const unknown = given.find(({ key }) => !this.variables.has(key))?.key;
    if (unknown !== undefined) {
      throw wrongAt(written.at, `the variable ${JSON.stringify(unknown)} was given a value, but vars has ${
        [...this.variables].join(', ') || 'none'}${didYouMean(unknown, [...this.variables])}`);
    }
    this.scope = scope;
    for (const [name, label] of scope) this.fields.pointOf(name, label, entryOf(written, 'sweep')?.at ?? written.at);
    this.operations = entryOf(entryOf(written, 'explore')?.value, 'steps')?.value;
    // Included keys come first, so that their random values are the same in every scenario.
    const entries = [...[...taken.values()].map(({ entry }) => entry),
      ...written.entries.filter(({ key }) => !DECLARATIONS.has(key))];
    const hosts = entries.find(({ key }) => key === 'hosts');
    if (hosts !== undefined) this.hosts = hostNames(plain(this.expand(hosts.value, scope, 0)));
    const root = this.expand({ ...written, entries }, scope, 0);
    return root.kind !== 'mapping' ? root
      : { ...root, entries: root.entries.map((entry) => withPathsFrom(taken.get(entry.key)?.folder ?? '.', entry)) };
  }

  /** What to do about `${reference}`, which `root` has left in a text. */
  adviceOn(reference: string): string {
    return unknownReference(reference, this.scope, this.hosts);
  }

  /** Names the references that `root` has replaced, though they may be a program's own. */
  warnings(): string[] {
    return ambiguousFields(this.fields.replaced, this.usedWhole);
  }

  /** A swept variable that `vars` lacks has its first value. */
  private sweptDefaults(written: WrittenMapping): Pick<WrittenEntry, 'key' | 'value'>[] {
    const sweep = entryOf(written, 'sweep')?.value;
    if (sweep === undefined) return [];
    ({ sweep: this.sweep, points: this.fields.points } = readSweep(sweep));
    return [...this.sweep].flatMap(([key, [first]]) => {
      const declared = entryOf(entryOf(written, 'vars')?.value, key);
      if (key === 'seed' && declared) throw wrongAt(declared.at, "a sweep's seed is no variable; rename this one");
      if (key === 'seed' || declared) return [];
      this.variables.add(key);
      const { value } = entryOf(sweep, key)!;
      const item = value.kind === 'list' ? value.items[0] : undefined;
      return [{ key, value: item?.kind === 'value' ? item : writtenAs(first, value) }];
    });
  }

  /** Takes in what a file declares; the variables that hold in it. */
  private declared(written: Written, outer: Scope, depth: number, importer?: Importer, folder = '.'): Scope {
    const scope = new Map(outer);
    const shared = entryOf(written, 'include');
    if (shared !== undefined) {
      for (const path of shared.value.kind === 'list' ? shared.value.items : [shared.value]) {
        const file = this.included(path);
        const home = dirname(isAbsolute(textOf(path)) ? textOf(path) : join(folder, textOf(path)));
        for (const [name, value] of this.declared(file, depth === 0 ? outer : new Map(),
          this.deeper(path, depth), importer, home)) {
          scope.set(name, value);
        }
        importer?.(file, home);
      }
    }
    for (const { key, value } of mappingOf(entryOf(written, 'vars')?.value, 'vars: { name: value }')?.entries ?? []) {
      this.variables.add(key);
      // Of one around it, that of the file that includes it holds.
      if (!outer.has(key)) scope.set(key, this.expand(value, scope, depth));
    }
    const templates = mappingOf(entryOf(written, 'templates')?.value, 'templates: { name: [steps] }');
    for (const { key, value } of templates?.entries ?? []) this.templates.set(key, value);
    return scope;
  }

  /** `place`: an item of a list may be a step; what stands in one under the name of a host is a line for its shell. */
  private expand(written: Written, scope: Scope, depth: number, place?: 'item' | 'line'): Written {
    this.spend(1, written.at);
    if (written.kind === 'value') {
      return typeof written.value === 'string' ? this.filledIn(written.value, written.at, scope, place === 'line')
        : written;
    }
    if (written.kind === 'list') {
      const wasInOperations = this.isInOperations;
      this.isInOperations ||= written === this.operations;
      const list = this.list(written, scope, depth);
      this.isInOperations = wasInOperations;
      return list;
    }
    const random = written.entries.length === 1 ? entryOf(written, 'random') : undefined;
    if (random !== undefined) {
      const wish = this.expand(random.value, scope, depth);
      const drawn = this.random(wish);
      return this.isInOperations ? { ...written, entries: [{ ...random, value: wish }] } : drawn;
    }
    return { ...written, entries: written.entries.map((entry) => {
      const key = textOf(this.filledIn(entry.key, entry.at, scope));
      const isTyped = place === 'item' && (key === ROUTER || this.hosts.includes(key));
      const wasInContent = this.isInContent;
      this.isInContent ||= !isTyped && CONTENT_KEYS.has(key);
      const value = this.expand(entry.value, scope, depth, isTyped ? 'line' : undefined);
      this.isInContent = wasInContent;
      return { at: entry.at, key, value };
    }) };
  }

  private list(written: WrittenList, scope: Scope, depth: number): WrittenList {
    return { ...written, items: written.items.flatMap((item) => {
      const shorthand = SHORTHANDS.find((key) => entryOf(item, key) !== undefined);
      if (shorthand === undefined) return [this.counted(this.expand(item, scope, depth, 'item'))];
      return this.shorthand(shorthand, item as WrittenMapping, scope, this.deeper(item, depth));
    }) };
  }

  private shorthand(kind: typeof SHORTHANDS[number], item: WrittenMapping, scope: Scope, depth: number): Written[] {
    const given = entryOf(item, kind)!.value;
    const known = kind === 'each' || kind === 'repeat' ? [kind, 'do'] : [kind, 'with'];
    const strange = item.entries.find(({ key }) => !known.includes(key));
    if (strange !== undefined) throw wrongAt(strange.at, `${kind} can be combined only with ${known[1]}`);
    if (kind === 'use' || kind === 'include') {
      const body = kind === 'use' ? this.template(this.expand(given, scope, depth))
        : this.included(this.expand(given, scope, depth));
      const inner = new Map(scope);
      for (const { key, value } of mappingOf(entryOf(item, 'with')?.value, 'with: { name: value }')?.entries ?? []) {
        inner.set(key, this.expand(value, scope, depth));
      }
      const steps = body.kind === 'list' ? body : entryOf(body, 'steps')?.value;
      return this.steps(steps ?? body, this.declared(body, inner, depth), depth);
    }
    const steps = entryOf(item, 'do')?.value;
    if (steps === undefined) throw wrongAt(item.at, `${kind} needs steps: do: [ … ]`);
    return this.roundsOf(kind, given, scope, depth).flatMap((round) => this.steps(steps, round, depth));
  }

  private steps(written: Written, scope: Scope, depth: number): Written[] {
    if (written.kind === 'list') return [...this.list(written, scope, depth).items];
    throw wrongAt(written.at, 'expected a list of steps');
  }

  /** The variables of each round of a loop; several run like the digits of a clock, the last one fastest. */
  private roundsOf(kind: 'each' | 'repeat', given: Written, scope: Scope, depth: number): readonly Scope[] {
    if (kind === 'repeat') {
      const count = readWhole(textOf(this.expand(given, scope, depth)));
      if (typeof count !== 'number' || count < 0) throw wrongAt(given.at, 'expected a count, such as 3');
      this.countRounds(count, given);
      return Array.from({ length: count }, () => scope);
    }
    const loops = mappingOf(given, 'each: { name: [values] }')!;
    let rounds: Scope[] = [scope];
    for (const { key, value } of loops.entries) {
      checkCommas(value);
      const next: Scope[] = [];
      for (const round of rounds) {
        const values = this.valuesOf(this.expand(value, round, depth));
        this.countRounds(rounds.length === 1 ? values.length : next.length + values.length, value, false);
        for (const each of values) next.push(new Map(round).set(key, each));
      }
      rounds = next;
    }
    this.countRounds(rounds.length, given);
    return rounds;
  }

  /** Before they are made; `kept`: whether they are these, or may yet become more. */
  private countRounds(count: number, { at }: Written, kept = true): void {
    if (this.rounds + count > ITEMS_MAX) {
      throw wrongAt(at, `${count} iterations are too many; a scenario's loops have at most ${ITEMS_MAX}`);
    }
    if (kept) this.rounds += count;
  }

  /** `[a, b]`, `hosts`, `1 to 5`. */
  private valuesOf(written: Written): readonly Written[] {
    if (written.kind === 'list') return written.items;
    const text = written.kind === 'value' ? textOf(written) : '';
    const valueAt = (value: unknown): Written => ({ kind: 'value', at: written.at, value });
    if (text === 'hosts') return this.hosts.map(valueAt);
    const [from, to] = (rangeEnds(text) ?? []).map(readWhole);
    if (typeof from !== 'number' || typeof to !== 'number') {
      throw wrongAt(written.at, 'expected a list, hosts, or a range such as 1 to 5');
    }
    // `1 to 0` is how often a loop runs that need not run at all.
    if (to < from - 1) throw wrongAt(written.at, `a range must begin with the smaller value: ${to} to ${from}`);
    this.countRounds(to - from + 1, written, false);
    return Array.from({ length: to - from + 1 }, (_, place) => valueAt(from + place));
  }

  private random(written: Written): Written {
    // By its number in the file: what is written behind it shifts no draw.
    const stream = new RandomStream(this.seed, `scenario/random/${this.draws++}`);
    const drawn = draw(plain(written), stream, this.hosts);
    if ('problem' in drawn) throw wrongAt(written.at, drawn.problem);
    return writtenAs(drawn.value, written);
  }

  private template(name: Written): Written {
    const wanted = textOf(name);
    const template = this.templates.get(wanted);
    if (template !== undefined) return template;
    throw wrongAt(name.at, `no template ${JSON.stringify(wanted)}; there are ${
      [...this.templates.keys()].join(', ') || 'none'}${didYouMean(wanted, [...this.templates.keys()])}`);
  }

  private included(path: Written): Written {
    const text = textOf(path);
    const found = this.include(text, path.at.file.name);
    if (found === undefined) throw wrongAt(path.at, `no file ${JSON.stringify(text)} to include`);
    return new SourceFile(found.name, found.text).read();
  }

  private deeper(written: Written, depth: number): number {
    if (depth < DEPTH_MAX) return depth + 1;
    throw wrongAt(written.at, `templates and files are nested more than ${DEPTH_MAX} deep`);
  }

  private counted(item: Written): Written {
    if (++this.items > ITEMS_MAX) throw wrongAt(item.at, `more than ${ITEMS_MAX} steps`);
    return item;
  }

  /** A text with its variables; a text that is nothing but one is that variable's value, whatever that is. */
  private filledIn(given: string, at: Place, scope: Scope, isLine = false): Written {
    const isContent = this.isInContent || (!isLine && given.includes('\n'));
    const { text, valueOf: variable } = this.fields.asVariables(given, at, (name) => scope.get(name), isContent);
    const whole = /^\$\{([A-Za-z_][\w-]*)\}$/.exec(text);
    const alone = whole === null ? undefined : variable(whole[1]!);
    if (alone?.kind === 'value') return { ...alone, at };
    if (alone !== undefined) {
      this.usedWhole.add(whole![1]!);
      this.spend(sizeOf(alone), at);
      return alone;
    }
    // Others are the shell's, or what a step saved.
    const valueOf = (name: string): string | undefined => {
      const found = variable(name);
      return found?.kind === 'value' ? textOf(found) : undefined;
    };
    let length = text.length;
    for (const [all, name] of text.matchAll(VARIABLE)) length += (valueOf(name!) ?? all).length - all.length;
    if (length !== text.length) this.letters += length;
    if (this.letters > LETTERS_MAX) throw wrongAt(at,
      `variables expand to more than ${LETTERS_MAX / 1_000_000} million characters`);
    return { kind: 'value', at, value: isLine ? lineWithWritten(text, valueOf)
      : text.replace(VARIABLE, (all, name: string) => valueOf(name) ?? all) };
  }

  private spend(values: number, at: Place): void {
    this.values += values;
    if (this.values > VALUES_MAX) throw wrongAt(at,
      `variables, templates and loops expand to more than ${VALUES_MAX} values`);
  }
}

/** `3` stands for host1, host2 and host3. */
export function hostNames(hosts: unknown): readonly string[] {
  if (Array.isArray(hosts)) return hosts.map(String);
  if (typeof hosts === 'object') return hosts === null ? [] : Object.keys(hosts);
  const count = readWhole(String(hosts));
  return Array.from({ length: typeof count === 'number' ? Math.max(0, Math.min(count, HOSTS_MAX)) : 0 },
    (_, place) => `host${place + 1}`);
}

/** Lines can be typed on it as on a host: it is who connects from outside. */
export const ROUTER = 'router';

/** Key under which a text that is to be read elsewhere carries the values of `--var`. */
export const VARS_OVERRIDE = 'vars-override';

const DECLARATIONS = new Set(['vars', 'sweep', 'templates', 'include', 'included', VARS_OVERRIDE]);

const VARIABLE = /\$\{([A-Za-z_][\w-]*)\}/g;


function writtenAs(value: unknown, like: Written): Written {
  if (!Array.isArray(value)) return { kind: 'value', at: like.at, value };
  return { kind: 'list', at: like.at, items: value.map((each) => writtenAs(each, like)) };
}

function mappingOf(written: Written | undefined, expected: string): WrittenMapping | undefined {
  if (written === undefined || written.kind === 'mapping') return written;
  throw wrongAt(written.at, `expected ${expected}`);
}
