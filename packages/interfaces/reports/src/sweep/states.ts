// Whether runs have passed, have failed, or are only undecided.

import { type SweepRow, decidedReasonOf } from '@netreel/requests';

export type RunState = 'held' | 'failed' | 'undecided';

/** The verdict of an undecided run is `failed` too. */
export function stateOfRun(row: SweepRow): RunState {
  if (row.undecided !== undefined && decidedReasonOf(row) === undefined) return 'undecided';
  return row.verdict === 'held' ? 'held' : 'failed';
}

/** That of the worst run. */
export const stateOfRuns = (rows: readonly SweepRow[]): RunState =>
  (['failed', 'undecided'] as const).find((state) => rows.some((row) => stateOfRun(row) === state)) ?? 'held';
