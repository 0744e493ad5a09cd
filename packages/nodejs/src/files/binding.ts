// The `fs` binding: what Node's library calls for each function of `node:fs`, over the simulated tree of files.

import type { Binding } from '../internals/foreign.js';
import type { BindingMaker } from '../bindings/maker.js';
import { refusedClass } from '../bindings/refused.js';
import type { NodeProcess } from '../process/node-process.js';
import { Copying } from './copying.js';
import { FileCalls } from './file-calls.js';
import { FileHandles } from './file-handle.js';
import { FolderCalls } from './folder-calls.js';
import { ModuleFiles } from './modules.js';
import { Places } from './places.js';
import { Requests } from './requests.js';

interface Files {
  readonly places: Places;
  readonly files: FileCalls;
  readonly requests: Requests;
}

const known = new WeakMap<NodeProcess, Files>();

/** What all bindings about files of one program share. */
export function filesOf(node: NodeProcess): Files {
  let files = known.get(node);
  if (files === undefined) {
    const places = new Places(node);
    files = { places, files: new FileCalls(places), requests: new Requests(node, node.native('fs')['kUsePromises']) };
    known.set(node, files);
  }
  return files;
}

type Position = number | bigint | null | undefined;

export const fs: BindingMaker = (node) => {
  const native = node.native('fs');
  const { places, files, requests } = filesOf(node);
  const folders = new FolderCalls(places);
  const copying = new Copying(places, folders);
  const modules = new ModuleFiles(places);
  const handles = new FileHandles(node, files, requests);
  const calls = requests.answering({ ...openings(files, handles), ...looks(places, files, folders),
    ...changes(places, files, folders), ...copies(copying) });
  return {
    ...constantsOf(native), ...calls,
    read: requests.waiting(calls['read'], (number) => files.awaitedInput(number)),
    internalModuleStat: (...given: unknown[]) => modules.kindOf(given),
    internalModuleReadJSON: (path: unknown) => modules.readJson(path),
    getFormatOfExtensionlessFile: (path: unknown) => modules.formatOf(path),
    legacyMainResolve: (at: string, main?: string, from?: string) => modules.legacyMain(at, main, from),
    FSReqCallback: requests.FSReqCallback, FileHandle: handles.FileHandle,
    StatWatcher: refusedClass(node, 'watching files'),
    statValues: places.stats.numbers, bigintStatValues: places.stats.bigNumbers,
  };
};

/** What is neither a call nor a class. */
const constantsOf = (native: Binding): Binding =>
  Object.fromEntries(Object.entries(native).filter(([, value]) => typeof value !== 'function'));

type Calls = Readonly<Record<string, (...given: never[]) => unknown>>;

function openings(files: FileCalls, handles: FileHandles): Calls {
  const bytesOf = (buffer: Uint8Array, offset = 0, length = buffer.byteLength - offset): Uint8Array =>
    new Uint8Array(buffer.buffer, buffer.byteOffset + offset, length);
  return {
    open: (path: unknown, flags: number, mode: number) => files.open(path, flags, mode),
    openFileHandle: (path: unknown, flags: number, mode: number) => handles.open(path, flags, mode),
    close: (number: number) => files.close(number),
    read: (number: number, buffer: Uint8Array, offset: number, length: number, position: Position) =>
      files.read(number, buffer, offset, length, position),
    readBuffers: (number: number, buffers: readonly Uint8Array[], position: Position) =>
      each(buffers, position, (buffer, at) => files.read(number, buffer, 0, buffer.byteLength, at)),
    readFileUtf8: (path: unknown, flags: number) => files.readText(path, flags),
    writeBuffer: (number: number, buffer: Uint8Array, offset: number, length: number, position: Position) =>
      files.write(number, bytesOf(buffer, offset, length), position),
    writeBuffers: (number: number, buffers: readonly Uint8Array[], position: Position) =>
      each(buffers, position, (buffer, at) => files.write(number, bytesOf(buffer), at)),
    writeString: (number: number, text: string, position: Position, encoding?: BufferEncoding) =>
      files.write(number, Buffer.from(text, encoding), position),
    writeFileUtf8: (path: unknown, text: string, flags: number, mode: number) => {
      const number = typeof path === 'number' ? path : files.open(path, flags, mode);
      try {
        if (text !== '') files.write(number, Buffer.from(text), null);
      } finally {
        if (typeof path !== 'number') files.close(number);
      }
    },
    // Nothing of a simulated disk is ever on its way.
    fsync: (number: number) => { files.opened(number, 'fsync'); },
    fdatasync: (number: number) => { files.opened(number, 'fdatasync'); },
  };
}

/** One buffer after the other, until one is not filled, or not taken whole. */
function each(buffers: readonly Uint8Array[], position: Position,
  work: (buffer: Uint8Array, at: Position) => number): number {
  let all = 0;
  for (const buffer of buffers) {
    const done = work(buffer, typeof position === 'number' && position >= 0 ? position + all : null);
    all += done;
    if (done < buffer.byteLength) break;
  }
  return all;
}

