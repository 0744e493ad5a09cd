// The parts from which the stub, the vDSO and core files are put together. elf(5).

import { ints, longs } from '../abi/structs.js';
import { ABI } from '../arch/abi.js';
import { PAGE_BYTES } from './layout.js';

const FILE_TYPES = { program: 2, library: 3, core: 4 } as const;
const HEADER_BYTES = 64;
const PROGRAM_HEADER_BYTES = 56;
const SECTION_HEADER_BYTES = 64;

/** `Elf64_Ehdr`, which program headers follow at once. */
export function elfHeader(kind: keyof typeof FILE_TYPES, entry: number, programHeaders: number): Buffer {
  return Buffer.concat([
    Buffer.from('\x7fELF\x02\x01\x01'.padEnd(16, '\0'), 'latin1'),
    shorts(FILE_TYPES[kind], ABI.elfMachine),
    ints(1),
    longs(entry, HEADER_BYTES, 0),
    ints(0),
    shorts(HEADER_BYTES, PROGRAM_HEADER_BYTES, programHeaders, SECTION_HEADER_BYTES, 0, 0),
  ]);
}

/** `Elf64_Phdr` of code, or of a read-only dynamic section. */
export function programHeader(kind: 'load' | 'dynamic', offset: number, address: number, sizeBytes: number): Buffer {
  return Buffer.concat([
    kind === 'load' ? ints(1, 5) : ints(2, 4),
    longs(offset, address, address, sizeBytes, sizeBytes, kind === 'load' ? PAGE_BYTES : 8),
  ]);
}

/** 16-bit numbers, one after the other. */
export function shorts(...values: readonly number[]): Buffer {
  return Buffer.from(Uint16Array.from(values).buffer);
}
