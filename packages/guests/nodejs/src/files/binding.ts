// The `fs` binding: what Node's library calls for each function of `node:fs`, over the simulated tree of files.

import { type FileTimes, OpenFile, fromTimespec } from '@netreel/process';
import { MILLISECOND } from '@netreel/sim';
import { type Binding, foreign } from '../internals/foreign.js';
import type { BindingMaker } from '../bindings/maker.js';
import type { NodeProcess } from '../process/node-process.js';
import { checkedCalls } from './arguments.js';
import { Copying } from './copying.js';
import { FileCalls, type Position } from './file-calls.js';
import { FileHandles } from './file-handle.js';
import { FolderCalls } from './folder-calls.js';
import { ModuleFiles } from './modules.js';
import { nameAs, typedPath } from './names.js';
import { Places } from './places.js';
import { Requests } from './requests.js';
import { FileWatch, StatusPoll } from './watching.js';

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

export const fs: BindingMaker = (node) => {
  const native = node.native('fs');
  const { places, files, requests } = filesOf(node);
  const folders = new FolderCalls(places);
  const copying = new Copying(places, folders);
  const modules = new ModuleFiles(places);
  const handles = new FileHandles(node, files, requests);
  const prompt = requests.answering(
    {
      ...openings(node, files, handles),
      ...looks(places, files, folders),
      ...changes(places, files, folders),
      ...copies(copying),
    },
    (name, number) => (name === 'read' || name === 'readBuffers' ? files.awaitedInput(number as number) : undefined),
  );
  const calls = { ...prompt, fsync: slowly(node, 'fsync', prompt), fdatasync: slowly(node, 'fdatasync', prompt) };
  return {
    ...constantsOf(native),
    ...calls,
    ...checkedCalls(node, calls),
    mkstemp: (prefix: unknown, encoding: unknown, request?: unknown) =>
      foreign(prompt['mkstemp'])(prefix, encoding, request === native['kUsePromises'], request),
    internalModuleStat: (path: unknown) => modules.kindOf(path),
    getFormatOfExtensionlessFile: (path: unknown) => modules.formatOf(path),
    legacyMainResolve: (at: string, main?: string, from?: string) => modules.legacyMain(at, main, from),
    FSReqCallback: requests.FSReqCallback,
    FileHandle: handles.FileHandle,
    StatWatcher: class StatWatcher extends StatusPoll {
      constructor(isBig: boolean) {
        super(places, isBig);
      }
    },
    statValues: places.stats.numbers,
    bigintStatValues: places.stats.bigNumbers,
  };
};

/** A sync that takes the time of a slow disk. Only a request lets the event loop go on meanwhile. */
function slowly(node: NodeProcess, syscall: string, prompt: Binding): (number: number, ...rest: unknown[]) => unknown {
  const { files, requests } = filesOf(node);
  const call = prompt[syscall] as (number: number, ...rest: unknown[]) => unknown;
  return (number, ...rest) => {
    const description = node.sys.descriptors.get(number);
    const delayNs = description instanceof OpenFile ? description.syncDelayNs : 0;
    if (delayNs === 0) return call(number, ...rest);
    if (rest[0] !== undefined) {
      return requests.answerAfter(delayNs, rest[0], () =>
        files.callOnFile(syscall, number, (file) => file.sync(true, syscall === 'fdatasync')),
      );
    }
    node.clock.sleep(delayNs / MILLISECOND);
    return call(number, ...rest);
  };
}

/** The `fs_event_wrap` binding. */
export const fsEventWrap: BindingMaker = (node) => ({
  FSEvent: class FSEvent extends FileWatch {
    constructor() {
      super(filesOf(node).places);
    }
  },
});

/** What is neither a call nor a class. */
const constantsOf = (native: Binding): Binding =>
  Object.fromEntries(Object.entries(native).filter(([, value]) => typeof value !== 'function'));

