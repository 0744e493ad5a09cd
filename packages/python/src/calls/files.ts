// Calls about files and folders by their paths.

import { SECOND, epochSeconds } from '@netreel/sim';
import { followedPath } from '@netreel/process';
import { Device } from '../files/device.js';
import { OpenFile } from '../files/open-file.js';
import type { PythonProcess } from '../process/python-process.js';
import type { Call } from './call.js';
import { ERRORS, refused } from './errors.js';
import { type Seen, putStat } from './stat.js';

/** Flags of open(2). */
const CREATE = 0o100;
const EXCLUSIVE = 0o200;
const TRUNCATE = 0o1000;
const FOLDER_ONLY = 0o200_000;
const NO_FOLLOW = 0o400_000;
const ACCESS = 3;

/** Of calls that end with `at`. */
const HERE = -100;
const LINK_ITSELF = 0x100;
const REMOVE_FOLDER = 0x200;
const OTHERS_WRITE = 0o002;

const NOW = 0x3fff_ffff;
const AS_IT_IS = 0x3fff_fffe;

const STREAMS: ReadonlyMap<string, number> = new Map([['stdin', 0], ['stdout', 1], ['stderr', 2]]
  .flatMap(([name, number]) => [[`/dev/${name}`, number], [`/proc/self/fd/${number}`, number],
    [`/dev/fd/${number}`, number]] as [string, number][]));

/** Where a path leads, from an open folder if one is named. */
function place(process: PythonProcess, folder: number, at: number): string {
  const path = process.space.text(at);
  const open = folder === HERE || path.startsWith('/') ? undefined : process.descriptors.get(folder);
  return process.absolute(open instanceof OpenFile ? `${open.path}/${path}` : path);
}

function seen({ files }: PythonProcess, path: string): Seen | undefined {
  const found = files.stat(path);
  if (found === undefined || found.kind !== 'file' || !path.startsWith('/dev/')) return found;
  return files.endless?.(path) !== undefined || path === '/dev/null' ? { ...found, kind: 'device' } : found;
}

function seenItself(process: PythonProcess, path: string): Seen | undefined {
  const target = process.files.readLink(path);
  return target === undefined ? seen(process, path)
    : { kind: 'link', mode: 0o777, sizeBytes: Buffer.byteLength(target), modifiedAt: 0 };
}

const lost = ({ files }: PythonProcess, path: string): number => refused(files.trouble(path)) || -ERRORS.ENOENT;

/** What is open to all, or lies below it, is one's own. */
function mayWrite({ sys, files }: PythonProcess, path: string): boolean {
  if (sys.credentials.uid === 0) return true;
  for (let at = path; ; at = at.slice(0, Math.max(at.lastIndexOf('/'), 1))) {
    if (((files.stat(at)?.mode ?? 0) & OTHERS_WRITE) !== 0) return true;
    if (at.length <= 1) return false;
  }
}

function tellOf(process: PythonProcess, path: string, target: number, itself = false): number {
  const found = itself ? seenItself(process, path) : seen(process, path);
  return found === undefined ? lost(process, path)
    : putStat(process, target, found, itself ? path : followedPath(process.files, path));
}

