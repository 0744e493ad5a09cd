// A vDSO that reads virtual time from the page behind it, so that looking at a clock needs no stop. vdso(7).

import { ints, longs } from '../abi/structs.js';
import { CHECK_READINGS, TAKE_READING } from './clock-page.js';
import { JUMP, elfHeader, jumpOver, machineCode, programHeader, shorts } from './elf-writing.js';
import { PAGE_BYTES } from './layout.js';

const AT = { dynamic: 0x100, hash: 0x1c0, symbols: 0x200, versions: 0x280, definitions: 0x2a0, names: 0x300,
  code: 0x400 } as const;
const FUNCTION_BYTES = 0x80;
const SYMBOL_BYTES = 24;

/** Returns the clock edi in rax and rdx, or sets the carry flag. */
const READ = machineCode(
  '488d15f90b0000 83ff07', //                        lea rdx, [page]; cmp edi, 7
  jumpOver(JUMP.IF_ABOVE,
    '4189f9 41c1e104 4e8d4c0a40 49833900', //        lea r9, [rdx + 64 + 16 * edi]; cmp qword [r9], 0
    jumpOver(JUMP.IF_EQUAL, CHECK_READINGS,
      jumpOver(JUMP.IF_NOT_BELOW, TAKE_READING,
        '49034108 31d2 b900ca9a3b 48f7f1', //        add rax, [r9 + 8]; divide by 10^9
        '490301 f8 c3'))), //                        add rax, [r9]; clc; ret
  'f9 c3', //                                        stc; ret
);

/** They follow READ at distances of FUNCTION_BYTES, on which their calls rely. */
const FUNCTIONS = {
  __vdso_clock_gettime: machineCode(
    'e87bffffff 720a', //              call read; jc slow
    '488906 48895608 31c0 c3', //      store both at rsi; return 0
    'b8e4000000 0f05 c3'), //    slow: the real call
  __vdso_gettimeofday: machineCode(
    '4885f6 7529 4885ff 7424', //      go to slow with a time zone, or without a result
    '4989fa 31ff e8ecfeffff', //       mov r10, rdi; xor edi, edi; call read
    '4c89d7 7215 488907', //           mov rdi, r10; jc slow; mov [rdi], rax
    '89d0 31d2 b9e8030000 f7f1', //    divide the nanoseconds by 1000
    '48894708 31c0 c3', //             mov [rdi + 8], rax; return 0
    'b860000000 0f05 c3'), //    slow: the real call
  __vdso_time: machineCode(
    '4989fa 31ff e876feffff', //       mov r10, rdi; xor edi, edi; call read
    '4c89d7 7209', //                  mov rdi, r10; jc slow
    '4885ff 7403 488907 c3', //        store rax unless rdi is null; ret
    'b8c9000000 0f05 c3'), //    slow: the real call
  __vdso_getcpu: machineCode(
    '4885ff 7406 c70700000000', //     store 0 at rdi unless that is null
    '4885f6 7406 c70600000000', //     the same at rsi
    '31c0 c3'), //                     return 0
};

const LIBRARY = 'linux-vdso.so.1';
const VERSION = 'LINUX_2.6';
const DT = { HASH: 4, STRTAB: 5, SYMTAB: 6, STRSZ: 10, SYMENT: 11, SONAME: 14, VERSYM: 0x6fff_fff0,
  VERDEF: 0x6fff_fffc, VERDEFNUM: 0x6fff_fffd } as const;
const GLOBAL_FUNCTION = 0x12;

/** The vDSO as a shared object of one page. */
export function vdsoPage(): Buffer {
  const page = Buffer.alloc(PAGE_BYTES);
  const put = (at: number, ...parts: readonly Buffer[]): void => page.set(Buffer.concat(parts), at);
  const functions = Object.entries(FUNCTIONS);
  const names = `\0${[LIBRARY, VERSION, ...Object.keys(FUNCTIONS)].join('\0')}\0`;
  const nameAt = (name: string): number => names.indexOf(`\0${name}\0`) + 1;
  const dynamic = longs(DT.HASH, AT.hash, DT.STRTAB, AT.names, DT.SYMTAB, AT.symbols, DT.STRSZ, names.length,
    DT.SYMENT, SYMBOL_BYTES, DT.SONAME, nameAt(LIBRARY), DT.VERSYM, AT.versions, DT.VERDEF, AT.definitions,
    DT.VERDEFNUM, 2, 0, 0);
  put(0, elfHeader('library', 0, 2), programHeader('load', 0, 0, PAGE_BYTES),
    programHeader('dynamic', AT.dynamic, AT.dynamic, dynamic.length));
  put(AT.dynamic, dynamic);
  // One bucket, whose chain runs from the last symbol to the first.
  put(AT.hash, ints(1, functions.length + 1, functions.length, 0, ...functions.keys()));
  // Go crashes on a vDSO without versions.
  put(AT.versions, shorts(0, ...functions.map(() => 2)));
  put(AT.definitions, shorts(1, 1, 1, 1), ints(elfHash(LIBRARY), 20, 28, nameAt(LIBRARY), 0),
    shorts(1, 0, 2, 1), ints(elfHash(VERSION), 20, 0, nameAt(VERSION), 0));
  put(AT.names, Buffer.from(names));
  put(AT.code, READ);
  functions.forEach(([name, code], index) => {
    const at = AT.code + FUNCTION_BYTES * (index + 1);
    put(at, code);
    put(AT.symbols + SYMBOL_BYTES * (index + 1), ints(nameAt(name)), shorts(GLOBAL_FUNCTION, 1),
      longs(at, code.length));
  });
  return page;
}

function elfHash(name: string): number {
  let hash = 0;
  for (const byte of Buffer.from(name)) {
    hash = (hash << 4) + byte;
    hash = (hash ^ ((hash & 0xf000_0000) >>> 24)) & 0x0fff_ffff;
  }
  return hash;
}
