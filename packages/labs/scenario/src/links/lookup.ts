// Finds the files and the ends that the keys of `underlay` name, and reports a mistake at its key.

import { TableError } from '@netreel/network-history';
import type { LinkEnd } from '@netreel/sim';
import { choices, didYouMean } from '@netreel/text';
import type { Path } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';

export function endNamed(
  source: ScenarioSource,
  path: Path,
  ends: ReadonlyMap<string, LinkEnd>,
  name: string,
): LinkEnd {
  const end = ends.get(name);
  if (end !== undefined) return end;
  const known = [...ends.keys()];
  const problem = `no host ${JSON.stringify(name)} in this scenario; there are ${choices(known)}`;
  throw source.error(path, problem + didYouMean(name, known));
}

export function readUnderlayFile<T>(source: ScenarioSource, path: Path, file: string, read: (text: string) => T): T {
  const text = source.textOf(file);
  if (text === undefined) throw source.error(path, `${file}: cannot be read: no such file`);
  return withinFile(source, path, file, () => read(text));
}

/** Turns a TableError of `read` into a mistake of the scenario. */
export function withinFile<T>(source: ScenarioSource, path: Path, file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    throw source.error(path, error.within(file));
  }
}
