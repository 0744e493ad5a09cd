// Finds the causes of a stored run's failed checks, and what its requests waited for, without a budget.

import { EXIT, UserError } from '@netreel/errors';
import {
  type JournalChoice,
  type Outcome,
  UntrustedError,
  isOfThisBuild,
  isOutcome,
  manifestOf,
  readInputs,
  readReplayPlan,
  untrustedChecks,
  withRun,
} from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { readStoredScenario } from '@netreel/scenario';
import { proveCausesFully } from '@netreel/trials';
import { conclusionOf } from '@netreel/views';
import type { RequestContext } from '../context.js';
import { hasFailedCheck, keepCauses, withProof } from '../run/causes.js';
import { withTimelines } from '../run/timelines.js';
import { checksText } from './checks-text.js';
import { isOfScenario } from './rechosen-plan.js';

/** The outcome is not masked. */
export function explainRun(context: RequestContext, reference: string, choice: JournalChoice): Promise<Outcome> {
  return withRun(context.paths, choice, reference, context.notice, async (journal, run) => {
    const outcome = await explain(context, journal, run, choice);
    const manifest = await manifestOf(journal, run);
    if (!isOfThisBuild(manifest) || outcome.workloads === undefined) return outcome;
    const plan = await readInputs(journal, run);
    const scenario = isOfScenario(plan) ? readStoredScenario(run, manifest.scenario, plan.lab) : undefined;
    return withTimelines(journal, outcome, scenario);
  });
}

async function explain(
  { paths, notice }: RequestContext,
  journal: Journal,
  run: string,
  { trust }: JournalChoice,
): Promise<Outcome> {
  const refusal = (reason: string): UserError => new UserError(EXIT.wrong, `${run} ${reason}`);
  const outcome: unknown = await journal.summary(run);
  if (!isOutcome(outcome)) throw refusal('has not ended; name one of its records, such as host1/123');
  if (!hasFailedCheck(outcome)) return outcome;
  const manifest = await manifestOf(journal, run);
  const plan = await (isOfThisBuild(manifest) ? readReplayPlan : readInputs)(journal, run);
  const { lab, cutOffs } = plan;
  if (!isOfScenario(plan) || manifest.forks?.length)
    throw refusal('is no run of a scenario file; export it with --scenario, and run that');
  if (lab.computing !== undefined) throw refusal('has measured computing, so a repetition would prove nothing');
  const files = trust === true ? new Map<string, string>() : untrustedChecks(paths, manifest);
  if (files.size > 0) throw new UntrustedError(checksText(run, files));
  const scenario = { ...readStoredScenario(run, manifest.scenario, lab), lab };
  const { failed } = conclusionOf(outcome.checks);
  const explained = withProof(outcome, await proveCausesFully({ scenario, cutOffs }, manifest.scenario, failed));
  if (plan.isOwn && isOfThisBuild(manifest)) {
    await keepCauses(paths, explained).catch(({ message }: Error) => notice(`the causes are not stored: ${message}`));
  }
  return explained;
}
