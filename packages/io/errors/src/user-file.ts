// Checks files that a user names or that lie in the home folder. A failure becomes one sentence with its
// cause.

import { accessSync, constants, lstatSync, mkdtempSync, rmdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EXIT, UserError } from './user-error.js';

/** Our wording for error codes. Other codes keep the system's message. */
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

const NO_SPACE = ['ENOSPC', 'EDQUOT'];

const READS = new Set(['read', 'scandir', 'opendir', 'stat', 'lstat', 'readlink', 'readdir']);

/** Turns a system error about a path or a disk into a `UserError`. Returns undefined for any other error. */
export function pathError(error: unknown, action?: 'read' | 'written'): UserError | undefined {
  const { code, syscall, path, dest, message } = error as NodeJS.ErrnoException & { readonly dest?: string };
  if (code === undefined || syscall === undefined) return undefined;
  const file = dest ?? path;
  const done =
    action ?? (READS.has(syscall) ? 'read' : syscall === 'open' && !NO_SPACE.includes(code) ? 'opened' : 'written');
  const reason = reasonOf(code, file, done) ?? (file === undefined ? undefined : message.replace(/^\w+: |, .*$/g, ''));
  if (reason === undefined) return undefined;
  return new UserError(EXIT.wrong, `${file === undefined ? 'a file' : file} cannot be ${done}: ${reason}`);
}

/** Also knows the sentences of this file, since only its text remains of an error from another thread or process. */
export function isDiskFull(error: unknown): boolean {
  const { code, message = '' } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  return NO_SPACE.some((each) => code === each || message.endsWith(`: ${REASONS[each]!}`));
}

function reasonOf(code: string, file: string | undefined, done: string): string | undefined {
  if (file === undefined || (code !== 'ENOENT' && code !== 'ENOTDIR')) return REASONS[code];
  if (code === 'ENOTDIR' && isThere(file, statSync)) return 'it is not a folder';
  if (isThere(file, lstatSync)) return 'it is a dangling symbolic link';
  // Finds the first ancestor that is missing or is not a folder.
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
 * Refuses a home folder that was found in a parent folder and belongs to another user. Anyone could have planted it
 * there, for example in /tmp.
 */
export function mustBeOwn(home: string, environment: NodeJS.ProcessEnv, user = process.getuid?.()): void {
  const owner = lstatSync(home, { throwIfNoEntry: false })?.uid;
  const isSudo = user === 0 && environment['SUDO_UID'] === String(owner);
  if (user === undefined || owner === undefined || owner === user || isSudo) return;
  throw new UserError(
    EXIT.wrong,
    `${home} belongs to another user (${owner}); set NETREEL_HOME to the ` + 'folder for runs, which may be this one',
  );
}

/** Refuses an existing home folder that cannot be written. */
export function mustTakeRuns(home: string): void {
  try {
    accessSync(home, constants.W_OK | constants.X_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') throw new UserError(EXIT.wrong, `${home} cannot store runs: ${REASONS[code!] ?? code!}`);
  }
}

/** Refuses a home folder that does not exist and cannot be created. */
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
      // The test uses a temporary name, because another process may be creating or using the home folder.
      rmdirSync(mkdtempSync(join(folder, '.netreel-')));
    }
  } catch (error) {
    const reason = pathError(error, 'written')?.message.replace(/^.* cannot be written: /s, '');
    throw reason === undefined ? error : new UserError(EXIT.wrong, `${home} cannot store runs: ${reason}`);
  }
}

/** Refuses a path that cannot be read as a file. A missing file has the exit status `missing`. */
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
