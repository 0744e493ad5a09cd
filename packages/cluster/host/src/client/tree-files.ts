// The files of a host as docker's command line on that host sees them: contexts of builds, copies, archives.

import { type ArchiveEntry, bytesOf, textOf } from '@netreel/docker-api';
import type { ClientFiles } from '@netreel/docker-cli';
import { type FileTree, absolutePath } from '@netreel/process';
import { DEFAULT_EPOCH_SECONDS } from '@netreel/sim';
import { isOfSystem } from './system-files.js';
import type { StandardInput } from './standard-input.js';

const IN = '/dev/stdin';
const OUT = '/dev/stdout';
const NOTHING = new Uint8Array(0);

export class TreeFiles implements ClientFiles {
  readonly hasStreams = true;
  readonly isNear = true;

  constructor(
    private readonly tree: FileTree,
    readonly folder: string,
    private readonly input: StandardInput,
    private readonly write: (text: string) => void,
  ) {}

  line(): string {
    return this.input.line();
  }

  kindOf(path: string): 'file' | 'folder' | undefined {
    const full = this.full(path);
    if (full === IN || full === OUT) return 'file';
    const kind = this.tree.stat(full)?.kind;
    return kind === undefined || kind === 'folder' ? kind : 'file';
  }

  pack(path: string): readonly ArchiveEntry[] | undefined {
    const full = this.full(path);
    if (full === IN) return [entry('stdin', 'file', 0o644, bytesOf(this.input.rest()))];
    const found = this.tree.stat(full);
    if (found === undefined) return undefined;
    const base = full === '/' ? '.' : full.slice(full.lastIndexOf('/') + 1);
    if (found.kind === 'file') return [this.file(full, base, found.mode)];
    const inside = this.inside(full, '').sort((a, b) => (a.name < b.name ? -1 : 1));
    return [entry(base, 'folder', 0o755), ...inside.map((each) => ({ ...each, name: `${base}/${each.name}` }))];
  }

  unpack(folder: string, entries: readonly ArchiveEntry[]): string | undefined {
    const root = this.full(folder);
    if (this.kindOf(root) !== 'folder') {
      return `invalid output path: directory ${JSON.stringify(folder)} does not exist`;
    }
    for (const each of entries) {
      const path = absolutePath(root, each.name);
      if (path === OUT) {
        this.write(textOf(each.bytes));
        continue;
      }
      // No archive writes outside of where it is unpacked.
      if (path !== root && !path.startsWith(root === '/' ? root : `${root}/`)) return `invalid path: ${each.name}`;
      const refused = this.put(path, root, each);
      if (refused !== undefined) return `open ${path}: ${refused.toLowerCase()}`;
    }
    return undefined;
  }

  private full(path: string): string {
    return absolutePath(this.folder, path);
  }

  private file(path: string, name: string, mode: number): ArchiveEntry {
    return { ...entry(name, 'file', mode, this.tree.bytes(path)), digest: this.tree.digest?.(path) };
  }

  /** What is in a folder, by names that begin there. */
  private inside(folder: string, prefix: string): ArchiveEntry[] {
    return (this.tree.list(folder) ?? []).flatMap((each): ArchiveEntry[] => {
      const path = folder === '/' ? `/${each}` : `${folder}/${each}`;
      const name = `${prefix}${each}`;
      // The root as a context has what somebody put there, not the system.
      const ofSystem = name === path.slice(1) && isOfSystem(name);
      if (ofSystem === 'whole') return [];
      const target = this.tree.readLink(path);
      if (target !== undefined) return [{ ...entry(name, 'link', 0o777), target }];
      const found = this.tree.stat(path);
      // Sockets stay where they are.
      if (found === undefined || found.kind === 'socket') return [];
      if (found.kind === 'file') return ofSystem ? [] : [this.file(path, name, found.mode)];
      const more = this.inside(path, `${name}/`);
      return ofSystem !== false && more.length === 0 ? [] : [entry(name, 'folder', found.mode), ...more];
    });
  }

  private put(path: string, root: string, { kind, mode, bytes, target }: ArchiveEntry): string | undefined {
    const { tree } = this;
    const names = path.split('/').slice(1);
    for (let depth = 1; depth < names.length; depth++) {
      const outer = `/${names.slice(0, depth).join('/')}`;
      if (tree.stat(outer) === undefined) tree.makeFolder(outer);
    }
    if (kind === 'folder') return tree.stat(path) === undefined ? tree.makeFolder(path) : undefined;
    if (kind === 'link') {
      if (tree.readLink(path) !== undefined || tree.stat(path)?.kind === 'file') tree.remove(path);
      return tree.makeLink(path, target);
    }
    const refused = kind === 'hardlink' ? tree.copy(absolutePath(root, target), path) : tree.write(path, textOf(bytes));
    if (refused !== undefined || tree.stat(path)?.mode === mode) return refused;
    return tree.setMode(path, mode & 0o7777);
  }
}

function entry(name: string, kind: ArchiveEntry['kind'], mode: number, bytes: Uint8Array = NOTHING): ArchiveEntry {
  return { name, kind, mode, seconds: DEFAULT_EPOCH_SECONDS, bytes, target: '' };
}
