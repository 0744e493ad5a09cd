// When a failure's cause is looked for.

import { EXIT, UserError } from '@netreel/errors';

export const CAUSE_CHOICES = ['auto', 'always', 'never'] as const;

/** `auto`: within the budget. */
export type CauseChoice = (typeof CAUSE_CHOICES)[number];

/** The CPU time of all repetitions of a run. */
export const CAUSE_BUDGET_MS = 10_000;

/** An option wins over NETREEL_CAUSE. */
export function causeChoiceOf(option?: CauseChoice): CauseChoice {
  const given = option ?? (process.env['NETREEL_CAUSE'] || 'auto');
  const choice = CAUSE_CHOICES.find((each) => each === given);
  if (choice !== undefined) return choice;
  throw new UserError(EXIT.wrong, `NETREEL_CAUSE should be auto, always or never, is ${JSON.stringify(given)}`);
}
