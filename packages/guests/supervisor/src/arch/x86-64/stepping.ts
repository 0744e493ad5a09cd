// What stalls and the search for spins need to know of x86-64.

import type { Stepping } from '../contract.js';
import { EXTENDED_VECTORS_AT, REGISTER } from './registers.js';
import { settleCounters } from './spin-counters.js';

const PUSHF = '9c';
const SYSCALL = '0f05';
/** A near call, direct or indirect. */
const CALL = /^(?:3e|67|f2)?(?:4.)?(?:e8|ff[159d][0-7])/;
const REPEATED_STRING = /^(?:66)?f[23](?:66)?(?:4.)?a[4-7a-f]/;
/** The x87 and SSE registers. */
const VECTORS_AT = { legacy: 32, legacyEnd: 416 } as const;

const IDEMPOTENT = new RegExp(
  `^(?:66|f2|f3)?(?:4.)?(?:${[
    '90|0f1[ef]|0fae(?:e8|f0|f8)', //                                  nop, pause, endbr64, fences
    '7.|0f8.|e[89b]|c[39]|5.|ff[12569ade][0-7]', //             jumps, calls, ret, leave, push, pop
    '8[6-9abd]|63|b.|c[67]|0fb[67ef]|0f4.', //                         moves, xchg, lea
    '3[89]|8[45]|a[89]|8[013][37b][89a-f]|f[67][048][0-7]', //         cmp and test
    '[0-3][2-5a-d]|(?:[0-3][0189]|8[013]|c[01]|f[67]|0f9.)[c-f]', //   arithmetic into a register
  ].join('|')})`,
);

export const stepping: Stepping = {
  breakpoint: { code: Buffer.of(0xcc), advanceBytes: 1 },
  endOf(thread, address) {
    const { instruction, registers } = thread;
    if (CALL.test(instruction)) return Number(thread.read(registers.get(REGISTER.RSP), 8).readBigInt64LE());
    const repeated = REPEATED_STRING.exec(instruction);
    return repeated === null ? undefined : address + repeated[0].length / 2;
  },
  step(thread) {
    const { instruction } = thread;
    const showsTrapFlag = instruction.startsWith(PUSHF) || instruction.startsWith(SYSCALL);
    return instruction.length < SYSCALL.length || showsTrapFlag ? 'computes' : thread.execute();
  },
  state: (registers, vectors) =>
    [
      registers.get(REGISTER.RIP),
      registers.get(REGISTER.RSP),
      registers.bytes.toString('latin1', 0, 8 * REGISTER.CALL),
      vectors.toString('latin1', VECTORS_AT.legacy, VECTORS_AT.legacyEnd),
      vectors.toString('latin1', EXTENDED_VECTORS_AT),
    ].join(),
  isIdempotent: (instruction) => IDEMPOTENT.test(instruction),
  settleCounters,
};
