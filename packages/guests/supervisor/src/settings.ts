// What a lab tells its supervisor.

import type { CutOffs } from '@netreel/process';
import type { SimTime } from '@netreel/sim';
import type { Inspector } from './cores/inspection.js';

/** A system call or a signal of a guest, as strace(1) would print it. */
export interface TracedCall {
  readonly at: SimTime;
  /** The id of its container. */
  readonly container: string;
  readonly tid: number;
  readonly text: string;
}

/** Sees what guests do. It must change nothing. */
export interface CallObserver {
  /** Whether it wants the calls of the container with this id at this moment of the lab. */
  wants(container: string | undefined, at: SimTime): boolean;
  called(call: TracedCall): void;
  computed?(sample: CpuSample): void;
  readonly inspector?: Inspector | undefined;
}

/** Real CPU time that a guest has used in user mode. It is measured, and differs from run to run. */
export interface CpuSample {
  readonly at: SimTime;
  /** The id of its container. */
  readonly container: string;
  /** It stems from a `docker exec` or a health check, not from the container's own command. */
  readonly isOfExec: boolean;
  /** The name of its executable, without the folder. */
  readonly program: string;
  readonly cpuMs: number;
}

/** The settings of one lab. */
export interface SupervisorSettings {
  /** From the recorded run that the lab re-executes, if any. */
  readonly cutOffs: CutOffs;
  readonly observer?: CallObserver | undefined;
  /** Called when a program starts whose threads would interleave in more ways with `interleaving: fine`. */
  readonly onCoarseProgram?: () => void;
  /** The CPU time after which a thread that makes no call is ended. */
  readonly computedMs?: number;
  /** The CPU time by which a loop may outrun virtual time before it counts as virtual time. */
  readonly excessMs?: number;
}
