// Whether this machine can run guests, and what of it they can notice.

import { cpus, release } from 'node:os';
import { OptionalFeature, traceCalls } from '@netreel/native';
import { emptyTracee } from './real/template.js';

/** Why no guest can run, and what the user can do. */
export interface Obstacle {
  readonly cause: string;
  readonly remedy: string;
}

/** What may make the same run differ on another machine. */
export interface MachineFacts {
  readonly processor: string;
  readonly kernel: string;
  /** Whether guests see a simulated processor. Without CPUID faulting they see the real one's features. */
  readonly hidesProcessor: boolean;
}

const WORKER = 'run on a Linux worker for x86-64 with --on';

const tracing = new OptionalFeature(() => {
  const tracee = emptyTracee();
  tracee.end();
  return { trapsCpuid: tracee.machine.trapsCpuid };
});

/** Undefined if guests can run. The first call starts a traced process to find out. */
export function whyGuestsCannotRun(): Obstacle | undefined {
  const missing = traceCalls.whyUnavailable();
  if (missing !== undefined) {
    const install = missing.includes('koffi') ? 'install Netreel with its optional dependencies'
      : 'use a virtual machine with Linux and glibc on x86-64';
    return { cause: missing, remedy: `${install}, or ${WORKER}` };
  }
  const cause = tracing.whyUnavailable();
  return cause === undefined ? undefined : { cause, remedy: 'allow ptrace (kernel.yama.ptrace_scope at most 1, no '
    + 'seccomp profile that denies it, in Docker --cap-add SYS_PTRACE, no debugger or emulator around Netreel) and '
    + `executable memfds (vm.memfd_noexec at most 1), or ${WORKER}` };
}

/** The facts of this machine. */
export function machineFacts(): MachineFacts {
  return { processor: cpus()[0]?.model.trim() ?? 'unknown', kernel: release(),
    hidesProcessor: tracing.get()?.trapsCpuid ?? false };
}
