// Folders of this machine in a program's tree of files, read-only: what programs of Netreel's own are made of. They
// belong to the build, as the simulator's code does, so they are in no record.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { PlacedFolder } from '@netreel/postgres';
import { type FileStat, type FileTree, textOf } from '@netreel/process';

const READ_ONLY = 'Read-only file system';
const FOLDER: FileStat = { kind: 'folder', mode: 0o755, sizeBytes: 4096, modifiedAt: 0 };

/** Once for all programs. */
const contents = new Map<string, Uint8Array>();

/** Calls that change something where their path, or the second one, leads. */
const CHANGES = ['write', 'append', 'writeBytes', 'resize', 'move', 'setTime', 'makeFolder', 'remove', 'setMode',
  'makeLink'] as const;

export function withFolders(tree: FileTree, folders: readonly PlacedFolder[]): FileTree {
  /** Where it lies on this machine; undefined for all other paths. */
  const onMachine = (path: string): string | undefined => {
    const found = folders.find((each) => path === each.path || path.startsWith(`${each.path}/`));
    return found === undefined ? undefined : join(found.folder, path.slice(found.path.length));
  };
  const isAbove = (path: string): boolean => folders.some((each) => each.path.startsWith(`${path}/`));
  const bytes = (path: string, from?: number, to?: number): Uint8Array | undefined => {
    const file = onMachine(path);
    return file === undefined ? tree.bytes(path, from, to) : contentOf(file)?.subarray(from, to);
  };
  const seen: Partial<FileTree> = {
    bytes,
    read: (path) => {
      const content = onMachine(path) === undefined ? undefined : bytes(path);
      return onMachine(path) === undefined ? tree.read(path) : content && textOf(content);
    },
    list: (path) => {
      const folder = onMachine(path);
      return folder === undefined ? tree.list(path) : isFolder(folder) ? readdirSync(folder).sort() : undefined;
    },
    stat: (path) => {
      const place = onMachine(path);
      if (place === undefined) return tree.stat(path) ?? (isAbove(path) ? FOLDER : undefined);
      return isFolder(place) ? FOLDER : fileStat(contentOf(place));
    },
    readLink: (path) => (onMachine(path) === undefined ? tree.readLink(path) : undefined),
    trouble: (path) => {
      const place = onMachine(path);
      return place === undefined ? tree.trouble(path) : existsSync(place) ? undefined : 'No such file or directory';
    },
    ...Object.fromEntries(CHANGES.map((name) => [name, (path: string, ...rest: unknown[]) =>
      (onMachine(path) === undefined ? (tree[name] as (...given: unknown[]) => unknown)(path, ...rest) : READ_ONLY)])),
  };
  return new Proxy(tree, { get: (target, name) => {
    const own = seen[name as keyof FileTree];
    if (own !== undefined) return own;
    const value = Reflect.get(target, name, target) as unknown;
    return typeof value === 'function' ? (value as () => unknown).bind(target) : value;
  } });
}

const isFolder = (place: string): boolean => existsSync(place) && statSync(place).isDirectory();

const fileStat = (content: Uint8Array | undefined): FileStat | undefined =>
  (content === undefined ? undefined : { kind: 'file', mode: 0o644, sizeBytes: content.length, modifiedAt: 0 });

function contentOf(file: string): Uint8Array | undefined {
  let content = contents.get(file);
  const isThere = content !== undefined || (existsSync(file) && statSync(file).isFile());
  if (content === undefined && isThere) contents.set(file, content = readFileSync(file));
  return content;
}
