// Expands the files, folders and patterns of a batch.

import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EXIT, UserError } from '@netreel/errors';
import { withinSeconds } from '@netreel/runtime';
import { globSync, isDynamicPattern } from 'tinyglobby';

const FILES_MAX = 10_000;
/** The library turns a pattern into a regular expression, which can backtrack for years on a long file name. */
const PATTERN_SECONDS_MAX = 30;

/** In the order given, each file once. A name that matches nothing is an error, so that a typo cannot pass. */
export function scenarioFiles(names: readonly string[], exclude: readonly string[] = []): string[] {
  const seen = new Set(exclude.flatMap(expand).map((file) => resolve(file)));
  const files = names.flatMap((name) => {
    if (/^rediss?[\w+]*:\/\//i.test(name)) throw new UserError(EXIT.wrong, `${name}: the URL of a queue needs --on`);
    const found = expand(name);
    if (found.length === 0) throw new UserError(EXIT.wrong, `${name}: no scenario files found`);
    return found.filter((file) => !seen.has(resolve(file)) && seen.add(resolve(file)));
  });
  if (files.length === 0) throw new UserError(EXIT.wrong, '--exclude leaves no scenario files');
  if (files.length > FILES_MAX) {
    throw new UserError(EXIT.wrong, `${files.length} files match; a batch has at most ${FILES_MAX}`);
  }
  return files;
}

function expand(name: string): string[] {
  const options = { ignore: ['**/node_modules/**'], expandDirectories: false };
  const entry = statSync(name, { throwIfNoEntry: false });
  if (entry?.isDirectory() === true) {
    return globSync('**/*.{yaml,yml}', { ...options, cwd: resolve(name), caseSensitiveMatch: false })
      .sort()
      .map((file) => join(name, file));
  }
  if (entry !== undefined || !isDynamicPattern(name)) return [name];
  // The search starts in the pattern's fixed folder, because `ignore` applies only below the start.
  const [base] = /^(?:[^*?[{(!\\]*\/)?/.exec(name)!;
  try {
    return withinSeconds(PATTERN_SECONDS_MAX, () =>
      globSync(name.slice(base.length), { ...options, cwd: resolve(base) }),
    )
      .sort()
      .map((file) => join(base, file));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw new UserError(EXIT.wrong, `${name}: the search took over ${PATTERN_SECONDS_MAX} s; simplify the pattern`);
  }
}
