// Starting a program in the namespaces that a keeper has.

import { type StdioOptions, execFile, spawn } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Entered } from './entered.js';

/** Where a program comes into namespaces. */
export interface Entrance {
  /** The first process there. */
  readonly keeper: number;
  /** They hang on a user namespace. */
  readonly rootless: boolean;
}

export interface Entry extends Entrance {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
  /** As whom, where root may choose. */
  readonly as?: { readonly uid: number; readonly gid: number };
  /** It gets a terminal of this size. */
  readonly window?: { readonly rows: number; readonly columns: number } | null;
  /** `terminal`: all three streams are those of this process. */
  readonly input: 'inherit' | 'pipe' | 'terminal';
}

/** Output comes by named pipes: they can be opened as /dev/stdout, which those of Node.js cannot. */
export async function enter(words: readonly string[], entry: Entry): Promise<Entered> {
  if (entry.input === 'terminal') return started(words, entry, 'inherit', []);
  const folder = mkdtempSync(join(tmpdir(), 'netreel-output-'));
  try {
    const paths = ['stdout', 'stderr'].map((name) => join(folder, name));
    // Whom the program runs as may open them, too.
    await promisify(execFile)('mkfifo', ['-m', '666', ...paths]);
    const readers = paths.map((path) => openSync(path, constants.O_RDONLY | constants.O_NONBLOCK));
    const writers = paths.map((path) => openSync(path, 'w'));
    const outputs = readers.map((fd) => new Socket({ fd, readable: true, writable: false }));
    const entered = started(words, entry, [entry.input, ...writers], outputs);
    for (const fd of writers) closeSync(fd);
    return entered;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function started(words: readonly string[], { keeper, rootless, cwd, env, as, window }: Entry, stdio: StdioOptions,
  outputs: readonly Socket[]): Entered {
  return new Entered(spawn('nsenter', ['--target', String(keeper), '--net', '--mount', '--uts', '--pid',
    ...(rootless ? ['--user', '--preserve-credentials'] : []),
    ...(as === undefined ? [] : ['--setgid', String(as.gid), '--setuid', String(as.uid)]), `--wd=${cwd}`, '--',
    ...(window ? onTerminal(words, window) : words)], { stdio, ...(env === undefined ? {} : { env }) }), outputs);
}

/** script(1) makes a terminal and passes on what comes and goes. */
function onTerminal(words: readonly string[], { rows, columns }: NonNullable<Entry['window']>): readonly string[] {
  const line = words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  return ['script', '--quiet', '--flush', '--return', '--command', `stty rows ${rows} cols ${columns}; exec ${line}`,
    '/dev/null'];
}
