// Names of files that a pattern of the shell means. POSIX section 2.13.3.

import { type Effort, Glob, Steps } from '@netreel/patterns';
import { type FileTree, absolutePath } from '@netreel/process';

/** Steps for whoever asks without a process of its own. */
const SEARCH_STEPS_MAX = 10_000_000;

/** Names of files that match, sorted; none when the pattern has nothing special or nothing matches. */
export function matchingFiles(files: Pick<FileTree, 'list'>, cwd: string, pattern: string,
  effort: Effort = new Steps(SEARCH_STEPS_MAX)): string[] {
  if (!/(?:^|[^\\])[*?[]/.test(pattern)) return [];
  let found = [pattern.startsWith('/') ? '/' : ''];
  for (const part of pattern.split('/').filter((piece) => piece !== '')) {
    const glob = new Glob(part);
    const next: string[] = [];
    for (const base of found) {
      for (const name of files.list(absolutePath(cwd, base === '' ? '.' : base)) ?? []) {
        if (name.startsWith('.') && !part.startsWith('.')) continue;
        if (glob.matches(name, effort)) next.push(base === '' || base.endsWith('/') ? `${base}${name}`
          : `${base}/${name}`);
      }
    }
    found = next;
  }
  return found.sort();
}
