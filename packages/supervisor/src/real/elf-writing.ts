// The parts from which the stub and the vDSO are put together. elf(5).

import { ints, longs } from '../abi/structs.js';
import { PAGE_BYTES } from './layout.js';

const EM_X86_64 = 62;
const HEADER_BYTES = 64;
const PROGRAM_HEADER_BYTES = 56;
const SECTION_HEADER_BYTES = 64;

/** `Elf64_Ehdr`, which program headers follow at once. */
export function elfHeader(kind: 'program' | 'library', entry: number, programHeaders: number): Buffer {
  return Buffer.concat([Buffer.from('\x7fELF\x02\x01\x01'.padEnd(16, '\0'), 'latin1'),
    shorts(kind === 'program' ? 2 : 3, EM_X86_64), ints(1), longs(entry, HEADER_BYTES, 0), ints(0),
    shorts(HEADER_BYTES, PROGRAM_HEADER_BYTES, programHeaders, SECTION_HEADER_BYTES, 0, 0)]);
}

/** `Elf64_Phdr` of code, or of a read-only dynamic section. */
export function programHeader(kind: 'load' | 'dynamic', offset: number, address: number, sizeBytes: number): Buffer {
  return Buffer.concat([kind === 'load' ? ints(1, 5) : ints(2, 4),
    longs(offset, address, address, sizeBytes, sizeBytes, kind === 'load' ? PAGE_BYTES : 8)]);
}

/** 16-bit numbers, one after the other. */
export function shorts(...values: readonly number[]): Buffer {
  return Buffer.from(Uint16Array.from(values).buffer);
}

/** Instructions from their bytes, of which texts are hexadecimal. */
export function machineCode(...parts: readonly (string | Buffer)[]): Buffer {
  return Buffer.concat(parts.map((part) =>
    (typeof part === 'string' ? Buffer.from(part.replaceAll(' ', ''), 'hex') : part)));
}

/** Opcodes of short jumps. */
export const JUMP = { IF_NOT_BELOW: 0x73, IF_EQUAL: 0x74, IF_ABOVE: 0x77, ALWAYS: 0xeb } as const;

/** A short jump, and the instructions that it skips. */
export function jumpOver(opcode: number, ...parts: readonly (string | Buffer)[]): Buffer {
  const code = machineCode(Buffer.of(opcode, 0), ...parts);
  code.writeInt8(code.length - 2, 1);
  return code;
}
