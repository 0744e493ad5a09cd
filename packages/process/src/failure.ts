// Why a program cannot go on, thrown from a system call or by a bug: the process that runs it ends, and nobody else
// notices. What is thrown on purpose carries the words and the end that a real program has then.

import { failureText } from '@netreel/sim';
import type { Signal } from './contract.js';

/** The program says `NAME: text` and ends with this status, or is ended by a signal. */
export class ProgramFailure extends Error {
  override readonly name = 'ProgramFailure';

  constructor(readonly text: string | undefined, readonly end: number | Signal) {
    super(text ?? String(end));
  }
}

/** malloc(3) answers NULL: busybox' xmalloc. */
export function outOfMemory(): ProgramFailure {
  return new ProgramFailure('out of memory', 1);
}

/** fork(2) answers EAGAIN: busybox' ash. */
export function cannotFork(): ProgramFailure {
  return new ProgramFailure("can't fork: Resource temporarily unavailable", 2);
}

/** What a program says at last, and how it ends: by a bug as if it had crashed. */
export function endingOf(error: unknown): Pick<ProgramFailure, 'text' | 'end'> {
  return error instanceof ProgramFailure ? error : { text: failureText(error), end: 'SIGSEGV' };
}
