// Gives the failed checks of a recorded run their causes, after its verdict.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Outcome, type Paths, netreelLine, runWords } from '@netreel/lab';
import { fileJournal } from '@netreel/runtime';
import { CAUSE_BUDGET_MS, type Proof, causeChoiceOf } from '@netreel/trials';
import { conclusionOf } from '@netreel/views';
import type { Scenario } from '@netreel/world';
import type { RequestContext } from '../context.js';
import type { RunRequest } from './request.js';

/** A run is executed again for its timelines if it has taken less than this part of the budget. */
const TIMELINES_SHARE = 3;

const isHere = (paths: Paths, { run }: Outcome): boolean => existsSync(join(paths.runs, `${run}.reel`));

export const hasFailedCheck = ({ checks }: Outcome): boolean => conclusionOf(checks).failed.length > 0;

/** `outcome` and the result are not masked. Nothing that goes wrong here changes the verdict. */
export async function withRequestedCauses(
  { paths, notice }: RequestContext,
  read: () => { readonly scenario: Scenario; readonly text: string },
  outcome: Outcome,
  request: Pick<RunRequest, 'cause' | 'on'>,
): Promise<Outcome> {
  const choice = causeChoiceOf(request.cause);
  if (choice === 'never' || !hasFailedCheck(outcome)) return outcome;
  // Whoever sends runs to workers wants no lab on this machine.
  const budget = { cpuMs: request.on === undefined ? CAUSE_BUDGET_MS : 0, runWallMs: outcome.wallMs };
  let explained = outcome;
  try {
    const { failsInTime, proveCauses, proveCausesFully, withTimelines } = await import('./cause-code.js');
    const [{ scenario, text }, { failed }] = [read(), conclusionOf(outcome.checks)];
    const proof =
      choice === 'auto'
        ? proveCauses({ scenario }, failed, budget)
        : await proveCausesFully({ scenario }, text, failed);
    explained = withProof(outcome, proof);
    await keepCauses(paths, explained);
    const isAffordable = choice === 'always' || outcome.wallMs < budget.cpuMs / TIMELINES_SHARE;
    if (isAffordable && isHere(paths, outcome) && failsInTime(scenario, outcome)) {
      const journal = fileJournal(paths.runs);
      explained = await withTimelines(journal, explained, scenario).finally(() => journal.close());
    }
  } catch (error) {
    notice(`the search for the cause broke off: ${(error as Error).message}`);
  }
  return explained;
}

/** The proof is of the outcome's failed checks. */
export function withProof(outcome: Outcome, { explained, isCutShort }: Proof): Outcome {
  const { failed } = conclusionOf(outcome.checks);
  const checks = outcome.checks.map((check) => ({ ...check, ...explained[failed.indexOf(check)] }));
  return { ...outcome, checks, ...(isCutShort && { why: netreelLine('why', ...runWords(outcome.run)) }) };
}

/** The console reads them from the run's summary. A run that lies elsewhere stays as it is. */
export async function keepCauses(paths: Paths, { why: _why, ...outcome }: Outcome): Promise<void> {
  const isExplained = outcome.checks.some(({ cause }) => cause !== undefined);
  if (!isExplained || !isHere(paths, outcome)) return;
  const journal = fileJournal(paths.runs);
  await journal.finish(outcome.run, outcome as never).finally(() => journal.close());
}
