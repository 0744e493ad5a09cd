// The keys that a scenario takes from the files under `include`, with their paths as the scenario would write them.

import { dirname, isAbsolute, join, resolve } from 'node:path';
import { isImageWord } from '../lab/read-images.js';
import { defaultPlaceOf } from '../lab/share.js';
import { type Written, type WrittenEntry, entryOf, textOf } from './written.js';

/** These belong to one scenario. All other keys describe its lab. */
const OWN_KEYS: ReadonlySet<string> = new Set([
  'name',
  'seed',
  'steps',
  'meanwhile',
  'think-time',
  'step-limit',
  'always',
  'eventually',
  'never',
  'sometimes',
  'availability',
  'measure',
  'explore',
  'drill',
  'clone',
  'shared',
]);

/** The places of paths. A list stands for each of its members. */
const PATHS = [
  /^(compose|stack)(\/(files|env-file|upgrade-from\/folder))?$/,
  /^underlay\/(round-trips|topology\/file|links\/trace)$/,
  /^outside\/[^/]+\/har$/,
  /^(hosts|underlay|disk|service-times|outside)\/.+\/samples$/,
];

export const describesLab = (key: string): boolean => !OWN_KEYS.has(key);

/** `folder`: that of the file in which the key stands, from the scenario's. */
export function withPathsFrom(folder: string, entry: WrittenEntry): WrittenEntry {
  if (folder === '.') return entry;
  const moved = (path: string): string => (isAbsolute(path) ? path : join(folder, path));
  const visit = (written: Written, place: string): Written => {
    if (written.kind === 'mapping') {
      const entries = written.entries.map((each) => ({ ...each, value: visit(each.value, `${place}/${each.key}`) }));
      return { ...written, entries };
    }
    if (written.kind === 'list') {
      // A list of samples holds the times themselves.
      if (place.endsWith('/samples')) return written;
      return { ...written, items: written.items.map((item) => visit(item, place)) };
    }
    const text = textOf(written);
    const isPath = place === 'images' ? !isImageWord(text) : PATHS.some((pattern) => pattern.test(place));
    return isPath && text !== '' ? { ...written, value: moved(text) } : written;
  };
  const { key, value } = entry;
  return { ...entry, value: key === 'share' ? movedShares(value, moved) : visit(withFiles(key, value), key) };
}

/** A project without `files` lies beside the file that names it. */
function withFiles(key: string, written: Written): Written {
  if (!['compose', 'stack'].includes(key) || written.kind !== 'mapping' || entryOf(written, 'files')) return written;
  const { at, entries } = written;
  return { ...written, entries: [{ key: 'files', at, value: { kind: 'value', at, value: '.' } }, ...entries] };
}

/** Each folder keeps the place on the hosts that it has for the file that names it. */
function movedShares(written: Written, moved: (path: string) => string): Written {
  if (written.kind === 'mapping') {
    return { ...written, entries: written.entries.map((each) => ({ ...each, key: moved(each.key) })) };
  }
  const sources = written.kind === 'list' ? written.items : [written];
  if (sources.some((each) => textOf(each) === '')) return written;
  const entries = sources.map((each): WrittenEntry => {
    const [{ at }, source] = [each, textOf(each)];
    const place = defaultPlaceOf(source, resolve(dirname(at.file.name), source));
    return { key: moved(source), at, value: { kind: 'value', at, value: place } };
  });
  return { kind: 'mapping', at: written.at, entries };
}
