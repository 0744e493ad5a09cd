// Files of this machine, for the built-in docker command: contexts of builds, copies, archives, files of variables.

import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readSync,
  readdirSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { writeWhole } from '@netreel/errors';
import type { ArchiveEntry } from '@netreel/docker-api';
import type { ClientFiles } from '@netreel/docker-cli';
import { isBelow } from '@netreel/text';

const NOTHING = new Uint8Array(0);
/** Standard streams by the names that a system gives them, and their numbers. */
const STREAMS: ReadonlyMap<string, number> = new Map([['/dev/stdin', 0], ['/dev/stdout', 1]]);

const PIECE_BYTES = 65_536;
const LINE_FEED = 10;
const PAUSE_MS = 5;

/**
 * All of a stream. A pipe whose other end is another Node does not block, whatever this end would like: EAGAIN means to
 * come again.
 */
function readStream(stream: number): Uint8Array {
  const pieces: Uint8Array[] = [];
  for (;;) {
    const piece = new Uint8Array(PIECE_BYTES);
    const length = unlessBusy(() => readSync(stream, piece));
    if (length === 0) return Buffer.concat(pieces);
    if (length !== undefined) pieces.push(piece.subarray(0, length));
  }
}

function writeStream(stream: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length;) done += unlessBusy(() => writeSync(stream, bytes, done)) ?? 0;
}

/** What the call answers; undefined, after a little while, when the other end is not ready. */
function unlessBusy(call: () => number): number | undefined {
  try {
    return call();
  } catch (problem) {
    if ((problem as NodeJS.ErrnoException).code !== 'EAGAIN') throw problem;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    return undefined;
  }
}

export class DiskFiles implements ClientFiles {
  readonly hasStreams = true;
  readonly folder = process.cwd();

  kindOf(path: string): 'file' | 'folder' | undefined {
    if (STREAMS.has(path)) return 'file';
    const found = statSync(path, { throwIfNoEntry: false });
    return found === undefined ? undefined : found.isDirectory() ? 'folder' : 'file';
  }

  line(): string {
    const typed: number[] = [];
    const next = new Uint8Array(1);
    for (;;) {
      const length = unlessBusy(() => readSync(0, next));
      if (length === 0 || (length === 1 && next[0] === LINE_FEED)) return Buffer.from(typed).toString();
      if (length === 1) typed.push(next[0]!);
    }
  }

  pack(path: string): readonly ArchiveEntry[] | undefined {
    const stream = STREAMS.get(path);
    if (stream !== undefined) {
      return [{ name: basename(path), kind: 'file', mode: 0o644, seconds: 0, bytes: readStream(stream), target: '' }];
    }
    if (this.kindOf(path) === undefined) return undefined;
    // What was typed is followed, what lies in it is taken as it is.
    return entriesOf(path, basename(resolve(path)) || '.', true);
  }

  unpack(folder: string, entries: readonly ArchiveEntry[]): string | undefined {
    if (this.kindOf(folder) !== 'folder') {
      return `invalid output path: directory ${JSON.stringify(folder)} does not exist`;
    }
    const root = resolve(folder);
    for (const entry of entries) {
      const path = join(root, entry.name);
      const stream = STREAMS.get(path);
      // No archive writes outside of where it is unpacked.
      if (!isBelow(path, root)) return `invalid path: ${entry.name}`;
      if (stream === undefined) put(path, root, entry);
      else writeStream(stream, entry.bytes);
    }
    return undefined;
  }
}

function entriesOf(path: string, name: string, follows: boolean): ArchiveEntry[] {
  const state = follows ? statSync(path) : lstatSync(path);
  const own = { name, mode: state.mode & 0o7777, seconds: Math.floor(state.mtimeMs / 1000), bytes: NOTHING,
    target: '' };
  if (state.isSymbolicLink()) return [{ ...own, kind: 'link', target: readlinkSync(path) }];
  if (state.isFile()) return [{ ...own, kind: 'file', bytes: readFileSync(path) }];
  // Sockets and devices stay where they are.
  if (!state.isDirectory()) return [];
  const inside = readdirSync(path).sort().flatMap((each) => entriesOf(join(path, each), `${name}/${each}`, false));
  return [{ ...own, kind: 'folder' }, ...inside];
}

function put(path: string, root: string, { kind, mode, bytes, target }: ArchiveEntry): void {
  if (kind === 'folder') {
    mkdirSync(path, { recursive: true });
    chmodSync(path, mode);
    return;
  }
  mkdirSync(dirname(path), { recursive: true });
  // A plain file of the user stays until its successor is whole.
  const old = kind === 'file' ? lstatSync(path, { throwIfNoEntry: false }) : undefined;
  if (!old?.isFile() || old.nlink > 1 || (old.mode & 0o200) === 0 || old.uid !== process.getuid?.()) {
    rmSync(path, { force: true });
  }
  if (kind === 'link') symlinkSync(target, path);
  else if (kind === 'hardlink') linkSync(join(root, target), path);
  else writeWhole(path, bytes, { mode });
}