function looks(places: Places, files: FileCalls, folders: FolderCalls): Calls {
  const stat = (path: unknown, isBig: boolean, throws: unknown, syscall: 'stat' | 'lstat'): unknown => {
    const place = places.at(path);
    const found = syscall === 'stat' ? places.seen(place.path) : places.seenItself(place.path);
    if (found !== undefined) return places.stats.fill(found, place.path, isBig);
    return throws === false ? undefined : places.lost(place.path, { syscall, path: place.typed });
  };
  return {
    access: (path: unknown, mode: number) => access(places, path, mode),
    existsSync: (path: unknown) => places.seen(places.at(path).path) !== undefined,
    stat: (path: unknown, isBig: boolean, _request: unknown, throws: unknown) => stat(path, isBig, throws, 'stat'),
    lstat: (path: unknown, isBig: boolean, _request: unknown, throws: unknown) => stat(path, isBig, throws, 'lstat'),
    fstat: (number: number, isBig: boolean) => files.stat(number, isBig),
    statfs: (path: unknown, isBig: boolean) => fileSystem(places, path, isBig),
    readdir: (path: unknown, encoding: unknown, withKinds: boolean) => folders.read(path, encoding, withKinds),
    readlink: (path: unknown, encoding: unknown) => folders.readLink(path, encoding),
    realpath: (path: unknown, encoding: unknown) => folders.realPath(path, encoding),
  };
}

const EXECUTES = 1;
const WRITES = 2;

function access(places: Places, given: unknown, mode: number): void {
  const { path, typed } = places.at(given);
  const asked = { syscall: 'access', path: typed };
  const found = places.mustBe(path, asked);
  if ((mode & WRITES) !== 0 && !places.mayWrite(path)) places.errors.fail('EACCES', asked);
  if ((mode & EXECUTES) !== 0 && (found.mode & 0o111) === 0) places.errors.fail('EACCES', asked);
  if (mode > WRITES) places.errors.check(places.tree.trouble(path), asked);
}

/** ext4 with 1 GiB, of which half is free. */
const FILE_SYSTEM = [0xef53, 4096, 262_144, 131_072, 131_072, 65_536, 32_768, 4096] as const;

function fileSystem(places: Places, given: unknown, isBig: boolean): unknown {
  const { path, typed } = places.at(given);
  places.mustBe(path, { syscall: 'statfs', path: typed });
  return isBig ? BigInt64Array.from(FILE_SYSTEM, BigInt) : Float64Array.from(FILE_SYSTEM);
}

function changes(places: Places, files: FileCalls, folders: FolderCalls): Calls {
  /** Everything belongs to root, whoever is said to own it. */
  const own = (path: unknown, syscall: string): void => {
    const place = places.at(path);
    places.mustBe(place.path, { syscall, path: place.typed });
  };
  const date = (syscall: string) => (path: unknown, _read: number, modified: number): void => {
    const place = places.at(path);
    folders.setTime(place.path, modified, syscall, place.typed);
  };
  return {
    mkdir: (path: unknown, mode: number, isRecursive: boolean) => folders.make(path, mode, isRecursive),
    mkdtemp: (prefix: unknown, encoding: unknown) => folders.makeTemporary(prefix, encoding),
    rmdir: (path: unknown) => folders.removeFolder(path),
    unlink: (path: unknown) => folders.unlink(path),
    rename: (from: unknown, to: unknown) => folders.rename(from, to),
    symlink: (target: unknown, path: unknown) => folders.symlink(target, path),
    ftruncate: (number: number, sizeBytes: number) => files.resize(number, sizeBytes),
    chmod: (path: unknown, mode: number) => {
      const place = places.at(path);
      folders.setMode(place.path, mode, 'chmod', place.typed);
    },
    fchmod: (number: number, mode: number) => folders.setMode(files.opened(number, 'fchmod').path, mode, 'fchmod'),
    chown: (path: unknown) => own(path, 'chown'), lchown: (path: unknown) => own(path, 'lchown'),
    fchown: (number: number) => { files.opened(number, 'fchown'); },
    utimes: date('utime'), lutimes: date('lutime'),
    futimes: (number: number, _read: number, modified: number) =>
      folders.setTime(files.opened(number, 'futime').path, modified, 'futime'),
  };
}

const copies = (copying: Copying): Calls => ({
  copyFile: (from: unknown, to: unknown, flags: number) => copying.copyFile(from, to, flags),
  link: (from: unknown, to: unknown) => copying.link(from, to),
  cpSyncCheckPaths: (from: unknown, to: unknown, follows: boolean, isRecursive: boolean) =>
    copying.checkPaths(from, to, follows, isRecursive),
  cpSyncOverrideFile: (from: unknown, to: unknown, mode: number, keepsTimes: boolean) =>
    copying.overwrite(from, to, mode, keepsTimes),
  cpSyncCopyDir: (...given: Parameters<Copying['copyFolder']>) => copying.copyFolder(...given),
  rmSync: (path: unknown, _retries: number, isRecursive: boolean) => copying.remove(path, isRecursive),
});
