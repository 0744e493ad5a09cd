// Runs the experiment in this thread, within a budget.

import { UserError } from '@netreel/errors';
import type { Guests } from '@netreel/host';
import { BrokenAssertion } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { threadCpuMs } from '../cpu-time.js';
import { TrialRun } from '../trial.js';
import { type Failed, type Proof, experiment } from './experiment.js';
import { BROKEN, type Repetition, repetitionOf } from './repetition.js';
import { type Variant, varied } from './variant.js';

export interface ProofOptions {
  /** The CPU time that all repetitions may take. Default: no limit. */
  readonly budgetMs?: number | undefined;
  /** For the repetitions of a stored run. */
  readonly guests?: (() => Guests) | undefined;
}

/** The CPU time of real programs counts only once they have ended, so the wall clock is a second limit. */
const WALL_PER_CPU = 3;
const LOOK_EVERY_MS = 100;
/** Beside one for each fault: the control, and those without any fault and without bugs. */
const FIXED_REPETITIONS = 3;

/** A run with measured computing gets no cause, since its seed does not repeat it. */
export function proveCauses(scenario: Scenario, failed: readonly Failed[], options: ProofOptions = {}): Proof {
  if (scenario.lab.computing !== undefined) return { causes: [], isCutShort: false };
  const { budgetMs = Infinity } = options;
  const spentMs = stopwatch();
  const faults = [...scenario.steps, ...(scenario.meanwhile ?? [])].filter(({ kind }) => kind === 'fault');
  const asking = experiment(scenario, failed);
  let step = asking.next();
  // A control that takes more than its share shows that the budget will not do.
  for (let limitMs = budgetMs / (faults.length + FIXED_REPETITIONS); step.done !== true; limitMs = budgetMs)
    step = asking.next(repeat(scenario, step.value, options, () => spentMs() >= limitMs));
  return step.value;
}

function repeat(
  scenario: Scenario,
  variant: Variant,
  { guests }: ProofOptions,
  isStopped: () => boolean,
): Repetition | undefined {
  let trial: TrialRun | undefined;
  try {
    if (isStopped()) return undefined;
    trial = new TrialRun(varied(scenario, variant), guests ? { guests: guests() } : {});
    const run = trial.observeToEnd(isStopped);
    return run && repetitionOf(trial.scenario, run, trial.world.until);
  } catch (error) {
    if (error instanceof BrokenAssertion || error instanceof UserError) return BROKEN;
    throw error;
  } finally {
    trial?.close();
  }
}

function stopwatch(): () => number {
  const [cpuFromMs, wallFromMs] = [threadCpuMs(), performance.now()];
  let [lookedMs, spentMs] = [wallFromMs, 0];
  return () => {
    const nowMs = performance.now();
    if (nowMs - lookedMs < LOOK_EVERY_MS) return spentMs;
    lookedMs = nowMs;
    return (spentMs = Math.max(threadCpuMs() - cpuFromMs, (nowMs - wallFromMs) / WALL_PER_CPU));
  };
}
