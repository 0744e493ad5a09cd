// What a verdict does not cover, as lines of a report, and as the check that --strict adds.

import type { Outcome } from '@netreel/lab';
import { type CaveatGroup, describeCaveat } from '@netreel/views';

/** The name of the check that --strict adds. */
export const STRICT = '--strict';

const LINES_MAX = 20;
const SUBJECTS_PER_LINE = 5;

/** No lines for no caveats. */
export function caveatLines(caveats: readonly CaveatGroup[] = []): string[] {
  if (caveats.length === 0) return [];
  return ['! The verdict does not cover:',
    ...caveats.slice(0, LINES_MAX).map((caveat) => `    ${describeCaveat(caveat, SUBJECTS_PER_LINE)}`),
    ...(caveats.length > LINES_MAX ? [`    and ${caveats.length - LINES_MAX} more, which --json lists`] : [])];
}

/** The outcome with one more check, which fails if there is any caveat. */
export function judgedStrictly(outcome: Outcome): Outcome {
  const count = outcome.caveats?.length ?? 0;
  const check = { name: STRICT, held: count === 0,
    detail: count === 0 ? '' : `the run has ${count} caveat${count === 1 ? '' : 's'}` };
  return { ...outcome, verdict: check.held ? outcome.verdict : 'failed', checks: [...outcome.checks, check] };
}
