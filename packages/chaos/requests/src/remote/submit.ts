// What `run`, `explore` and `up` have in common with --on.

import type { SubmitOptions } from '@netreel/queue';
import { EXIT, UserError } from '@netreel/errors';
import type { RequestContext } from '../context.js';
import type { SecretOptions } from './leaving.js';

export interface OnOptions extends SecretOptions {
  readonly on?: string | undefined;
  readonly priority?: number | undefined;
  /** In milliseconds. */
  readonly wait?: number | undefined;
}

export function submitOptions(
  { notice }: RequestContext,
  { on, priority = 50, wait }: OnOptions,
  signal: AbortSignal,
): SubmitOptions {
  if (on === undefined || on === '') throw new UserError(EXIT.wrong, '--on is empty; expected redis://HOST:PORT');
  return { url: on, priority, waitMs: wait, signal, notice };
}
