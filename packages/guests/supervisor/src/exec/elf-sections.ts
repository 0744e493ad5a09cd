// Reads the section headers of an ELF file, which execve(2) ignores. elf(5).

import { longAt } from '../abi/structs.js';
import { ELF_BYTES, isProgram } from './elf.js';

export interface Section {
  /** Of its name, in the table of names. */
  readonly nameOffset: number;
  /** Where it lies in a program that is not moved. */
  readonly address: number;
  readonly offset: number;
  readonly sizeBytes: number;
  readonly isCode: boolean;
  /** Whether it holds the names of all sections. */
  readonly isNameTable: boolean;
}

/** Offsets in `Elf64_Ehdr` and `Elf64_Shdr`. */
const HEADER = { tableOffset: 40, count: 60, namesIndex: 62 } as const;
const SECTION = { name: 0, type: 4, flags: 8, address: 16, offset: 24, size: 32, bytes: 64 } as const;
const SHT_PROGBITS = 1;
const SHF_EXECINSTR = 4;

/** Empty unless the file is a program. `read` returns fewer bytes at the end of the file. */
export function readSections(read: (at: number, sizeBytes: number) => Buffer): Section[] {
  const header = read(0, ELF_BYTES.header);
  if (!isProgram(header)) return [];
  const table = read(longAt(header, HEADER.tableOffset), SECTION.bytes * header.readUInt16LE(HEADER.count));
  return Array.from({ length: Math.floor(table.length / SECTION.bytes) }, (_, index) => {
    const entry = table.subarray(index * SECTION.bytes);
    return {
      nameOffset: entry.readUInt32LE(SECTION.name),
      address: longAt(entry, SECTION.address),
      offset: longAt(entry, SECTION.offset),
      sizeBytes: longAt(entry, SECTION.size),
      isCode: entry.readUInt32LE(SECTION.type) === SHT_PROGBITS && (entry[SECTION.flags]! & SHF_EXECINSTR) !== 0,
      isNameTable: index === header.readUInt16LE(HEADER.namesIndex),
    };
  });
}
