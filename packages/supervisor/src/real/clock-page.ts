// The page from which a guest reads virtual time without a stop, and the machine code that takes one reading.

import { MICROSECOND } from '@netreel/sim';
import { ints } from '../abi/structs.js';
import { machineCode } from './elf-writing.js';

/**
 * Places in 32-bit words; machine code has them in bytes. When `taken` reaches `allowed`, a reading stops, so that a
 * loop which watches the clock lets others run. `slow` readings may follow the first quick ones. Each clock id has the
 * seconds and nanoseconds that it adds to `now`; 0 seconds mean that the supervisor must be asked.
 */
export const CLOCK_WORD = { now: 0, taken: 2, allowed: 3, slow: 4, savedFlags: 6, counter: 8, usedTicks: 10,
  childrenTicks: 12, clocks: 16, perClock: 4 } as const;

export const READING_NS = { quick: 100, slow: 5 * MICROSECOND } as const;
/** So many readings after each stop are always quick. */
export const FIRST_QUICK_READINGS = 3;

/** With the page in rdx: sets the flags for JAE if no reading is left. */
export const CHECK_READINGS = machineCode('8b4208 3b420c'); // mov eax, [taken]; cmp eax, [allowed]

/** Follows CHECK_READINGS, and leaves the new time in rax. */
export const TAKE_READING = machineCode(
  'ff4208 2d', ints(FIRST_QUICK_READINGS), // inc dword [taken]; sub eax, FIRST_QUICK_READINGS
  '3b4210 b8', ints(READING_NS.quick), //     cmp eax, [slow]; mov eax, quick
  '7305 b8', ints(READING_NS.slow), //        unless above or equal: mov eax, slow
  '480302 488902', //                         add rax, [now]; mov [now], rax
);
