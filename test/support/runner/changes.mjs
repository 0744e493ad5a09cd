// The checkout's files, and those that differ from a revision, committed or not.

import { spawnSync } from 'node:child_process';
import { root } from '../../../deploy/bootstrap/places.mjs';

/** Ends the process if git does not know the revision. */
export function changedFiles(revision) {
  return [
    ...pathsFromGit('diff', '--name-only', '--no-renames', '-z', revision, '--'),
    ...pathsFromGit('ls-files', '--others', '--exclude-standard', '-z'),
  ];
}

export function allFiles() {
  const deleted = pathsFromGit('ls-files', '--deleted', '-z');
  return pathsFromGit('ls-files', '--cached', '--others', '--exclude-standard', '-z').filter(
    (file) => !deleted.includes(file),
  );
}

function pathsFromGit(...words) {
  const { status, stdout, stderr, error } = spawnSync('git', words, { cwd: root, encoding: 'utf8' });
  if (status === 0) return stdout.split('\0').filter(Boolean);
  console.error(`netreel: git cannot list the changes: ${error?.message ?? stderr.trim()}`);
  process.exit(2);
}
