// Files of this machine as a tar archive.

import { type Stats, accessSync, constants, lstatSync, readdirSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Headers, type Pack, pack } from 'tar-stream';

export interface Entry {
  readonly name: string;
  /** Makes it an empty folder of this user. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  /** Absent for an empty file or folder. */
  readonly source?: { readonly path: string; readonly stats: Stats };
}

const SKIPPED = '.netreel';

/** A file, or a folder with its contents. Links stay links; sockets and devices are left out. */
export function* entriesOf(path: string, name: string): Generator<Entry> {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats || !(stats.isFile() || stats.isDirectory() || stats.isSymbolicLink())) return;
  if (stats.isFile()) accessSync(path, constants.R_OK);
  yield { name, source: { path, stats } };
  for (const child of stats.isDirectory() ? readdirSync(path) : []) {
    if (child !== SKIPPED) yield* entriesOf(join(path, child), join(name, child));
  }
}

export function archiveOf(entries: Iterable<Entry>): NodeJS.ReadableStream {
  const archive = pack();
  fill(archive, entries).catch((error: Error) => archive.destroy(error));
  return archive;
}

async function fill(archive: Pack, entries: Iterable<Entry>): Promise<void> {
  for (const { name, source, owner } of entries) {
    // A file that a running program writes may not keep its size, so it is read at once.
    const content = source?.stats.isFile() ? await readFile(source.path) : Buffer.alloc(0);
    const header = {
      name: join('.', name),
      ...(owner && { ...owner, type: 'directory' as const }),
      ...(source && headerOf(source.path, source.stats)),
    };
    await new Promise((resolve) => archive.entry(header, content, resolve));
  }
  archive.finalize();
}

function headerOf(path: string, stats: Stats): Partial<Headers> {
  const { uid, gid, mode, mtime } = stats;
  const common = { uid, gid, mtime, mode: mode & 0o7777 };
  if (stats.isSymbolicLink()) return { ...common, type: 'symlink', linkname: readlinkSync(path) };
  return { ...common, type: stats.isFile() ? 'file' : 'directory' };
}
