// The findings and the undecided runs of a search as a test gets them.

import {
  type Finding as Shrunk,
  type UndecidedGroup,
  findingLines,
  scheduleLines,
  undecidedLines,
} from '@netreel/explore';
import { jsonOfFailure } from '@netreel/trials';
import type { Finding, UndecidedRuns } from './types.js';

/** `again` is the command that repeats it, and `run` its recording. */
export function findingOf(finding: Shrunk, again: string, run: string | undefined): Finding {
  const { check, detail, mechanism } = jsonOfFailure(finding.failure);
  const look = run === undefined ? [] : [`  look     npx --no netreel console ${run}`];
  return {
    check,
    detail,
    schedule: scheduleLines(finding.trial),
    ...(finding.cause && { cause: finding.cause }),
    ...(mechanism && { mechanism }),
    again,
    ...(run === undefined ? {} : { run }),
    text: [...findingLines(finding), `  again    ${again}`, ...look].join('\n'),
  };
}

export function undecidedRunsOf(group: UndecidedGroup): UndecidedRuns {
  const { check, detail, reason, remedy, runs, schedule } = group;
  return { check, detail, reason, remedy, runs, schedule, text: undecidedLines(group).join('\n') };
}