type Calls = Readonly<Record<string, (...given: never[]) => unknown>>;

/** A view of this realm: the buffer is the program's. */
function viewOf(buffer: ArrayBufferView, offset?: number | null, length?: number | null): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset + (offset ?? 0), length ?? buffer.byteLength - (offset ?? 0));
}

function openings(node: NodeProcess, files: FileCalls, handles: FileHandles): Calls {
  const sync = (syscall: string) => (number: number) =>
    files.callOnFile(syscall, number, (file) => file.sync(false, syscall === 'fdatasync'), 'EINVAL');
  return {
    open: (path: unknown, flags: number, mode: number) => files.open(path, flags, mode),
    openFileHandle: (path: unknown, flags: number, mode: number) => handles.open(path, flags, mode),
    mkstemp: (prefix: unknown, encoding: unknown, asHandle: boolean) => {
      const { name, number } = files.openTemporary(prefix);
      return node.realm.array([nameAs(node, name, encoding), asHandle ? new handles.FileHandle(number) : number]);
    },
    close: (number: number) => files.close(number),
    read: (number: number, buffer: Uint8Array, offset: number, length: number, position: Position) =>
      files.read(number, viewOf(buffer, offset, length), position),
    readBuffers: (number: number, buffers: readonly Uint8Array[], position: Position) =>
      files.readEach(
        number,
        Array.from(buffers, (buffer) => viewOf(buffer)),
        position,
      ),
    readFileUtf8: (path: unknown, flags: number) => files.readText(path, flags),
    writeBuffer: (number: number, buffer: Uint8Array, offset: number, length: number, position: Position) =>
      files.write(number, viewOf(buffer, offset, length), position),
    writeBuffers: (number: number, buffers: readonly Uint8Array[], position: Position) =>
      files.write(number, Buffer.concat(Array.from(buffers, (buffer) => viewOf(buffer))), position),
    writeString: (number: number, text: string, position: Position, encoding: string) =>
      files.write(number, Buffer.from(text, Buffer.isEncoding(encoding) ? encoding : 'utf8'), position),
    writeFileUtf8: (path: unknown, text: string, flags: number, mode: number) => {
      files.using(path, flags, mode, (number) => text === '' || files.write(number, Buffer.from(text), null));
    },
    fsync: sync('fsync'),
    fdatasync: sync('fdatasync'),
  };
}

/** ext4 with 1 GiB, of which half is free. */
const FILE_SYSTEM = [0xef53, 4096, 262_144, 131_072, 131_072, 65_536, 32_768, 4096] as const;

function looks(places: Places, files: FileCalls, folders: FolderCalls): Calls {
  const { stats, errors, node } = places;
  const stat =
    (syscall: string) =>
    (given: unknown, isBig: boolean, _request: unknown, throws: unknown): unknown => {
      const path = typedPath(given);
      const status = places.system.status(path, syscall === 'stat');
      if (throws === false && (status === 'ENOENT' || status === 'ENOTDIR')) return undefined;
      return stats.fill(errors.check(status, { syscall, path }), isBig);
    };
  return {
    access: (given: unknown, mode: number) => places.call('access', given, (system, path) => system.access(path, mode)),
    existsSync: (given: unknown) => places.status(given) !== undefined,
    stat: stat('stat'),
    lstat: stat('lstat'),
    fstat: (number: number, isBig: boolean) =>
      stats.fill(
        files.call('fstat', number, (open) => open.status()),
        isBig,
      ),
    statfs: (given: unknown, isBig: boolean) => {
      places.call('statfs', given, (system, path) => system.status(path));
      return isBig ? BigInt64Array.from(FILE_SYSTEM, BigInt) : Float64Array.from(FILE_SYSTEM);
    },
    readdir: (given: unknown, encoding: unknown, withKinds: boolean) => folders.read(given, encoding, withKinds),
    readlink: (given: unknown, encoding: unknown) =>
      nameAs(node, places.call('readlink', given, (system, path) => system.readLink(path)).path, encoding),
    realpath: (given: unknown, encoding: unknown) =>
      nameAs(node, places.call('realpath', given, (system, path) => system.realPath(path)).path, encoding),
  };
}

