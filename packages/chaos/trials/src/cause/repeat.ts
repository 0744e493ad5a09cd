// One repetition of a run, as a trial in this thread.

import { UserError } from '@netreel/errors';
import { type CutOffRows, CutOffs, labGuests } from '@netreel/guests';
import { BrokenAssertion } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { TrialRun } from '../trial.js';
import { BROKEN, type Repetition, repetitionOf } from './repetition.js';
import { type Variant, varied } from './variant.js';

export interface RepeatedRun {
  readonly scenario: Scenario;
  /** Of a stored run: the images that it has found, and the error for programs that the user has not trusted. */
  readonly cutOffs?: { readonly rows: CutOffRows; readonly refusal?: Error | undefined } | undefined;
  /** Where the image store lies, if the environment does not say. */
  readonly home?: string;
}

/** Undefined once `isStopped`. */
export function repeat(run: RepeatedRun, variant: Variant, isStopped = () => false): Repetition | undefined {
  const isControl = Object.keys(variant).length === 0;
  let trial: TrialRun | undefined;
  try {
    if (isStopped()) return undefined;
    trial = trialOf(run, variant);
    const judged = trial.observeToEnd(isStopped);
    return judged && repetitionOf(trial.scenario, judged, trial.world.until, isControl);
  } catch (error) {
    // The control is the run itself, so its error is no result of the experiment.
    if (!isControl && (error instanceof BrokenAssertion || error instanceof UserError)) return BROKEN;
    throw error;
  } finally {
    trial?.close();
  }
}

export function trialOf({ scenario, cutOffs, home }: RepeatedRun, variant: Variant): TrialRun {
  const known = Object.assign(new CutOffs(cutOffs?.rows), { refusal: cutOffs?.refusal });
  return new TrialRun(varied(scenario, variant), { guests: labGuests(known, undefined, undefined, home) });
}
