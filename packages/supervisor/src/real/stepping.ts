// Runs a thread one instruction at a time, and reads its state in between.

import { CALL } from '../abi/call-numbers.js';
import { SIGNAL } from '../abi/signals.js';
import { REGISTER, type Registers } from './registers.js';
import { AT_TICK, EXTENDED_VECTORS_AT, type Tracee } from './tracee.js';
import { PTRACE } from './tracer.js';

/** `computes`, or the wait status of a stop that came in between. */
export type Departure = 'computes' | number;

const TRAP_TRACE = 2;
const PUSHF = '9c';
const SYSCALL = '0f05';
/** Enough for two prefixes, the opcode and its ModRM byte. */
const OPCODE_BYTES = 4;
/** The x87 and SSE registers. */
const VECTORS_AT = { legacy: 32, legacyEnd: 416 } as const;

/** A stopped thread that has the real registers of its process. */
export class SteppedThread {
  /** The first bytes of the instruction that ran last, in hexadecimal. */
  instruction = '';

  constructor(readonly tracee: Tracee, private readonly registers: Registers) {}

  /** Undefined if the thread has gone one instruction further. */
  step(): Departure | undefined {
    const { tracee, registers } = this;
    this.instruction = this.read(registers.get(REGISTER.RIP), OPCODE_BYTES).toString('hex');
    // These two would show the guest the trap flag.
    if (this.instruction.length < SYSCALL.length || this.instruction.startsWith(PUSHF)
      || this.instruction.startsWith(SYSCALL)) return 'computes';
    let status = AT_TICK;
    while (status === AT_TICK) status = tracee.proceed(PTRACE.SYSEMU_SINGLESTEP, registers);
    return status >> 8 === SIGNAL.TRAP && tracee.signalInfo().readInt32LE(8) === TRAP_TRACE ? undefined : status;
  }

  /** All registers but the flags. */
  state(): string {
    const { registers } = this;
    const vectors = this.tracee.vectorsOf(registers);
    return [registers.get(REGISTER.RIP), registers.get(REGISTER.RSP),
      registers.bytes.toString('latin1', 0, 8 * REGISTER.CALL),
      vectors.toString('latin1', VECTORS_AT.legacy, VECTORS_AT.legacyEnd),
      vectors.toString('latin1', EXTENDED_VECTORS_AT)].join();
  }

  /** What can be read of at most `TRANSFER_BYTES`. It lasts until the tracer's next transfer. */
  read(address: number, sizeBytes: number): Buffer {
    const { pid, machine: { tracer } } = this.tracee;
    return tracer.data.bytes.subarray(0, Math.max(0, tracer.transfer(CALL.process_vm_readv, pid, address, sizeBytes)));
  }

  write(address: number, bytes: Uint8Array): void {
    const { pid, machine: { tracer } } = this.tracee;
    tracer.data.bytes.set(bytes);
    tracer.transfer(CALL.process_vm_writev, pid, address, bytes.length);
  }
}
