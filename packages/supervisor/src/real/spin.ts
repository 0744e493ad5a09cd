// Finds out whether a thread that makes no calls is waiting for another one.
//
// The moment at which a tick interrupts a thread does not repeat, so looking must leave no trace. The thread is stepped
// one instruction at a time. If its registers and its memory come round to the same state, it cannot leave the loop by
// itself, and it does not matter how often it went round. It is then left at the smallest state of the cycle, which is
// the same in every run. Memory may differ only in counters that the loop never reads: see `spin-counters.ts`.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { PAGE_BYTES, STUB } from './layout.js';
import { type Stretch, existingPages } from './pages.js';
import type { Registers } from './registers.js';
import { type Round, settleCounters } from './spin-counters.js';
import { type Departure, SteppedThread } from './stepping.js';
import type { Tracee } from './tracee.js';
import { TRANSFER_BYTES } from './tracer.js';

/** What a look at a thread has found. */
export type Finding = 'spins' | Departure;

/** The first bytes of instructions that store nothing, or only registers and constants. A cycle of these stores the
 * same in every round, so memory need not be compared, which takes a second for a gigabyte. */
const IDEMPOTENT = new RegExp(`^(?:66|f2|f3)?(?:4.)?(?:${[
  '90|0f1[ef]|0fae(?:e8|f0|f8)', //                                  nop, pause, endbr64, fences
  '7.|0f8.|e[89b]|c[39]|5.|ff[12569ade][0-7]', //             jumps, calls, ret, leave, push, pop
  '8[6-9abd]|63|b.|c[67]|0fb[67ef]|0f4.', //                         moves, xchg, lea
  '3[89]|8[45]|a[89]|8[013][37b][89a-f]|f[67][048][0-7]', //         cmp and test
  '[0-3][2-5a-d]|(?:[0-3][0189]|8[013]|c[01]|f[67]|0f9.)[c-f]', //   arithmetic into a register
].join('|')})`);

/** Looks for a cycle of at most so many instructions. */
export function findSpin(tracee: Tracee, registers: Registers, mostSteps: number): Finding {
  const thread = new SteppedThread(tracee, registers);
  const states = [thread.state()];
  let isIdempotent = true;
  for (;;) {
    const departure = thread.step();
    if (departure !== undefined) return departure;
    isIdempotent &&= IDEMPOTENT.test(thread.instruction);
    const state = thread.state();
    if (state === states[0]) break;
    if (states.push(state) > mostSteps) return 'computes';
  }
  let place = 0;
  const follow = (steps: number, afterStep?: () => void): Departure | undefined => {
    for (let left = steps; left > 0; left--) {
      const departure = thread.step() ?? (thread.state() === states[++place % states.length] ? undefined : 'computes');
      if (departure !== undefined) return departure;
      afterStep?.();
    }
    return undefined;
  };
  if (isIdempotent) return follow(placeOfSmallest(states) + states.length) ?? 'spins';
  return follow(placeOfSmallest(states)) ?? compareMemory(thread, (afterStep) => follow(states.length, afterStep));
}

/** A state that occurs twice, as in a function that the loop calls twice, does not name one place of the cycle. */
function placeOfSmallest(states: readonly string[]): number {
  const sorted = [...states].sort();
  const single = sorted.find((state, index) => state !== sorted[index - 1] && state !== sorted[index + 1]);
  return states.indexOf(single!);
}

function compareMemory(thread: SteppedThread, round: Round): Finding {
  const clockPage = (): string => thread.tracee.machine.shared.bytes.toString('latin1', 0, PAGE_BYTES);
  const [clockBefore, before] = [clockPage(), digestsOf(thread)];
  const departure = round();
  if (departure !== undefined) return departure;
  if (clockPage() !== clockBefore) return 'computes';
  const changed = digestsOf(thread).filter(({ digest }, index) => digest !== before[index]?.digest);
  return changed.length === 0 ? 'spins' : settleCounters(thread, round, changed) ?? 'spins';
}

/** Of all writable pages that exist. */
function digestsOf(thread: SteppedThread): (Stretch & { readonly digest: string })[] {
  const { pid } = thread.tracee;
  const writable = [...readFileSync(`/proc/${pid}/maps`, 'latin1').matchAll(/^(\w+)-(\w+) rw/gm)]
    .map(([, from, to]) => ({ start: parseInt(from!, 16), end: Math.min(STUB, parseInt(to!, 16)) }));
  return existingPages(pid, writable, 'all', TRANSFER_BYTES).map(({ start, end }) =>
    ({ start, end, digest: createHash('sha1').update(thread.read(start, end - start)).digest('hex') }));
}
