// Members of the `fs` binding that save round trips to the thread pool. Each is a sequence of the binding's other
// calls.

import { constants } from 'node:fs';
import { posix } from 'node:path';
import { type Foreign, foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import type { BindingMaker } from './maker.js';

/** Positions in the result of `fstat`. */
const MODE = 1;
const SIZE = 8;
/** `uv_dirent_type_t`. */
const DIRECTORY = 2;
const LINK = 3;

type Done = (error: unknown, ...results: unknown[]) => void;

/** The same binding with those members, which early releases of Node.js 26 lack. */
export const withFileJobs =
  (make: BindingMaker): BindingMaker =>
  (node) => {
    const binding = make(node);
    if (!('ReadFileJob' in node.native('fs'))) return binding;
    const fs = foreign(binding);
    return {
      ...binding,
      ReadFileJob: jobClass((done, path, flags) => openForReading(fs, path, flags, done)),
      WriteFileJob: jobClass((done, path, flags, mode, data) =>
        request(fs, 'open', [path, flags, mode], (error, fd) =>
          error === null ? writeAndClose(fs, fd, data as ArrayBufferView, 0, done) : done(error),
        ),
      ),
      CpDirJob: jobClass((done, from, to, ...options) =>
        later(node, done, () => {
          fs['mkdir']!(to, fs['stat']!(from, false, undefined, true)[MODE], false);
          fs['cpSyncCopyDir']!(from, to, ...options);
        }),
      ),
      readdirRecursive: (path: string, encoding: unknown, withTypes: boolean, asked?: Foreign) => {
        const list = (): unknown => listRecursively(node, fs, path, encoding, withTypes);
        if (asked === undefined) return list();
        if (asked !== fs['kUsePromises']) return later(node, (...outcome) => asked['oncomplete']!(...outcome), list);
        return new node.realm.global['Promise']!((resolve: Foreign, reject: Foreign) =>
          later(node, (error, result) => (error === null ? resolve(result) : reject(error)), list),
        );
      },
    };
  };

function jobClass(work: (done: Done, ...given: unknown[]) => void): unknown {
  return class FileJob {
    declare ondone: Done;
    readonly #given: unknown[];

    constructor(...given: unknown[]) {
      this.#given = given;
    }

    run(): void {
      work((...outcome) => this.ondone(...outcome), ...this.#given);
    }
  };
}

/** The library reads and closes the descriptor, as it does for a file that is too large for one read. */
function openForReading(fs: Foreign, path: unknown, flags: unknown, done: Done): void {
  request(fs, 'open', [path, flags, 0o666], (error, fd) => {
    if (error !== null) return done(error);
    const stats = fs['fstat']!(fd, false) as unknown as Float64Array;
    return done(null, undefined, fd, (stats[MODE]! & constants.S_IFMT) === constants.S_IFREG ? stats[SIZE] : 0);
  });
}

function writeAndClose(fs: Foreign, fd: unknown, data: ArrayBufferView, offset: number, done: Done): void {
  const close = (error: unknown): void => request(fs, 'close', [fd], (closeError) => done(error ?? closeError));
  if (offset === data.byteLength) return close(null);
  return request(fs, 'writeBuffer', [fd, data, offset, data.byteLength - offset, null], (error, written) =>
    error === null ? writeAndClose(fs, fd, data, offset + Number(written), done) : close(error),
  );
}

function request(fs: Foreign, call: string, given: readonly unknown[], oncomplete: Done): void {
  fs[call]!(...given, Object.assign(new fs['FSReqCallback']!(), { oncomplete }));
}

/** Does `work` now, and reports its outcome from the event loop. */
function later({ loop }: NodeProcess, done: Done, work: () => unknown): void {
  try {
    const result = work();
    loop.complete(() => done(null, result));
  } catch (error) {
    loop.complete(() => done(error));
  }
}

/** Breadth first, through links too. With types: the names, their types, the number of names in each directory, and
 * the directories. */
function listRecursively(
  { realm }: NodeProcess,
  fs: Foreign,
  root: string,
  encoding: unknown,
  withTypes: boolean,
): unknown {
  const encoded = (name: string): unknown =>
    encoding === 'buffer'
      ? realm.buffer(Buffer.from(name))
      : Buffer.from(name).toString((encoding ?? 'utf8') as BufferEncoding);
  const [names, types, counts, directories] = [[] as string[], [] as number[], [] as number[], ['']];
  for (const directory of directories) {
    const path = directory === '' ? String(root) : posix.join(String(root), directory);
    const [entries, entryTypes] = fs['readdir']!(path, 'utf8', true) as unknown as [string[], number[]];
    counts.push(entries.length);
    entries.forEach((name, index) => {
      const type = entryTypes[index]!;
      const relative = posix.join(directory, name);
      names.push(withTypes ? name : relative);
      types.push(type);
      const leadsToDirectory = type === LINK && Number(fs['internalModuleStat']!(posix.join(path, name))) === 1;
      if (type === DIRECTORY || leadsToDirectory) directories.push(relative);
    });
  }
  const listed = realm.array(names.map(encoded));
  return withTypes ? realm.array([listed, types, counts, realm.array(directories.map(encoded))]) : listed;
}
