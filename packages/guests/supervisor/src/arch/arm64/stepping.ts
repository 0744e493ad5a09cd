// What stalls and the search for spins need to know of arm64.

import type { Departure, SteppedThread } from '../../real/stepping.js';
import type { Stepping } from '../contract.js';
import { encoding, field, operandsOf, wordOf } from './encoding.js';
import { INSTRUCTION_BYTES, REGISTER, VECTORS_AT, ZERO_REGISTER } from './registers.js';

/** SVC, BRK and their relatives. */
const raisesException = encoding('11010100');
/** BL; BLR. */
const calls = [encoding('100101'), encoding('1101011 0 0 01 11111')];
const BRK = Buffer.from('000020d4', 'hex');
/** STXR and STLXR; STXP and STLXP. */
const storesExclusive = encoding('.. 001000 0 0 0');
const storesExclusivePair = encoding('1. 001000 0 0 1');
/** LDADD, LDEOR and the like, which store a value that no register shows. */
const computesInMemory = encoding('.. 111 0 00 .. 1 ..... 0 ... 00');

export const stepping: Stepping = {
  breakpoint: { code: BRK, advanceBytes: 0 },
  endOf: ({ instruction }, address) =>
    calls.some((isCall) => isCall(wordOf(instruction))) ? address + INSTRUCTION_BYTES : undefined,
  step(thread) {
    const word = wordOf(thread.instruction);
    if (word === 0 || raisesException(word)) return 'computes';
    return storesExclusive(word) || storesExclusivePair(word) ? storeExclusive(thread, word) : thread.execute();
  },
  state: (registers, vectors) =>
    [
      registers.get(REGISTER.PC),
      registers.bytes.toString('latin1', 0, 8 * REGISTER.PC),
      vectors.toString('latin1', 0, VECTORS_AT.status),
    ].join(),
  isIdempotent: (instruction) => !computesInMemory(wordOf(instruction)),
  settleCounters: () => 'computes',
};

/** Each stop clears the processor's monitor, so a stepped store would always fail. No other thread has run since the
 * load, so the store is made here. */
function storeExclusive(thread: SteppedThread, word: number): Departure | undefined {
  const { registers, tracee } = thread;
  const { t, t2, n: base, m: status } = operandsOf(word);
  const sizeBytes = 1 << field(word, 30, 2);
  const bytesOf = (register: number): Buffer =>
    (register === ZERO_REGISTER ? Buffer.alloc(8) : registers.bytes.subarray(8 * register)).subarray(0, sizeBytes);
  const sources = storesExclusivePair(word) ? [t, t2] : [t];
  if (!thread.write(registers.get(base), Buffer.concat(sources.map(bytesOf)))) return 'computes';
  if (status !== ZERO_REGISTER) registers.set(status, 0);
  registers.set(REGISTER.PC, registers.get(REGISTER.PC) + INSTRUCTION_BYTES);
  tracee.thread.write(registers);
  return undefined;
}
