// The consent that code from a recording of elsewhere needs before it runs.

import { type TrustOptions, UntrustedError } from '@netreel/lab';
import { visible } from '@netreel/text';
import { type Terminal, ask, hasTerminal } from './question.js';

export type { TrustOptions };

const RISK = 'would run on this machine with your rights';

/** True with `--trust`, or if the user agrees at a terminal. `code` says what came from elsewhere. */
export async function isTrusted(code: string, { trust }: TrustOptions, streams: Terminal = process): Promise<boolean> {
  if (trust === true) return true;
  if (!hasTerminal(streams)) return false;
  const answer = await ask(`${visible(code)} ${RISK}. Do you trust the sender? [y/N]`, streams);
  return /^y(es)?$/i.test(answer ?? '');
}

/** For an observer of a branch. */
export const askingAtTerminal = { isTrusted: (code: string): Promise<boolean> => isTrusted(code, {}) };

/** For a command that cannot go on without that code. At a terminal, {@link askAfter} follows. */
export function mustTrust(code: string, { trust }: TrustOptions): void {
  if (trust !== true) throw new UntrustedError(code);
}

/** Throws the error again, unless it says that code needs trust, and the user gives that at a terminal. */
export async function askAfter(error: unknown, streams: Terminal = process): Promise<void> {
  const untrusted = [error, (error as Error | undefined)?.cause].find((each) => each instanceof UntrustedError);
  if (untrusted === undefined || !(await isTrusted(untrusted.code, {}, streams))) throw error;
}
