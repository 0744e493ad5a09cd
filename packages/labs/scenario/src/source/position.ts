// A scenario file as plain values, written out, that still knows where each of them stood.

import { basename, dirname, isAbsolute, join } from 'node:path';
import { readWhole } from '@netreel/text';
import { stringify } from 'yaml';
import type { UserError } from '@netreel/errors';
import { DEFAULT_ENGINE } from '@netreel/sim';
import { type ScriptsKey, withCheckout, withUpgradeFrom } from '../compose/shape.js';
import { namesEngine } from '../lab/engine-shape.js';
import { Expansion, type Include, VARS_OVERRIDE } from './expand.js';
import { hostAddresses } from '../lab/lab.js';
import { migrated, withCatalogue } from '../stored/migration.js';
import { resolveEngines } from '../lab/resolve-engines.js';
import { type RetiredValue, withoutRetiredKeys } from '../stored/retired-keys.js';
import type { Sweep } from '../search/sweep.js';
import { strangeSpaceIn } from './yaml-problem.js';
import { SourceFile, type Written, type WrittenEntry, type WrittenMapping, entryOf, isSaid, placeOf, plain,
  textOf, writtenAt, wrongAt } from './written.js';

export interface ScenarioTextOptions {
  /** Instead of the file's. */
  readonly seed?: number | undefined;
  /** How files are found that are neither in the text nor beside it; none are if not given. */
  readonly include?: Include | undefined;
  /** More steps, each as it is written in a list. */
  readonly added?: readonly string[] | undefined;
  /** The engine version of every host, whatever the text says. */
  readonly engine?: string | undefined;
  /** The engine version of a text that names neither one nor an API version. */
  readonly defaultEngine?: string | undefined;
  /** Whether the text is that of a run up to 0.11.0, whose versions of the engine keep their meaning. */
  readonly isFormerRun?: boolean | undefined;
  /** More entries of the key `images`, which follow the text's own. */
  readonly images?: readonly unknown[] | undefined;
  /** Values that replace those of the key `vars`. */
  readonly vars?: Variables | undefined;
  /** Replaces the key `upgrade-from` of the project. */
  readonly upgradeFrom?: object | undefined;
  /** The key under `drill` whose lines will run, and need the project's folder. */
  readonly scripts?: ScriptsKey | undefined;
}

/** Values of variables by name, as text. */
export type Variables = Readonly<Record<string, string>>;

/** Key under which a text that is to be read elsewhere carries the files it includes. */
export const INCLUDED = 'included';

/** Key under which such a text carries the engine version that replaces its own. */
export const ENGINE_OVERRIDE = 'engine-override';

/** Key under which it carries more entries of the key `images`. */
export const IMAGES_ADDED = 'images-added';

/** Key under which it carries the absolute path of its file, if it names folders from there. */
export const ORIGIN = 'read-from';

/** Key under which the text of a rerun carries `lateByNs`. */
export const LATE_BY = 'late-by';

/** Where a scenario is read from. */
export interface ScenarioSource {
  /** The plain value: mappings, lists, texts, numbers. */
  readonly value: unknown;
  /** For each step with `at`: how late it was in the run that is played again. The steps then keep their intervals. */
  readonly lateByNs?: readonly number[] | undefined;
  /** Line of what stands under a path of keys and places, from 1; 0 where there are no lines. */
  lineOf(path: readonly PropertyKey[]): number;
  /** Whether YAML ended the text at a path where a comment begins. */
  isCutByComment(path: readonly PropertyKey[], text: string): boolean;
  /** A mistake at a path. */
  error(path: readonly PropertyKey[], message: string): UserError;
  /**
   * The text of a file that is named in the scenario, such as one with checks; it goes wherever the scenario goes. A
   * history may come in the compact form that runs carry.
   */
  textOf(path: string, kind?: 'history'): string | undefined;
}

export class ScenarioText implements ScenarioSource {
  /** Included files that were read, by name. */
  readonly included = new Map<string, string>();
  /** The files that the text itself holds, by name, whether they are read or not. */
  readonly carried: ReadonlyMap<string, string>;
  readonly value: unknown;
  /** Empty without that key, which `value` never has. */
  readonly sweep: Sweep;
  /** Whether the text says what the scenario is called; if not, its file does. */
  readonly isNamed: boolean;
  /** What the text must carry to be read elsewhere with the same engine version, if anything. */
  readonly engineCarried: Readonly<Record<string, string>> | undefined;
  /** The file from which the paths in a run's text count. Absent in runs up to 0.10.0. */
  readonly origin: string | undefined;
  readonly lateByNs: readonly number[] | undefined;
  private readonly root: Written;
  private readonly find: Include;
  private readonly expansion: Expansion;
  private readonly retired: readonly RetiredValue[];
  private readonly engineNotices: readonly string[];

