// Traefik's configuration in the form of its labels: dotted keys, whatever they came from. Case does not count in keys.

import { SECOND, parseDuration } from '@netreel/sim';
import { parse as parseToml } from 'smol-toml';
import { parse as parseYaml } from 'yaml';

export type Entry = readonly [key: string, value: string];

const FILE_CHARACTERS_MAX = 256 * 1024;
const DEPTH_MAX = 20;

export class Settings {
  constructor(readonly entries: readonly Entry[]) {}

  /** The last value counts. */
  get(key: string): string | undefined {
    return this.valuesOf(key).at(-1);
  }

  /** The values of a repeated option, a list, or a comma-separated value. */
  list(key: string): readonly string[] {
    return this.valuesOf(key)
      .flatMap((value) => value.split(','))
      .map((item) => item.trim())
      .filter((item) => item !== '');
  }

  /** A section is also switched on by any key in it. */
  isOn(key: string, otherwise = false): boolean {
    const value = this.get(key);
    if (value !== undefined) return !/^(?:false|f|0)$/i.test(value);
    return otherwise || this.under(key).entries.length > 0;
  }

  /** A bare number means seconds. */
  durationNs(key: string, otherwiseNs: number): number {
    const text = this.get(key) ?? '';
    return (/^\d{1,6}$/.test(text) ? Number(text) * SECOND : parseDuration(text)) || otherwiseNs;
  }

  under(key: string): Settings {
    const prefix = `${key.toLowerCase()}.`;
    return new Settings(
      this.entries
        .filter(([each]) => each.toLowerCase().startsWith(prefix))
        .map(([each, value]) => [each.slice(prefix.length), value]),
    );
  }

  /** The sections one level below a key, by lower-case name. */
  sections(key: string): ReadonlyMap<string, Settings> {
    const sections = new Map<string, Entry[]>();
    for (const [each, value] of this.under(key).entries) {
      const [name = '', ...rest] = each.split('.');
      const entries = sections.get(name.toLowerCase()) ?? [];
      sections.set(name.toLowerCase(), entries);
      if (rest.length > 0) entries.push([rest.join('.'), value]);
    }
    return new Map([...sections].map(([name, entries]) => [name, new Settings(entries)]));
  }

  private valuesOf(key: string): readonly string[] {
    const wanted = key.toLowerCase();
    return this.entries.filter(([each]) => each.toLowerCase() === wanted).map(([, value]) => value);
  }
}

/** `--key=value`, `--key value` and `--key`. */
export function optionSettings(words: readonly string[]): Settings {
  return new Settings(
    words.flatMap((word, at): Entry[] => {
      const [, key, value] = /^--?([^=]+)(?:=([^]*))?$/.exec(word.trim()) ?? [];
      const next = words[at + 1];
      return key === undefined ? [] : [[key, value ?? (next === undefined || next.startsWith('-') ? 'true' : next)]];
    }),
  );
}

export function variableSettings(environment: ReadonlyMap<string, string>): Settings {
  return new Settings([...environment].map(([name, value]) => [name.replaceAll('_', '.'), value])).under('traefik');
}

/** Parses a TOML or YAML file; undefined if it is neither, or is too large. */
export function fileSettings(path: string, text: string): Settings | undefined {
  if (text.length > FILE_CHARACTERS_MAX) return undefined;
  const plain = text.replace(/^\uFEFF/, '');
  try {
    const tree: unknown = path.endsWith('.toml')
      ? parseToml(plain)
      : parseYaml(plain, { merge: true, logLevel: 'error' });
    return new Settings(flattened(tree, []));
  } catch {
    return undefined;
  }
}

function flattened(value: unknown, path: readonly string[]): readonly Entry[] {
  if (path.length > DEPTH_MAX) throw new RangeError('nested too deeply');
  if (value !== null && typeof value !== 'object') return [[path.join('.'), String(value)]];
  const children = Object.entries(value ?? {});
  if (children.length === 0) return Array.isArray(value) ? [] : [[path.join('.'), 'true']];
  return children.flatMap(([key, child]) =>
    flattened(child, Array.isArray(value) && typeof child !== 'object' ? path : [...path, key]),
  );
}
