// Plays a recorded run's scenario, or else its inputs, on this build as a new run.

import {
  type JournalChoice,
  type Outcome,
  type ReplayPlan,
  describeBuild,
  historyIn,
  isOfThisBuild,
  isOutcome,
  manifestOf,
  readAdaptedInputs,
  withRun,
} from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { readStoredScenario } from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import type { RequestContext } from '../context.js';
import type { LabChoices } from '../run/request.js';
import { type BranchObserver, recordBranch } from './branch.js';
import { type Comparison, comparisonOf } from './comparison.js';
import { isOfScenario, rechosenPlan } from './rechosen-plan.js';

export interface RerunRequest extends JournalChoice, LabChoices {
  /** A name, its beginning, or `last`. */
  readonly run: string;
}

export interface RerunResult {
  /** Of the new run, and masked. */
  readonly outcome: Outcome;
  readonly rerunOf: string;
  /** Whether both runs have one history. */
  readonly isEqual: boolean;
  /** False for a live lab or a test, whose inputs are only played. */
  readonly isChecked: boolean;
  /** Absent if nothing is checked, or the original has not ended. */
  readonly comparison?: Comparison;
}

export async function runAgain(
  context: RequestContext,
  request: RerunRequest,
  observer: BranchObserver = {},
): Promise<RerunResult> {
  const result = await withRun(context.paths, request, request.run, context.notice, (journal, run) =>
    playAgain(context, journal, { ...request, run }, observer),
  );
  if (!result.isChecked) {
    context.notice(`${result.rerunOf} was a live lab or a test: its inputs were played again, and nothing was checked`);
  }
  return result;
}

/**
 * For commands that judge: another build's verdict may be one that this build has mended. Reruns a run of another
 * build, and returns the new run, which is in the home's files. Undefined for a run of this build.
 */
export function rerunIfOfOtherBuild(
  context: RequestContext,
  request: RerunRequest,
  observer: BranchObserver,
): Promise<string | undefined> {
  const ignore = (): void => undefined;
  return withRun(context.paths, request, request.run, ignore, async (journal, run) => {
    const manifest = await manifestOf(journal, run);
    if (isOfThisBuild(manifest)) return undefined;
    const recorder = describeBuild(manifest.codeVersion, manifest.commit, manifest.build);
    context.notice(`${run} was recorded by netreel ${recorder}, so this build plays it again first`);
    const { outcome, isEqual } = await playAgain(context, journal, { run, trust: request.trust }, observer);
    context.notice(
      `${outcome.run} takes its place: the history ${isEqual ? 'is equal' : 'differs'}, and it has `
        + (outcome.verdict === 'held' ? 'passed' : 'failed'),
    );
    return outcome.run;
  });
}

/** `request.run` is a full name. */
async function playAgain(
  context: RequestContext,
  journal: Journal,
  request: RerunRequest,
  observer: BranchObserver,
): Promise<RerunResult> {
  const plan = await readAdaptedInputs(journal, request.run);
  const outcome = await recordBranch(context, rechosenPlan(context, plan, request), request, observer);
  const isChecked = isOfScenario(plan);
  const original: unknown = isChecked && (await journal.summary(request.run));
  return {
    outcome,
    rerunOf: request.run,
    isEqual: outcome.history === (await historyIn(journal, plan.manifest)),
    isChecked,
    ...(isOutcome(original) && { comparison: comparisonOf(masked(original, plan), outcome) }),
  };
}

const masked = (outcome: Outcome, { manifest, lab }: ReplayPlan): Outcome =>
  new ReportRedaction({ ...readStoredScenario(manifest.run, manifest.scenario, lab), lab }).mask(outcome);
