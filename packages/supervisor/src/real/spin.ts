// Finds out whether a thread that makes no calls is waiting for another one.
//
// The moment at which a tick interrupts a thread does not repeat, so looking must leave no trace. The thread is stepped
// one instruction at a time. If its registers and its memory come round to the same state, it cannot leave the loop by
// itself, and it does not matter how often it went round. It is then left at the smallest state of the cycle, which is
// the same in every run.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { CALL } from '../abi/call-numbers.js';
import { SIGNAL } from '../abi/signals.js';
import { PAGE_BYTES, STUB } from './layout.js';
import { existingPages } from './pages.js';
import { REGISTER, type Registers } from './registers.js';
import { AT_TICK, EXTENDED_VECTORS_AT, type Tracee } from './tracee.js';
import { PTRACE, TRANSFER_BYTES } from './tracer.js';

/** `spins`, `computes`, or the wait status of a stop that came in between. */
export type Finding = 'spins' | 'computes' | number;

const TRAP_TRACE = 2;
const ARITHMETIC_FLAGS = 0x8d5;
const PUSHF = 0x9c;
const SYSCALL = 0x050f;
/** The x87 and SSE registers. */
const VECTORS_AT = { legacy: 32, legacyEnd: 416 } as const;

/** Looks for a cycle of at most so many instructions. */
export function findSpin(tracee: Tracee, registers: Registers, mostSteps: number): Finding {
  const states = [stateOf(tracee, registers)];
  for (;;) {
    const other = step(tracee, registers);
    if (other !== undefined) return other;
    const state = stateOf(tracee, registers);
    if (state === states[0]) break;
    if (states.push(state) > mostSteps) return 'computes';
  }
  const smallest = states.indexOf(states.reduce((a, b) => (a < b ? a : b)));
  let memory = '';
  for (let index = 0; index < smallest + states.length; index++) {
    if (index === smallest) memory = memoryDigest(tracee);
    const other = step(tracee, registers);
    if (other !== undefined) return other;
    if (stateOf(tracee, registers) !== states[(index + 1) % states.length]) return 'computes';
  }
  return memoryDigest(tracee) === memory ? 'spins' : 'computes';
}

/** Undefined if the thread has gone one instruction further. */
function step(tracee: Tracee, registers: Registers): Finding | undefined {
  const { tracer } = tracee.machine;
  const isReadable = tracer.transfer(CALL.process_vm_readv, tracee.pid, registers.get(REGISTER.RIP), 2) === 2;
  // These two would show the guest the trap flag.
  const { bytes } = tracer.data;
  if (!isReadable || bytes[0] === PUSHF || bytes.readUInt16LE(0) === SYSCALL) return 'computes';
  let status = AT_TICK;
  while (status === AT_TICK) status = tracee.proceed(PTRACE.SINGLESTEP, registers);
  return status >> 8 === SIGNAL.TRAP && tracee.signalInfo().readInt32LE(8) === TRAP_TRACE ? undefined : status;
}

function stateOf(tracee: Tracee, registers: Registers): string {
  const vectors = tracee.vectorsOf(registers);
  return [registers.get(REGISTER.RIP), registers.get(REGISTER.RSP), registers.get(REGISTER.FLAGS) & ARITHMETIC_FLAGS,
    registers.bytes.toString('latin1', 0, 8 * REGISTER.CALL),
    vectors.toString('latin1', VECTORS_AT.legacy, VECTORS_AT.legacyEnd),
    vectors.toString('latin1', EXTENDED_VECTORS_AT)].join();
}

/** Of all writable pages that exist. */
function memoryDigest({ pid, machine: { tracer, shared } }: Tracee): string {
  const hash = createHash('sha1').update(shared.bytes.subarray(0, PAGE_BYTES));
  const writable = [...readFileSync(`/proc/${pid}/maps`, 'latin1').matchAll(/^(\w+)-(\w+) rw/gm)]
    .map(([, from, to]) => ({ start: parseInt(from!, 16), end: Math.min(STUB, parseInt(to!, 16)) }));
  for (const { start, end } of existingPages(pid, writable, 'all', TRANSFER_BYTES)) {
    const read = tracer.transfer(CALL.process_vm_readv, pid, start, end - start);
    hash.update(tracer.data.bytes.subarray(0, Math.max(0, read)));
  }
  return hash.digest('hex');
}
