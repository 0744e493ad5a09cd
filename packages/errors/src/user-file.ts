// Files that a user names, or that lie in the home folder: written and read, or one sentence that says why not.

import { accessSync, closeSync, constants, lstatSync, mkdtempSync, openSync, realpathSync, rmSync,
  rmdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EXIT, UserError } from './user-error.js';

/** What the system says of a path, in words. Others are told in its own. */
const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is used up',
  EFBIG: 'the file would be too large',
  EISDIR: 'it is a folder',
  ENAMETOOLONG: 'the name is too long',
  ELOOP: 'its symbolic links form a loop',
  EEXIST: 'it already exists',
  EMFILE: 'too many files are open',
  ENFILE: 'too many files are open',
  EIO: 'the disk reports an I/O error',
  EBUSY: 'it is in use',
  ETXTBSY: 'it is in use',
  ENXIO: 'no process has its other end open',
  EINVAL: 'the system does not allow it',
};

const READS = new Set(['read', 'scandir', 'opendir', 'stat', 'lstat', 'readlink', 'readdir']);

/** What the user can do something about: a path or a disk. Undefined for an error that is none of the system's. */
export function pathError(error: unknown, action?: 'read' | 'written'): UserError | undefined {
  const { code, syscall, path, dest, message } = error as NodeJS.ErrnoException & { readonly dest?: string };
  if (code === undefined || syscall === undefined) return undefined;
  const file = dest ?? path;
  const done = action ?? (READS.has(syscall) ? 'read' : syscall === 'open' ? 'opened' : 'written');
  const reason = reasonOf(code, file, done) ?? (file === undefined ? undefined : message.replace(/^\w+: |, .*$/g, ''));
  if (reason === undefined) return undefined;
  return new UserError(EXIT.wrong, `${file === undefined ? 'a file' : file} cannot be ${done}: ${reason}`);
}

function reasonOf(code: string, file: string | undefined, done: string): string | undefined {
  if (file === undefined || (code !== 'ENOENT' && code !== 'ENOTDIR')) return REASONS[code];
  if (isThere(file, lstatSync)) return 'it is a dangling symbolic link';
  // The first folder on the way that is missing, or is none.
  let folder = dirname(file);
  let missing: string | undefined;
  while (!isThere(folder, statSync) && dirname(folder) !== folder) {
    missing = folder;
    folder = dirname(folder);
  }
  if (!statSync(folder).isDirectory()) return `${folder} is not a folder`;
  if (missing !== undefined) return `there is no folder ${missing}`;
  return done === 'written' ? 'no file can be created there' : 'no such file';
}

function isThere(path: string, look: (path: string) => unknown): boolean {
  try {
    look(path);
    return true;
  } catch {
    return false;
  }
}

/**
 * Refuses a folder that was found on the way up and is another user's: what lies there could have been put there for
 * any user, as in the folder for temporary files.
 */
export function mustBeOwn(home: string, environment: NodeJS.ProcessEnv, user = process.getuid?.()): void {
  const owner = lstatSync(home, { throwIfNoEntry: false })?.uid;
  const isSudo = user === 0 && environment['SUDO_UID'] === String(owner);
  if (user === undefined || owner === undefined || owner === user || isSudo) return;
  throw new UserError(EXIT.wrong, `${home} belongs to another user (${owner}); set NETREEL_HOME to the ` +
    'folder for runs, which may be this one');
}

/** Refuses a home folder that is there and cannot be written. */
export function mustTakeRuns(home: string): void {
  try {
    accessSync(home, constants.W_OK | constants.X_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') throw new UserError(EXIT.wrong, `${home} cannot store runs: ${REASONS[code!] ?? code!}`);
  }
}

/** Refuses a home folder that neither is there nor can be made. */
export function mustBeHome(home: string): void {
  let missing: string | undefined;
  let folder = home;
  while (!isThere(folder, lstatSync)) {
    missing = folder;
    folder = dirname(folder);
  }
  try {
    if (missing === undefined) {
      if (!statSync(folder).isDirectory()) throw new UserError(EXIT.wrong, `${home} is not a folder for runs`);
    } else {
      // Throws for a name that is too long.
      lstatSync(missing, { throwIfNoEntry: false });
      // Not with the folder itself: another process may be making that one, or using it.
      rmdirSync(mkdtempSync(join(folder, '.netreel-')));
    }
  } catch (error) {
    const reason = pathError(error, 'written')?.message.replace(/^.* cannot be written: /s, '');
    throw reason === undefined ? error : new UserError(EXIT.wrong, `${home} cannot store runs: ${reason}`);
  }
}

/** Refuses a path to which nothing could be written, before the work whose result is to go there. */
export function mustBeWritable(path: string): void {
  try {
    const there = statSync(path, { throwIfNoEntry: false });
    if (there === undefined) {
      closeSync(openSync(path, 'a'));
      // Not a link that leads to it.
      rmSync(realpathSync(path));
    } else if (there.isDirectory()) {
      throw new UserError(EXIT.wrong, `${path} cannot be written: it is a folder`);
    } else {
      // A pipe is not opened: who reads from it would take its closing for the end.
      accessSync(path, constants.W_OK);
    }
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}

/** Refuses what cannot be read as a file; what is not there is `missing`. */
export function mustBeReadable(path: string): void {
  try {
    if (statSync(path).isDirectory()) throw new UserError(EXIT.wrong, `${path} cannot be read: it is a folder`);
    accessSync(path, constants.R_OK);
  } catch (error) {
    const fault = pathError(error, 'read');
    if (fault === undefined) throw error;
    const isMissing = ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code!);
    throw isMissing ? new UserError(EXIT.missing, `${path}: no such file`) : fault;
  }
}

/** Whole or not at all: a new file that could not be finished is taken away again. */
export function writeUserFile(path: string, text: string): void {
  const isNew = !isThere(path, lstatSync);
  try {
    writeFileSync(path, text);
  } catch (error) {
    if (isNew && isThere(path, lstatSync)) rmSync(path);
    throw pathError(Object.assign(error as Error, { path }), 'written') ?? error;
  }
}
