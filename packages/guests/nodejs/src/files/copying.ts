// Copies of files and folders, also the parts of `fs.cpSync` and `fs.rmSync` that Node.js has in C++.

import { constants } from 'node:fs';
import type { Errno } from '@netreel/process';
import type { FolderCalls } from './folder-calls.js';
import { typedPath } from './names.js';
import type { Places } from './places.js';

const { COPYFILE_EXCL, COPYFILE_FICLONE_FORCE } = constants;

export class Copying {
  constructor(
    private readonly places: Places,
    private readonly folders: FolderCalls,
  ) {}

  copyFile(from: unknown, to: unknown, flags: number): void {
    this.places.callWithTwo('copyfile', from, to, (_system, path, dest) => this.copy(path, dest, flags));
  }

  /** uv_fs_copyfile: the copy gets the mode of the original. */
  private copy(from: string, to: string, flags: number): Errno | undefined {
    const { system } = this.places;
    const source = system.status(from);
    if (typeof source === 'string') return source;
    if ((flags & COPYFILE_EXCL) !== 0 && this.places.status(to, false) !== undefined) return 'EEXIST';
    if (source.kind === 'folder') return 'EISDIR';
    if ((flags & COPYFILE_FICLONE_FORCE) !== 0) return 'ENOTSUP';
    const target = this.places.status(to);
    if (target?.inode === source.inode && target.device === source.device) return undefined;
    return (
      system.copy(from, to, source.mode)
      ?? (target?.kind === 'file' && target.mode !== source.mode ? system.setMode(to, source.mode) : undefined)
    );
  }

  /** All that is wrong with a copy is found before it begins. */
  checkPaths(from: unknown, to: unknown, follows: boolean, isRecursive: boolean): void {
    const { places } = this;
    const [source, target] = [typedPath(from), typedPath(to)];
    const found = places.call('cp', source, (system) => system.status(source, follows));
    const there = places.status(target, follows);
    const isFolder = found.kind === 'folder';
    if (there !== undefined) {
      if (there.inode === found.inode && there.device === found.device) {
        this.refuse('ERR_FS_CP_EINVAL', `src and dest cannot be the same ${target}`);
      }
      if (isFolder && there.kind !== 'folder') {
        this.refuse('ERR_FS_CP_DIR_TO_NON_DIR', `Cannot overwrite non-directory ${target} with directory ${source}`);
      }
      if (!isFolder && there.kind === 'folder') {
        this.refuse('ERR_FS_CP_NON_DIR_TO_DIR', `Cannot overwrite directory ${target} with non-directory ${source}`);
      }
    }
    if (isFolder && !isRecursive) {
      this.refuse('ERR_FS_EISDIR', `Recursive option not enabled, cannot copy a directory: ${source}/`);
    }
    const path = places.absolute(target);
    if (isFolder && `${path}/`.startsWith(`${places.absolute(source)}/`)) {
      this.refuse('ERR_FS_CP_EINVAL', `Cannot copy ${source}/ to a subdirectory of self ${target}`);
    }
    if (found.kind === 'socket') this.refuse('ERR_FS_CP_SOCKET', `Cannot copy a socket file: ${target}`);
    const outer = path.slice(0, path.lastIndexOf('/'));
    if (outer !== '') this.folders.make(outer, 0o777, true);
  }

  private refuse(code: string, message: string): never {
    throw this.places.node.realm.error(code, message);
  }

  /** Over a file that is there. */
  overwrite(from: unknown, to: unknown, mode: number, keepsTimes: boolean): void {
    this.places.call('unlink', to, (system, path) => system.unlink(path));
    this.copyFile(from, to, mode);
    if (keepsTimes) this.keepTimes(from, to);
  }

  private keepTimes(from: unknown, to: unknown): void {
    this.places.call('utime', to, (system, path) => system.setTimes(path, this.places.status(from)!));
  }

  copyFolder(
    from: unknown,
    to: unknown,
    isForced: boolean,
    follows: boolean,
    refusesOld: boolean,
    keepsLinks: boolean,
    keepsTimes: boolean,
  ): void {
    const { places } = this;
    const { tree, errors } = places;
    const [source, target] = [places.absolute(from), places.absolute(to)];
    if (tree.stat(target) === undefined) this.folders.make(target, 0o777, true);
    for (const name of places.call('cp', from, (system, path) => system.list(path))) {
      const inner = `${source}/${name}`;
      const place = `${target}/${name}`;
      const found = places.status(inner, follows);
      if (found?.kind === 'folder') {
        this.copyFolder(inner, place, isForced, follows, refusesOld, keepsLinks, keepsTimes);
      } else if (found?.kind === 'link') {
        const link = tree.readLink(inner)!;
        if (tree.readLink(place) !== undefined) tree.remove(place);
        const wanted = keepsLinks || link.startsWith('/') ? link : places.absolute(`${source}/${link}`);
        errors.check(places.system.symlink(wanted, place), { syscall: 'cp', dest: place });
      } else if (tree.stat(place) === undefined || isForced) {
        errors.check(this.copy(inner, place, 0), { syscall: 'cp', path: inner, dest: place });
        if (keepsTimes) this.keepTimes(inner, place);
      } else if (refusesOld) {
        this.refuse(
          'ERR_FS_CP_EEXIST',
          `[ERR_FS_CP_EEXIST]: Target already exists: cp returned EEXIST (${place} already exists) ${place}`,
        );
      }
    }
  }

  /** `fs.rmSync`. */
  remove(given: unknown, isRecursive: boolean): void {
    const { places } = this;
    const path = typedPath(given);
    const found = places.status(path, false);
    if (found === undefined) return;
    if (found.kind !== 'folder') return places.call('unlink', path, (system) => system.unlink(path));
    if (!isRecursive) this.refuse('ERR_FS_EISDIR', `Path is a directory: ${path}`);
    for (const name of places.call('rm', path, (system) => system.list(path))) this.remove(`${path}/${name}`, true);
    places.call('rmdir', path, (system) => system.removeFolder(path));
  }
}