function changes(places: Places, files: FileCalls, folders: FolderCalls): Calls {
  const own =
    (syscall: string) =>
    (given: unknown, uid: number, gid: number): void => {
      places.call(syscall, given, (system, path) => system.status(path, syscall === 'chown'));
      places.system.setOwner(uid, gid);
    };
  const times = (accessed: number, modified: number): FileTimes => ({
    accessedAt: timeOf(places.node, accessed),
    modifiedAt: timeOf(places.node, modified),
  });
  const date =
    (syscall: string) =>
    (given: unknown, accessed: number, modified: number): void =>
      places.call(syscall, given, (system, path) =>
        system.setTimes(path, times(accessed, modified), syscall === 'utime'),
      );
  return {
    mkdir: (given: unknown, mode: number, isRecursive: boolean) => folders.make(given, mode, isRecursive),
    mkdtemp: (prefix: unknown, encoding: unknown) => folders.makeTemporary(prefix, encoding),
    rmdir: (given: unknown) => places.call('rmdir', given, (system, path) => system.removeFolder(path)),
    unlink: (given: unknown) => places.call('unlink', given, (system, path) => system.unlink(path)),
    rename: (from: unknown, to: unknown) =>
      places.callWithTwo('rename', from, to, (system, path, dest) => system.rename(path, dest)),
    link: (from: unknown, to: unknown) =>
      places.callWithTwo('link', from, to, (system, path, dest) => system.link(path, dest)),
    symlink: (target: unknown, to: unknown) =>
      places.callWithTwo('symlink', target, to, (system, path, dest) => system.symlink(path, dest)),
    ftruncate: (number: number, sizeBytes: number) =>
      files.callOnFile('ftruncate', number, (file) => file.resize(sizeBytes), 'EINVAL'),
    chmod: (given: unknown, mode: number) => places.call('chmod', given, (system, path) => system.setMode(path, mode)),
    fchmod: (number: number, mode: number) => files.callOnFile('fchmod', number, (file) => file.setMode(mode)),
    chown: own('chown'),
    lchown: own('lchown'),
    fchown: (number: number, uid: number, gid: number) =>
      files.call('fchown', number, () => places.system.setOwner(uid, gid)),
    utimes: date('utime'),
    lutimes: date('lutime'),
    futimes: (number: number, accessed: number, modified: number) =>
      files.callOnFile('futime', number, (file) => file.setTimes(times(accessed, modified))),
  };
}

/** Of seconds since 1970, in libuv's whole microseconds. To libuv, infinity means now, and NaN no change. */
function timeOf({ sys }: NodeProcess, seconds: number): number | undefined {
  if (!Number.isFinite(seconds)) return Number.isNaN(seconds) ? undefined : sys.wallTime();
  const whole = Math.floor(seconds);
  return fromTimespec(whole, Math.floor((seconds - whole) * 1e6) * 1000);
}

const copies = (copying: Copying): Calls => ({
  copyFile: (from: unknown, to: unknown, flags: number) => copying.copyFile(from, to, flags),
  cpSyncCheckPaths: (from: unknown, to: unknown, follows: boolean, isRecursive: boolean) =>
    copying.checkPaths(from, to, follows, isRecursive),
  cpSyncOverrideFile: (from: unknown, to: unknown, mode: number, keepsTimes: boolean) =>
    copying.overwrite(from, to, mode, keepsTimes),
  cpSyncCopyDir: (...given: Parameters<Copying['copyFolder']>) => copying.copyFolder(...given),
  rmSync: (path: unknown, _retries: number, isRecursive: boolean) => copying.remove(path, isRecursive),
});
