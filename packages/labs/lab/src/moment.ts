// Moments of virtual time as they are typed.

import { readClockTime } from '@netreel/network-history';
import { DEFAULT_EPOCH_SECONDS, type LabSpec, MILLISECOND, NEVER, type SimTime } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { readDuration } from '@netreel/text';

const HALF_DAY_MS = 43_200_000;

/** `12.5s`, `2m`, `end`, a date, or a time of day such as `14:03` within the first 24 hours of the run. */
export function momentOf(text: string, lab: Pick<LabSpec, 'epochSeconds'>): SimTime {
  if (text === 'end') return NEVER;
  const at = readDuration(text);
  if (typeof at === 'number') return at;
  const beganMs = (lab.epochSeconds ?? DEFAULT_EPOCH_SECONDS) * 1000;
  const ms = readClockTime(text, beganMs + HALF_DAY_MS);
  if (ms === undefined) {
    throw new UserError(EXIT.wrong,
      `${JSON.stringify(text)} is not a moment; expected for example 12.5s, 2m or end, or a time such as 14:03`);
  }
  const ns = (ms - beganMs) * MILLISECOND;
  if (ns >= 0 && ns < NEVER && Number.isSafeInteger(ns)) return ns;
  throw new UserError(EXIT.missing, `${text} is outside this run, which began at ${new Date(beganMs).toISOString()}`);
}
