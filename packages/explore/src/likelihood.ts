// Estimates the probability of a failure at moments of a run. From each moment, many trials continue with new seeds and
// newly drawn faults. The cause of the failure lies where the failing share rises.

import type { CutOffRows } from '@netreel/guests';
import type { SimTime } from '@netreel/sim';
import { type Budget, type Trial, drawSchedule, inOrderOfTime, isSeed, momentOf } from '@netreel/world';
import type { WorkerPool } from './pool/worker-pool.js';
import { type Share, shareOf } from './share.js';
import type { WrittenScenario } from './written.js';

export interface Likelihood {
  readonly at: SimTime;
  readonly failing: Share;
}

export interface Futures {
  readonly moments: readonly SimTime[];
  /** The number of trials from each moment. */
  readonly count: number;
  /** Name of the check that fails. */
  readonly check: string;
  /** The budget from which later faults are drawn again. Without one they stay as recorded. */
  readonly budget: Budget | undefined;
  /** The recorded kills of the original run. */
  readonly cutOffs?: CutOffRows;
}

/** The share of failing futures at each moment. `done` is called with each. */
export async function likelihoods(written: WrittenScenario, seed: number, pool: WorkerPool, futures: Futures,
  done: () => void): Promise<Likelihood[]> {
  const { moments, count, check, budget, cutOffs = [] } = futures;
  return Promise.all(moments.map(async (at, place) => {
    const reports = await Promise.all(Array.from({ length: count }, async (_, future) => {
      const branchSeed = seed * 1_000_003 + place * 10_007 + future + 1;
      const trial = budget === undefined ? unseeded(written.trial, at) : redrawn(written.trial, budget, at, branchSeed);
      const report = await pool.run({ scenario: written.with(trial, seed), files: written.files,
        branch: { at, seed: branchSeed }, cutOffs });
      done();
      return report;
    }));
    const failing = reports.filter((report) => report !== undefined && !('refused' in report)
      && report.failures.some((failure) => failure.check === check));
    return { at, failing: shareOf(failing.length, count) };
  }));
}

/** Removes the seed changes from `at` on, so that the branch's seed holds. */
function unseeded(trial: Trial, at: SimTime): Trial {
  return { ...trial, meanwhile: trial.meanwhile.filter((step) => !isSeed(step) || momentOf(step) < at) };
}

/** Replaces the steps from `at` on by the same number of newly drawn ones. */
function redrawn(trial: Trial, budget: Budget, at: SimTime, seed: number): Trial {
  const past = trial.meanwhile.filter((step) => momentOf(step) < at);
  const left = trial.meanwhile.filter((step) => momentOf(step) >= at && !isSeed(step)).length;
  const [from, to] = budget.between;
  if (left === 0 || at >= to) return { ...trial, meanwhile: past };
  const drawn = drawSchedule({ ...budget, count: [left, left], between: [Math.max(from, at), to] }, seed);
  return { ...trial, meanwhile: inOrderOfTime([...past, ...drawn]) };
}