const open: Call = (process, [folder = 0, name = 0, flags = 0, rest = 0]) => {
  const { files, descriptors } = process;
  const path = place(process, folder, name);
  const stream = descriptors.get(STREAMS.get(path) ?? -1);
  if (stream !== undefined) return descriptors.add(stream);
  const found = seen(process, path);
  if (found === undefined) {
    if ((flags & CREATE) === 0 || files.trouble(path) !== 'No such file or directory') return lost(process, path);
    const refusal = refused(files.write(path, ''));
    if (refusal !== 0) return refusal;
    const wanted = (rest === 0 ? 0o666 : process.space.int(rest)) & ~process.umask & 0o7777;
    if (files.stat(path)!.mode !== wanted) files.setMode(path, wanted);
  } else {
    const writes = (flags & ACCESS) !== 0;
    if ((flags & CREATE) !== 0 && (flags & EXCLUSIVE) !== 0) return -ERRORS.EEXIST;
    if ((flags & NO_FOLLOW) !== 0 && files.readLink(path) !== undefined) return -ERRORS.ELOOP;
    if (found.kind === 'folder' && writes) return -ERRORS.EISDIR;
    if (found.kind !== 'folder' && (flags & FOLDER_ONLY) !== 0) return -ERRORS.ENOTDIR;
    if (found.kind === 'socket') return -ERRORS.ENXIO;
    if (writes && !mayWrite(process, path)) return -ERRORS.EACCES;
    const refusal = found.kind === 'file' && !writes ? refused(files.trouble(path))
      : (flags & TRUNCATE) !== 0 && found.kind === 'file' && found.sizeBytes > 0 ? refused(files.resize(path, 0)) : 0;
    if (refusal !== 0) return refusal;
    if (found.kind === 'device') return descriptors.add(new Device(files, path));
  }
  return descriptors.add(new OpenFile(files, followedPath(files, path), found?.kind === 'folder' ? 'folder' : 'file',
    flags));
};

function openFiles({ descriptors }: PythonProcess): readonly OpenFile[] {
  return descriptors.all().filter((each) => each instanceof OpenFile);
}

function remove(process: PythonProcess, path: string, isFolder: boolean): number {
  const found = seenItself(process, path);
  if (found === undefined) return lost(process, path);
  if (isFolder !== (found.kind === 'folder')) return isFolder ? -ERRORS.ENOTDIR : -ERRORS.EISDIR;
  for (const file of openFiles(process)) if (file.path === path && !file.isRemoved) file.lose();
  return refused(process.files.remove(path));
}

function setMode({ files }: PythonProcess, path: string, mode: number): number {
  return refused(files.setMode(path, mode & 0o7777));
}

export const pathOf = (process: PythonProcess, number: number): string | undefined => {
  const open = process.descriptors.get(number);
  return open instanceof OpenFile ? open.path : undefined;
};

const ofOpen = (act: (process: PythonProcess, path: string, given: Int32Array) => number): Call =>
  (process, given) => {
    const path = pathOf(process, given[0]!);
    return path === undefined ? -ERRORS.EBADF : act(process, path, given);
  };

