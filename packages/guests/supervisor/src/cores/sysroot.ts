// Copies the files that a process maps into a folder, which a debugger takes for the root. It has no symbolic links.

import { chmodSync, constants, copyFileSync, existsSync, linkSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Backing } from '../contract.js';
import type { GuestProcess } from '../process/guest-process.js';
import { MappedProgram, readPart, sectionsOf } from './mapped-program.js';

/** The header and the name `GNU` of a note. */
const BUILD_ID_AT = 16;
const DEBUG_BYTES_MAX = 1 << 30;

export function writeSysroot(folder: string, process: GuestProcess): void {
  const put = (name: string, write: (path: string) => void): void => {
    const parts = name.split('/');
    // A name such as /opt/bin/../lib/libz.so needs each of its folders. None leads above the root.
    const paths = parts.map((_, index) => join(folder, join('/', ...parts.slice(0, index + 1))));
    for (const each of paths.slice(0, -1)) mkdirSync(each, { recursive: true, mode: 0o700 });
    if (existsSync(paths.at(-1)!)) return;
    write(paths.at(-1)!);
    chmodSync(paths.at(-1)!, 0o600);
  };
  const backings = process.space.ranges.all.flatMap(({ source }) => (source.shared ? [] : (source.backing ?? [])));
  for (const backing of new Map(backings.map((each) => [each.name, each])).values()) {
    put(backing.name, (path) => copyFileSync(backing.realPath, path, constants.COPYFILE_FICLONE));
    for (const name of debugFilesOf(backing)) {
      const bytes = process.sys.files.bytes(name, 0, DEBUG_BYTES_MAX);
      if (bytes !== undefined) put(name, (path) => writeFileSync(path, bytes));
    }
  }
  for (const [name, backing] of new MappedProgram(process).libraries())
    if (backings.includes(backing)) put(name, (path) => linkSync(join(folder, join('/', backing.name)), path));
}

/** Where packages of debug symbols put those of this file: Alpine's by its path, and Debian's by its build id. */
function debugFilesOf(backing: Backing): string[] {
  const note = sectionsOf(backing).get('.note.gnu.build-id');
  const id = note && readPart(backing, note.offset, Math.min(note.sizeBytes, 80)).toString('hex', BUILD_ID_AT);
  const names = [backing.name, ...(id ? [`/.build-id/${id.slice(0, 2)}/${id.slice(2)}`] : [])];
  return names.map((name) => `/usr/lib/debug${name}.debug`);
}
