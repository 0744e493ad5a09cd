// The run that `clone` makes only builds a copy, so its events are not the past of the real server.

import type { Json, SimTime } from '@netreel/sim';
import type { Outcome } from '../outcome.js';
import { manifestOf } from './manifest.js';
import type { Seeker } from './seek.js';

export async function markAsClone({ journal, run }: Seeker): Promise<void> {
  await journal.finish(run, { ...((await journal.summary(run)) as object), isClone: true } as Json);
}

/** When the copy was complete, for such a run and its forks; -1 for any other run. */
export async function cloneBuiltAt({ journal, run }: Seeker): Promise<SimTime> {
  const [fork] = (await manifestOf(journal, run)).forks ?? [];
  const summary = (await journal.summary(fork?.from ?? run)) as (Outcome & { isClone?: true }) | undefined;
  return summary?.isClone ? (fork?.at ?? summary.virtualNs) : -1;
}
