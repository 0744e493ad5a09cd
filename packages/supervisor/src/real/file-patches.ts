// Some instructions read the real machine and cannot be made to fault. In mapped files they are changed to invalid
// ones, which the supervisor then emulates.

import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { longAt } from '../abi/structs.js';
import { ARCH } from '../arch/current.js';
import { ELF_BYTES, isProgram } from '../exec/elf.js';

export interface CodePatch {
  readonly at: number;
  readonly bytes: Uint8Array;
}

const SECTION = { bytes: 64, PROGBITS: 1, EXECUTABLE: 4, bytesMax: 1 << 30 } as const;

/** Files of images never change, so their patches are kept. */
const patchesByPath = new Map<string, readonly CodePatch[]>();

/** Changes the instructions in a range of a real process that maps a file from `offset` on. */
export function patchMappedFile(pid: number, path: string, { start, end, offset }:
  { readonly start: number; readonly end: number; readonly offset: number }): void {
  const patches = patchesByPath.get(path) ?? withFile(path, 'r', patchesOf);
  if (!path.startsWith('/proc/')) patchesByPath.set(path, patches);
  const mapped = patches.filter(({ at }) => at >= offset && at < offset + end - start);
  if (mapped.length === 0) return;
  withFile(`/proc/${pid}/mem`, 'r+', (memory) => {
    for (const { at, bytes } of mapped) writeSync(memory, bytes, 0, bytes.length, start + at - offset);
  });
}

/** Only sections of code are searched, since a segment may also hold data. */
function patchesOf(file: number): CodePatch[] {
  const read = (at: number, sizeBytes: number): Buffer => {
    if (!Number.isSafeInteger(at) || at < 0 || sizeBytes < 0 || sizeBytes > SECTION.bytesMax) return Buffer.alloc(0);
    const bytes = Buffer.allocUnsafe(sizeBytes);
    return bytes.subarray(0, readSync(file, bytes, 0, sizeBytes, at));
  };
  const header = read(0, ELF_BYTES.header);
  if (!isProgram(header)) return [];
  const table = read(longAt(header, 40), SECTION.bytes * header.readUInt16LE(60));
  const patches: CodePatch[] = [];
  for (let at = 0; at + SECTION.bytes <= table.length; at += SECTION.bytes) {
    if (table.readUInt32LE(at + 4) !== SECTION.PROGBITS || (table[at + 8]! & SECTION.EXECUTABLE) === 0) continue;
    const offset = longAt(table, at + 24);
    const code = read(offset, longAt(table, at + 32));
    for (const patch of ARCH.patchesIn(code)) patches.push({ ...patch, at: offset + patch.at });
  }
  return patches;
}

function withFile<T>(path: string, flags: string, action: (file: number) => T): T {
  const file = openSync(path, flags);
  try {
    return action(file);
  } finally {
    closeSync(file);
  }
}
