// Recognises a program that Go 1.13 or later has built.

import type { OpenFile } from '@netreel/process';
import { longAt } from '../abi/structs.js';
import { ELF_BYTES, bytesAt } from './elf.js';

/** Offsets in `Elf64_Ehdr` and `Elf64_Shdr`. */
const HEADER = { sectionsOffset: 40, namesIndex: 62 } as const;
const SECTION = { offset: 24, size: 32, bytes: 64 } as const;
const NAMES_BYTES_MAX = 4096;

/** The section with the build's description survives strip(1). */
export function isGoProgram(file: OpenFile): boolean {
  const header = bytesAt(file, 0, ELF_BYTES.header);
  const namesAt = longAt(header, HEADER.sectionsOffset) + SECTION.bytes * header.readUInt16LE(HEADER.namesIndex);
  const names = bytesAt(file, namesAt, SECTION.bytes);
  if (names.length < SECTION.bytes) return false;
  const sizeBytes = Math.min(names.readUInt32LE(SECTION.size), NAMES_BYTES_MAX);
  return bytesAt(file, longAt(names, SECTION.offset), sizeBytes).includes('.go.buildinfo\0');
}
