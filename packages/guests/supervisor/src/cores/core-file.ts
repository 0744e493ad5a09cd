// Writes a guest process as a sparse core file. core(5), elf(5).

import { closeSync, ftruncateSync, openSync, readSync, statSync, writeSync } from 'node:fs';
import { ints, longs } from '../abi/structs.js';
import { ABI } from '../arch/abi.js';
import { ELF_BYTES } from '../exec/elf.js';
import type { AddressSpace, MappedArea } from '../memory/address-space.js';
import type { GuestProcess } from '../process/guest-process.js';
import type { GuestThread } from '../process/guest-thread.js';
import { elfHeader } from '../real/elf-writing.js';
import { PAGE_BYTES, VDSO, pageUp } from '../real/layout.js';
import { type Stretch, existingPages } from '../real/pages.js';

const NOTE = { status: 1, floatRegisters: 2, process: 3, auxiliaryVector: 6, files: 0x4649_4c45 } as const;
const SEGMENT = { load: 1, note: 4, headerBytes: 56 } as const;
/** Offsets in `struct elf_prstatus` and `struct elf_prpsinfo`. */
const STATUS = { signal: 12, tid: 32, registers: 112 } as const;
const PROCESS = { pid: 24, name: 40, command: 56, end: 136 } as const;
const ZEROS = Buffer.alloc(16 * PAGE_BYTES);

/** The bytes of an area that the core has. `file` has them at their addresses plus `shift`. */
interface Content {
  readonly sizeBytes: number;
  readonly parts: readonly Stretch[];
  readonly file: string;
  readonly shift: number;
}

export function writeCore(path: string, process: GuestProcess, threads: readonly GuestThread[]): void {
  const areas = process.space.areas().filter(({ permissions }) => !permissions.startsWith('---'));
  const notes = Buffer.concat([...threads.flatMap(notesOfThread), ...notesOfProcess(process, areas)]);
  const notesAt = ELF_BYTES.header + SEGMENT.headerBytes * (1 + areas.length);
  const head = [
    elfHeader('core', 0, 1 + areas.length),
    ints(SEGMENT.note, 0),
    longs(notesAt, 0, 0, notes.length, 0, 4),
  ];
  const core = openSync(path, 'wx', 0o600);
  try {
    let offset = pageUp(notesAt + notes.length);
    for (const area of areas) {
      const { start, end, permissions } = area;
      const content = contentOf(process.space, area);
      const flags = parseInt(permissions.slice(0, 3).replace(/\w/g, '1').replaceAll('-', '0'), 2);
      head.push(ints(SEGMENT.load, flags), longs(offset, start, 0, content.sizeBytes, end - start, PAGE_BYTES));
      copy(content, core, offset - start);
      offset += content.sizeBytes;
    }
    writeSync(core, Buffer.concat([...head, notes]));
    ftruncateSync(core, offset);
  } finally {
    closeSync(core);
  }
}

/** Reading an untouched page through the process would create it, which its measured memory would show. */
function contentOf({ tracee: { pid } }: AddressSpace, area: MappedArea): Content {
  const { start, end, offset, source, permissions } = area;
  const ofProcess = { file: `/proc/${pid}/mem`, shift: 0 };
  if (source.backing === undefined)
    return { ...ofProcess, sizeBytes: end - start, parts: start === VDSO ? [area] : existingPages(pid, [area], 'own') };
  // A database may map many gigabytes of a small file.
  const sizeBytes = Math.max(0, Math.min(end - start, pageUp(statSync(source.backing.realPath).size) - offset));
  const parts = [{ start, end: start + sizeBytes }];
  if (source.shared !== undefined) return { file: source.backing.realPath, shift: offset - start, sizeBytes, parts };
  // A debugger reads code and unchanged data from the sysroot.
  const isChanged = permissions !== 'r-xp' && existingPages(pid, parts, 'own').length > 0;
  return isChanged ? { ...ofProcess, sizeBytes, parts } : { ...ofProcess, sizeBytes: 0, parts: [] };
}

function copy({ parts, file, shift }: Content, core: number, shiftInCore: number): void {
  const [from, chunk] = [openSync(file, 'r'), Buffer.alloc(ZEROS.length)];
  try {
    for (const { start, end } of parts) {
      for (let address = start; address < end; address += chunk.length) {
        const count = readSync(from, chunk, 0, Math.min(chunk.length, end - address), address + shift);
        if (chunk.compare(ZEROS, 0, count, 0, count) !== 0) writeSync(core, chunk, 0, count, address + shiftInCore);
      }
    }
  } finally {
    closeSync(from);
  }
}

function notesOfThread({ tid, registers, process }: GuestThread): Buffer[] {
  // On arm64 this also completes the other registers.
  const floats = process.space.tracee.vectorsOf(registers).subarray(0, ABI.floatRegistersBytes);
  const status = Buffer.alloc(STATUS.registers);
  status.writeInt16LE((process.status ?? 0) & 0x7f, STATUS.signal);
  status.writeInt32LE(tid, STATUS.tid);
  return [note(NOTE.status, status, registers.bytes, longs(1)), note(NOTE.floatRegisters, floats)];
}

function notesOfProcess({ pid, sys, threads, auxiliaryVector }: GuestProcess, areas: readonly MappedArea[]): Buffer[] {
  const summary = Buffer.alloc(PROCESS.end);
  summary.writeInt32LE(pid, PROCESS.pid);
  summary.write(threads[0]!.name, PROCESS.name, PROCESS.command - PROCESS.name - 1);
  summary.write(sys.argv.join(' '), PROCESS.command, PROCESS.end - PROCESS.command - 1);
  const mapped = areas.filter(({ source }) => source.backing !== undefined && source.shared === undefined);
  const places = mapped.map(({ start, end, offset }) => longs(start, end, offset / PAGE_BYTES));
  const names = Buffer.from(mapped.map(({ source }) => `${source.backing!.name}\0`).join(''));
  return [
    note(NOTE.process, summary),
    note(NOTE.auxiliaryVector, auxiliaryVector),
    note(NOTE.files, longs(mapped.length, PAGE_BYTES), Buffer.concat(places), names),
  ];
}

function note(type: number, ...parts: readonly Uint8Array[]): Buffer {
  const padded = (bytes: Buffer): Buffer => Buffer.concat([bytes], Math.ceil(bytes.length / 4) * 4);
  const [name, body] = [Buffer.from('CORE\0'), Buffer.concat(parts)];
  return Buffer.concat([ints(name.length, body.length, type), padded(name), padded(body)]);
}
