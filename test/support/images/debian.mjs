// Debian's packages as files in a folder, without an installation: no script of a package runs.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const run = (program, words, cwd) =>
  execFileSync(program, words, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26, stdio: ['ignore', 'pipe', 'pipe'] });

/** The packages with all that they depend on, except those of `skipped`. Of alternatives the first counts. */
export function closureOf(wanted, skipped) {
  const seen = new Set([...skipped, ...wanted]);
  const found = [];
  for (let level = wanted; level.length > 0;) {
    const next = [];
    // A virtual package has no record.
    for (const record of run('apt-cache', ['show', '--no-all-versions', 'base-files', ...level]).split('\n\n')) {
      const name = /^Package: (.+)$/m.exec(record)?.[1];
      if (!level.includes(name)) continue;
      found.push(name);
      for (const [, list] of record.matchAll(/^(?:Pre-)?Depends: (.+)$/gm)) {
        for (const [needed] of list.split(', ').map((each) => /^[^ :]+/.exec(each))) {
          if (!seen.has(needed)) next.push(needed);
          seen.add(needed);
        }
      }
    }
    level = next;
  }
  return found;
}

/** Unpacks the packages into `root`. `downloads` keeps their files for the next time. */
export function unpackPackages(packages, root, downloads) {
  mkdirSync(downloads, { recursive: true });
  const fileOf = (name) => readdirSync(downloads).find((file) => file.startsWith(`${name}_`));
  const missing = packages.filter((name) => fileOf(name) === undefined);
  if (missing.length > 0) run('apt-get', ['-qq', 'download', ...missing], downloads);
  for (const name of packages) run('dpkg-deb', ['--extract', join(downloads, fileOf(name)), root]);
}
