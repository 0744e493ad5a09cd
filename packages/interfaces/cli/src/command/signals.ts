// How signals end a command.

import { constants } from 'node:os';
import { EXIT, UserError } from '@netreel/errors';
import type { RequestContext } from '@netreel/requests';
import type { CommandContext } from './context.js';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Lets a signal end the command through process.exit, so that the listeners of 'exit' can clean up. */
export async function exitingOnSignals(work: () => Promise<void>): Promise<void> {
  const exit = (signal: NodeJS.Signals): void => process.exit(128 + constants.signals[signal]);
  for (const signal of SIGNALS) process.once(signal, exit);
  try {
    await work();
  } finally {
    for (const signal of SIGNALS) process.off(signal, exit);
  }
}

/** Aborts `graceMs` after Ctrl-C or a request to terminate. The same signal again ends the process at once. */
export function interruption(graceMs = 0): AbortSignal {
  const control = new AbortController();
  const abort = (): void =>
    control.abort(new UserError(EXIT.interrupted, 'interrupted; unfinished jobs are cancelled'));
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => setTimeout(abort, graceMs).unref());
  return control.signal;
}

/** The context of a request that Ctrl-C can cancel. */
export const interruptible = (context: CommandContext): RequestContext => ({ ...context, interruption });