export const FILE_CALLS = {
  __syscall_openat: open,
  __syscall_stat64: (process, [name = 0, target = 0]) => tellOf(process, place(process, HERE, name), target),
  __syscall_lstat64: (process, [name = 0, target = 0]) => tellOf(process, place(process, HERE, name), target, true),
  __syscall_newfstatat: (process, [folder = 0, name = 0, target = 0, flags = 0]) =>
    tellOf(process, place(process, folder, name), target, (flags & LINK_ITSELF) !== 0),
  __syscall_faccessat: (process, [folder = 0, name = 0, mode = 0]) => {
    const path = place(process, folder, name);
    const found = seen(process, path);
    if (found === undefined) return lost(process, path);
    if ((mode & 2) !== 0 && !mayWrite(process, path)) return -ERRORS.EACCES;
    return (mode & 1) !== 0 && (found.mode & 0o111) === 0 ? -ERRORS.EACCES : 0;
  },
  __syscall_mkdirat: (process, [folder = 0, name = 0, mode = 0]) => {
    const path = place(process, folder, name);
    return refused(process.files.makeFolder(path)) || setMode(process, path, mode & ~process.umask);
  },
  __syscall_mknodat: () => -ERRORS.EPERM,
  __syscall_unlinkat: (process, [folder = 0, name = 0, flags = 0]) =>
    remove(process, place(process, folder, name), (flags & REMOVE_FOLDER) !== 0),
  __syscall_rmdir: (process, [name = 0]) => remove(process, place(process, HERE, name), true),
  __syscall_renameat: (process, [fromFolder = 0, from = 0, toFolder = 0, to = 0]) => {
    const old = place(process, fromFolder, from);
    const target = place(process, toFolder, to);
    for (const file of openFiles(process)) if (file.path === target && old !== target) file.lose();
    const refusal = refused(process.files.move(old, target));
    if (refusal !== 0) return refusal;
    for (const file of openFiles(process)) {
      if (!file.isRemoved && (file.path === old || file.path.startsWith(`${old}/`)))
        file.path = target + file.path.slice(old.length);
    }
    return 0;
  },
  __syscall_symlinkat: (process, [target = 0, folder = 0, name = 0]) =>
    refused(process.files.makeLink(place(process, folder, name), process.space.text(target))),
  __syscall_readlinkat: (process, [folder = 0, name = 0, target = 0, size = 0]) => {
    const path = place(process, folder, name);
    const found = process.files.readLink(path);
    if (found === undefined) return seen(process, path) === undefined ? lost(process, path) : -ERRORS.EINVAL;
    const bytes = Buffer.from(found).subarray(0, size);
    process.space.put(target, bytes);
    return bytes.length;
  },
  __syscall_chmod: (process, [name = 0, mode = 0]) => setMode(process, place(process, HERE, name), mode),
  __syscall_fchmodat2: (process, [folder = 0, name = 0, mode = 0]) =>
    setMode(process, place(process, folder, name), mode),
  __syscall_fchmod: ofOpen((process, path, [, mode = 0]) => setMode(process, path, mode)),
  __syscall_fchownat: () => 0,
  __syscall_fchown32: () => 0,
  __syscall_truncate64: (process, [name = 0, low = 0, high = 0]) =>
    refused(process.files.resize(place(process, HERE, name), long(low, high))),
  __syscall_utimensat: (process, [folder = 0, name = 0, times = 0]) => {
    const path = name === 0 ? pathOf(process, folder) ?? '' : place(process, folder, name);
    if (seen(process, path) === undefined) return lost(process, path);
    const { space, sys } = process;
    const nanoseconds = times === 0 ? NOW : space.int(times + 24);
    if (nanoseconds === AS_IT_IS) return 0;
    const at = nanoseconds === NOW ? sys.now()
      : (space.long(times + 16) - epochSeconds()) * SECOND + nanoseconds;
    return refused(process.files.setTime(path, Math.min(Math.max(0, at), Number.MAX_SAFE_INTEGER)));
  },
  __syscall_chdir: (process, [name = 0]) => enter(process, place(process, HERE, name)),
  __syscall_fchdir: ofOpen((process, path) => enter(process, path)),
  __syscall_getcwd: ({ space, sys }, [target = 0, size = 0]) =>
    (Buffer.byteLength(sys.cwd) >= size ? -68 : space.putText(target, sys.cwd, size) + 1),
  __syscall_umask_js: (process, [mask = 0]) => {
    const before = process.umask;
    process.umask = mask & 0o777;
    return before;
  },
  __syscall_statfs64: ({ space }, [, size = 0, target = 0]) => tellOfSpace(space, target, size),
  __syscall_fstatfs64: ({ space }, [, size = 0, target = 0]) => tellOfSpace(space, target, size),
} satisfies Record<string, Call>;

/** A long number that came as two. */
export const long = (low: number, high: number): number => high * 0x1_0000_0000 + (low >>> 0);

function enter(process: PythonProcess, path: string): number {
  const found = seen(process, path);
  if (found?.kind !== 'folder') return found === undefined ? lost(process, path) : -ERRORS.ENOTDIR;
  process.sys.cwd = path;
  return 0;
}

/** A disk of 64 GiB, half of it free. */
function tellOfSpace(space: PythonProcess['space'], at: number, size: number): number {
  space.zero(at, size);
  space.putInt(at + 4, 4096);
  space.putInt(at + 60, 4096);
  space.putLong(at + 8, 16_777_216);
  space.putLong(at + 16, 8_388_608);
  space.putLong(at + 24, 8_388_608);
  space.putLong(at + 32, 4_194_304);
  space.putLong(at + 40, 4_000_000);
  space.putInt(at + 56, 255);
  return 0;
}
