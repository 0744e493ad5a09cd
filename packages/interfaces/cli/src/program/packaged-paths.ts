// The manual names examples by their paths in the package. Elsewhere those are missing, and this finds the command that
// works in their place.

import { existsSync } from 'node:fs';
import { basename, dirname, join, normalize, relative } from 'node:path';
import type { Command } from 'commander';
import { netreelLine } from '@netreel/lab';
import { shellWord } from '@netreel/text';
import { isInContainer } from '../in-docker/setting.js';

const EXAMPLE = /^(tour\.yaml$|(examples|scenarios)(\/|$))/;
const PATH_ARGUMENTS = ['file', 'files'];
/** The options whose paths are read. */
const PATH_OPTIONS = ['dir', 'share', 'files', 'upgradeFrom', 'envFile', 'exclude'];
/** npm, init and drill write into a folder with one of these, which users cannot do in a global installation. */
const PROJECT_FILES = ['package.json', 'compose.yaml', 'docker-stack.yml'];

/** What to tell after `command` has failed with `words`; undefined if it names no missing path that `root` has. */
export function packagedPathHint(command: Command, words: readonly string[], root: string): string | undefined {
  const missing = inputPathsOf(command).filter((path) => {
    const fixed = withoutPattern(normalize(path));
    return EXAMPLE.test(fixed) && !existsSync(fixed) && existsSync(join(root, fixed));
  });
  // A container's package is of no use outside it.
  if (missing.length === 0 || isInContainer()) return undefined;
  const copies = new Map<string, string>();
  const replacementOf = (path: string): string => {
    const project = projectOf(normalize(path), root);
    if (project === undefined) return join(root, path);
    if (!copies.has(project)) copies.set(project, unusedName(basename(project), [...copies.values()]));
    return join(copies.get(project)!, relative(project, path));
  };
  const mended = words.map((word) => {
    const [, option = '', value = ''] = /^(--[\w-]+=)?(.*)$/s.exec(word)!;
    return missing.includes(value) ? option + replacementOf(value) : word;
  });
  const preparation = [...copies].flatMap(([project, copy]) => [
    `cp -R ${shellWord(join(root, project))} ${shellWord(copy)}`,
    ...(existsSync(join(root, project, 'package.json')) ? [`npm install --prefix ${shellWord(copy)}`] : []),
  ]);
  const line = [...preparation, netreelLine(...mended)].join(' && ');
  return `${missing[0]!} is in Netreel's package, not in this folder. Run:\n  ${line}`;
}

function inputPathsOf(command: Command): string[] {
  const values: unknown[] = [
    ...command.registeredArguments.map(
      (each, place) => PATH_ARGUMENTS.includes(each.name()) && command.processedArgs[place],
    ),
    ...PATH_OPTIONS.map((name) => command.getOptionValue(name)),
  ];
  return values.flat().filter((value) => typeof value === 'string');
}

/** The shell passes on a pattern that matches nothing. */
const withoutPattern = (path: string): string => path.replace(/\/[^/]*[*?[{].*/s, '');

/** The outermost project that holds `path`, since a project may hold its older version. */
function projectOf(path: string, root: string): string | undefined {
  if (path === '.') return undefined;
  const isProject = PROJECT_FILES.some((file) => existsSync(join(root, path, file)));
  return projectOf(dirname(path), root) ?? (isProject ? path : undefined);
}

function unusedName(stem: string, taken: readonly string[]): string {
  let name = stem;
  for (let number = 2; existsSync(name) || taken.includes(name); number++) name = `${stem}-${number}`;
  return name;
}
