// Folders: what is in them, and making them.

import { posix } from 'node:path';
import type { Errno, FileKind } from '@netreel/process';
import { nameAs, temporaryName, typedPath } from './names.js';
import type { Places } from './places.js';

/** UV_DIRENT_FILE and so on. */
const ENTRY_KINDS: Readonly<Record<FileKind, number>> = { file: 1, folder: 2, link: 3, pipe: 4, socket: 5, device: 6 };

export class FolderCalls {
  constructor(private readonly places: Places) {}

  /** `folder`: an absolute path. */
  kindOf(folder: string, name: string): number {
    return ENTRY_KINDS[this.places.status(folder === '/' ? `/${name}` : `${folder}/${name}`, false)?.kind ?? 'file'];
  }

  read(given: unknown, encoding: unknown, withKinds: boolean): unknown {
    const { places } = this;
    const { realm } = places.node;
    const names = places.call('scandir', given, (system, path) => system.list(path));
    const shown = realm.array(names.map((name) => nameAs(places.node, name, encoding)));
    if (!withKinds) return shown;
    const folder = places.absolute(given);
    return realm.array([shown, realm.array(names.map((name) => this.kindOf(folder, name)))]);
  }

  /** With `isRecursive`, returns the first folder that it made. */
  make(given: unknown, mode: number, isRecursive: boolean): string | undefined {
    const made: string[] = [];
    this.places.call('mkdir', given, (system, path) =>
      isRecursive ? this.makeWithParents(path, mode, made) : system.makeFolder(path, mode),
    );
    return made[0] === undefined ? undefined : this.places.absolute(made[0]);
  }

  /** `mkdtemp`. */
  makeTemporary(given: unknown, encoding: unknown): unknown {
    const { node, system, errors } = this.places;
    const prefix = typedPath(given);
    const name = temporaryName(node, prefix);
    errors.check(system.makeFolder(name, 0o700), { syscall: 'mkdtemp', path: `${prefix}XXXXXX` });
    return nameAs(node, name, encoding);
  }

  private makeWithParents(path: string, mode: number, made: string[]): Errno | undefined {
    const { system } = this.places;
    let error = system.makeFolder(path, mode);
    const parent = posix.dirname(path);
    if (error === 'ENOENT' && parent !== path && path !== '' && parent !== '.') {
      error = this.makeWithParents(parent, mode, made) ?? system.makeFolder(path, mode);
    }
    if (error === undefined) made.push(path);
    if (error !== 'EEXIST') return error;
    const status = system.status(path);
    return typeof status === 'string' ? status : status.kind === 'folder' ? undefined : error;
  }
}
