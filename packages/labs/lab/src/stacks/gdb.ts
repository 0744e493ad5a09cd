// Has gdb unwind and name the frames of a core file.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';

export interface GdbFrame {
  readonly address: number;
  readonly function?: string;
  /** `FILE:LINE`. */
  readonly source?: string;
}

const TIMEOUT_MS = 120_000;
const USUAL_DEBUG_FILES = '/usr/lib/debug';

/** With these settings gdb runs nothing of the image's, and asks no server for symbols. */
export function writeGdbSettings(path: string, sysroot: string): void {
  const own = (process.env['NETREEL_DEBUG_FILES'] ?? '')
    .split(delimiter)
    .flatMap((each) => (each ? resolve(each) : []));
  const settings = [
    'auto-load off',
    'libthread-db-search-path /dev/null',
    `sysroot ${sysroot}`,
    `debug-file-directory ${[...own, join(sysroot, USUAL_DEBUG_FILES), USUAL_DEBUG_FILES].join(delimiter)}`,
    // Before gdb 12 this is an error, which ends the file.
    'debuginfod enabled off',
  ];
  writeFileSync(path, settings.map((setting) => `set ${setting}\n`).join(''), { mode: 0o600 });
}

/** The frames of the first `threads` threads, without their arguments. A text says why there are none. */
export function framesByGdb(words: readonly string[], threads: number, framesMax: number): GdbFrame[][] | string {
  const numbers = Array.from({ length: threads }, (_, index) => index + 1);
  const { error, stdout } = spawnSync('gdb', ['-nx', '--quiet', '--interpreter=mi', ...words], {
    input: numbers.map((number) => `${number}-stack-list-frames --thread ${number} 0 ${framesMax - 1}\n`).join(''),
    env: { ...process.env, DEBUGINFOD_URLS: '' },
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    killSignal: 'SIGKILL',
    maxBuffer: 1 << 26,
  });
  if (error !== undefined)
    return 'code' in error && error.code === 'ENOENT'
      ? 'install gdb for the whole stack'
      : `gdb failed: ${error.message}`;
  const answers = numbers.map((number) => stdout.split('\n').find((line) => line.startsWith(`${number}^done`)));
  if (answers.includes(undefined)) return 'gdb could not read the core file';
  // The first answer also has the frame that gdb printed when it opened the core.
  return answers.map((answer) =>
    answer!.slice(answer!.lastIndexOf('stack=[frame={level="')).split('frame={level="').slice(1).map(frameOf),
  );
}

function frameOf(text: string): GdbFrame {
  const field = (name: string): string | undefined => new RegExp(`",${name}="((?:[^"\\\\]|\\\\.)*)"`).exec(text)?.[1];
  const [name = '??', file, line] = [field('func'), field('file'), field('line')];
  return {
    address: Number(field('addr')),
    ...(name !== '??' && { function: name }),
    ...(file !== undefined && { source: `${basename(file)}:${line!}` }),
  };
}
