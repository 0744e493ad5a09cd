// What every request gets from the command or the library that has made it.

import { setMaxListeners } from 'node:events';
import type { ProjectContext } from '@netreel/project';

export interface RequestContext extends ProjectContext {
  /** Begins to listen for the user's wish to stop, and aborts `graceMs` after it. A test has none. */
  readonly interruption?: (graceMs?: number) => AbortSignal;
}

/** Writes the files that a request names. */
export interface Reports<Result> {
  /** Refuses a file that cannot be written, before the runs begin. */
  prepare(isBatch: boolean): void;
  write(result: Result): Promise<void>;
}

/** Every run of a batch listens to it. */
export function signalOf({ interruption }: RequestContext, graceMs?: number): AbortSignal {
  const signal = interruption?.(graceMs) ?? new AbortController().signal;
  setMaxListeners(0, signal);
  return signal;
}
