// The key `pause` of a workload.

import type { Pause, Pauses } from '@netreel/sim';
import { z } from 'zod';
import { duration } from '../values.js';

const PAUSES_MAX = 1000;

const pause = z.strictObject({
  after: duration.describe('Time from the first request to the pause, without earlier pauses'),
  for: duration.describe("Its length, which the workload's own for does not count"),
});

const list = z
  .array(pause)
  .min(1)
  .max(PAUSES_MAX)
  .refine(
    (all) => all.every(({ after }, place) => place === 0 || after >= all[place - 1]!.after),
    'expected the pauses in their order',
  );

export const pauseShape = pause.or(list);

export type WrittenPauses = z.output<typeof pauseShape>;

export function pausesOf(written: WrittenPauses): Pauses {
  const read = ({ after, for: forNs }: z.output<typeof pause>): Pause => ({ afterNs: after, forNs });
  return Array.isArray(written) ? written.map(read) : read(written);
}
