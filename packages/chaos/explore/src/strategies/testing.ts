// Made-up runs for the tests of strategies.

import type { TrialResult } from '@netreel/trials';
import type { Outcome, Schedule } from '../series.js';

/** A run that has passed. */
export function outcomeOf(schedule: Partial<Schedule>, seen: Partial<TrialResult>): Outcome {
  const alone = { bugs: [], hosts: [], steps: [], meanwhile: [] };
  return {
    schedules: [{ seed: 1, plan: [], steps: [], placed: [], drawn: 0, alone, together: undefined, ...schedule }],
    verdict: { failures: [], reached: [], missed: [], virtualNs: 0, quiet: [0, 0], ...seen },
  };
}
