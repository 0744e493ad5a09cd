// The hosts of a scenario with `upgrade-from` have both versions of its project, and a script for each that puts its
// files in place. Like `git checkout`, a script touches only the files in which the versions differ.

import { posix } from 'node:path';
import type { SharedFolder } from '@netreel/sim';
import type { ScenarioSource } from '../source/position.js';
import { commandWord } from '../swarm/form.js';

export type VersionName = 'old' | 'new';

/** A path on the hosts at which the versions differ. A version that lacks it has no member. */
export type ChangedFile = { readonly place: string } & { readonly [version in VersionName]?: 'file' | 'folder' };

/** Compares the shared folders below the two `versionFolder`s. A folder comes before what is in it. */
export type CompareVersions = (folders: readonly SharedFolder[], unversioned: readonly string[]) => ChangedFile[];

/** The name under which a scenario carries that list among its included files. */
export const CHANGED_FILES = '<changed files>';

/** Where the hosts have a version's files, each below its own path. */
export const versionFolder = (version: VersionName): string => `/netreel/${version}`;

export const checkoutLine = (version: VersionName): string => `sh ${versionFolder(version)}/checkout`;

export const changedFilesOf = (source: ScenarioSource): ChangedFile[] =>
  JSON.parse(source.textOf(CHANGED_FILES) ?? '[]') as ChangedFile[];

type Texts = Readonly<Record<string, string>>;

/** `texts`: the files that the hosts' clients read in each version, by their paths from `/`. */
export function checkoutFiles(changed: readonly ChangedFile[], texts: Readonly<Record<VersionName, Texts>>): Texts {
  const resolved = Object.keys({ ...texts.old, ...texts.new }).map((path): ChangedFile => ({
    place: `/${path}`,
    ...(path in texts.old && { old: 'file' }),
    ...(path in texts.new && { new: 'file' }),
  }));
  return Object.fromEntries(
    (['old', 'new'] as const).flatMap((version) =>
      Object.entries({ ...texts[version], checkout: scriptOf([...changed, ...resolved], version) }).map(
        ([path, text]) => [`${versionFolder(version).slice(1)}/${path}`, text],
      ),
    ),
  );
}

/** A folder that holds other files, such as a service's data, stays. */
function scriptOf(changed: readonly ChangedFile[], version: VersionName): string {
  const other = version === 'old' ? 'new' : 'old';
  const removals = changed
    .filter((each) => each[other] !== undefined)
    .map(({ place, [other]: kind }) =>
      kind === 'file' ? `rm -f ${commandWord(place)}` : `rmdir ${commandWord(place)} 2>/dev/null || true`,
    )
    .reverse();
  const additions = changed
    .filter((each) => each[version] !== undefined)
    .flatMap(({ place, [version]: kind }) => [
      `mkdir -p ${commandWord(kind === 'file' ? posix.dirname(place) : place)}`,
      ...(kind === 'file' ? [`cp -a ${commandWord(versionFolder(version) + place)} ${commandWord(place)}`] : []),
    ]);
  return ['set -e', ...removals, ...new Set(additions), 'sync', ''].join('\n');
}
