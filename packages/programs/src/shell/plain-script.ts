// A script without `#!`, which the kernel refuses and the shell then runs itself. POSIX section 2.9.1.1.

import { type Sys, absolutePath } from '@netreel/process';

const START_BYTES = 80;

/** The command as it is, unless its first word is the path of such a script. */
export function withInterpreter({ files, cwd }: Sys, argv: readonly string[]): readonly string[] {
  if (argv[0]?.includes('/') !== true) return argv;
  const path = absolutePath(cwd, argv[0]);
  const found = files.stat(path);
  if (found?.kind !== 'file' || (found.mode & 0o111) === 0) return argv;
  const start = String.fromCharCode(...files.bytes(path, 0, START_BYTES) ?? []);
  const isText = start !== '' && !start.startsWith('\x7fELF') && !start.includes('\0');
  return isText && !start.startsWith('#!') ? ['/bin/sh', ...argv] : argv;
}