  constructor(readonly file: string, text: string, options: ScenarioTextOptions = {}) {
    const { seed, include, added = [], engine, defaultEngine = DEFAULT_ENGINE } = options;
    const source = new SourceFile(file, text);
    const carried = source.takeCarried(INCLUDED);
    const first = source.read();
    if (first.kind !== 'mapping') throw wrongAt(first.at, noMapping(first));
    this.isNamed = isSaid(entryOf(first, 'name'));
    const written = completed(first, carried, added, file);
    const given = seed ?? readWhole(textOf(entryOf(written, 'seed')?.value ?? written));
    const texts = entryOf(written, INCLUDED);
    const known = new Map(Object.entries(texts === undefined ? {} : plain(texts.value) ?? {})
      .filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
    this.carried = known;
    const keys = new Map<string, string>();
    this.find = (path, from, kind) => {
      // Keys are relative to the scenario, so equal paths in two folders stay apart. Older runs have them as written.
      const parent = from === file ? undefined : keys.get(from);
      const key = parent === undefined || isAbsolute(path) ? path : join(dirname(parent), path);
      const carriedText = known.get(key) ?? known.get(path);
      const found = carriedText === undefined ? include?.(path, from, kind) : { name: key, text: carriedText };
      if (found === undefined) return undefined;
      keys.set(found.name, key);
      this.included.set(key, found.text);
      return found;
    };
    const variables = givenVariables(written, options.vars);
    const wanted = new Set<string>();
    const drawsFrom = typeof given === 'number' ? given : 1;
    // Releases up to 0.11.0 took only variables and templates from included files.
    const takesKeys = options.isFormerRun !== true;
    this.expansion = new Expansion(drawsFrom, this.find, (host) => void wanted.add(host), takesKeys);
    this.root = this.expansion.root(written, variables);
    // The addresses follow from the expanded hosts and underlay, so a text that uses one is expanded twice.
    if (wanted.size > 0) {
      this.value = plain(this.root);
      const addresses = hostAddresses(this, wanted);
      this.expansion = new Expansion(drawsFrom, this.find, (host) => addresses.get(host), takesKeys);
      this.root = this.expansion.root(written, variables);
    }
    this.sweep = this.expansion.sweep;
    const current = withoutRetiredKeys(plain(this.root) as Keys);
    this.retired = current.retired;
    const expanded = withCheckout(migrated(current.value, source.text), options.scripts);
    const chosen = options.upgradeFrom ? withUpgradeFrom(expanded, options.upgradeFrom) : expanded;
    const { [ENGINE_OVERRIDE]: override = engine, [ORIGIN]: origin, [LATE_BY]: lateBy, ...value } =
      withImages(chosen, options.images);
    this.lateByNs = Array.isArray(lateBy) ? lateBy.map((ns) => Math.max(0, Math.round(Number(ns)) || 0)) : undefined;
    this.origin = typeof origin === 'string' ? origin : undefined;
    const fallback = namesEngine(value) ? undefined : { engine: defaultEngine };
    this.engineCarried = engine !== undefined ? { [ENGINE_OVERRIDE]: engine }
      : defaultEngine === DEFAULT_ENGINE ? undefined : fallback;
    const named = override === undefined ? { ...value, ...fallback } : withEngine(value, override);
    const resolved = resolveEngines(named,
      { source: override === undefined ? { file, text: source.text } : undefined, isFormerRun: options.isFormerRun });
    this.engineNotices = resolved.notices;
    this.value = options.isFormerRun === true ? withCatalogue(resolved.keys) : resolved.keys;
  }

  /** The keys of `value` that come from included files. */
  get includedKeys(): readonly string[] {
    return this.expansion.includedKeys;
  }

  /** What the text may not mean as it is read. */
  warnings(): string[] {
    return [...this.expansion.warnings(), ...this.retired.map(({ path, notice }) => this.error(path, notice).message),
      ...this.engineNotices];
  }

  textOf(path: string, kind?: 'history'): string | undefined {
    return this.find(path, this.file, kind)?.text;
  }

  lineOf(path: readonly PropertyKey[]): number {
    const { file, offset } = placeOf(this.root, path);
    return file.lineOf(offset);
  }

  isCutByComment(path: readonly PropertyKey[], text: string): boolean {
    const { file, offset } = placeOf(this.root, path);
    return file.text.startsWith(text, offset) && /^[ \t]+#/.test(file.text.slice(offset + text.length));
  }

  /** A mistake at a path: `FILE:LINE:COLUMN: what is wrong`. */
  error(path: readonly PropertyKey[], message: string): UserError {
    const written = writtenAt(this.root, path);
    const text = textOf(written);
    // No shell takes a name with a dot.
    const field = message.endsWith('bad substitution') ? /\$\{([A-Za-z_][\w-]*\.[\w.-]+)\}/.exec(text) : null;
    const [all, reference] = field ?? /\$\{([A-Za-z_][\w.-]*)\}/.exec(text) ?? [];
    // A longer text may be a shell line, whose variables are its own.
    const isCause = field !== null || all === text || message.includes(JSON.stringify(text));
    if (reference === undefined || !isCause) return wrongAt(written.at, message);
    return wrongAt(written.at, `${message.replace(/; expected .*/, '')}; ${this.expansion.adviceOn(reference)}`);
  }
}

type Keys = Readonly<Record<string, unknown>>;

const isMapping = (value: unknown): value is Keys =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The values of `--var` and of a sweep that the text of a run carries. */
export function carriedVariables(file: string, text: string): Variables {
  const carried = text.includes(VARS_OVERRIDE) ? new SourceFile(file, text).takeCarried(INCLUDED) : undefined;
  const entries = carried === undefined ? [] : givenVariables(carried, undefined);
  return Object.fromEntries(entries.map(({ key, value }) => [key, textOf(value)]));
}

/** Reads the values as those of a file are read, so that they mean the same where a text has carried them. */
function givenVariables(written: Written, vars: Variables | undefined): readonly WrittenEntry[] {
  const given = vars === undefined ? entryOf(written, VARS_OVERRIDE)?.value
    : new SourceFile('--var', stringify(vars, { schema: 'failsafe' })).read();
  return given?.kind === 'mapping' ? given.entries : [];
}

function withImages({ [IMAGES_ADDED]: carried, ...scenario }: Keys, given: readonly unknown[] | undefined): Keys {
  const added = carried ?? given;
  return added === undefined ? scenario : { ...scenario, images: [scenario['images'] ?? [], added].flat() };
}

/** A scenario in which every host starts with `engine`, and offers that engine's API. */
function withEngine({ api: _api, ...scenario }: Keys, engine: unknown): Keys {
  const { hosts } = scenario;
  const plainHost = ({ engine: _own, ...host }: Keys): Keys => host;
  return { ...scenario, engine, ...(isMapping(hosts) ? { hosts: Object.fromEntries(Object.entries(hosts)
    .map(([name, host]) => [name, isMapping(host) ? plainHost(host) : host])) } : {}) };
}

/** The file with what was carried beside it, a name in any case, and more steps. */
function completed(written: WrittenMapping, carried: Written | undefined, added: readonly string[],
  file: string): WrittenMapping {
  const beside = carried?.kind === 'mapping' ? carried.entries : [];
  const isReplaced = (key: string): boolean => key === 'began' && beside.some((entry) => entry.key === key);
  const said = [...written.entries.filter((entry) => isSaid(entry) && !isReplaced(entry.key)), ...beside];
  const name = basename(file).replace(/(?<=.)\.(ya?ml|json)$/i, '');
  const entries = said.some(({ key }) => key === 'name') ? said
    : [{ key: 'name', at: written.at, value: { kind: 'value', at: written.at, value: name } } as const, ...said];
  if (added.length === 0) return { ...written, entries };
  const steps = entryOf(written, 'steps')?.value;
  const more = added.map((text) => new SourceFile('--add', text).read());
  const all = { kind: 'list', at: written.at, items: [...steps?.kind === 'list' ? steps.items : [], ...more] } as const;
  return { ...written, entries: [...entries.filter(({ key }) => key !== 'steps'),
    { key: 'steps', at: written.at, value: all }] };
}

function noMapping(written: Written): string {
  const keys = 'a scenario has keys, such as hosts: 2 and steps:';
  if (written.kind === 'list') return `${keys}; this file is a list: put steps: in front, and indent it`;
  const [, space] = strangeSpaceIn(textOf(written)) ?? [];
  if (space !== undefined) return `this line contains ${space}; type a plain one`;
  return `${keys}; this file has only the text ${JSON.stringify(textOf(written).slice(0, 40))}`;
}
