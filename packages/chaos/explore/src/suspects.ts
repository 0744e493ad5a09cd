// Finds where in a real program's code a failure began: at its crash, or in the threads that had fallen behind.

import type { ThreadStack } from '@netreel/lab';
import { type Trial, hasKind } from '@netreel/schedules';
import type { SimTime } from '@netreel/sim';
import { CRASH_CHECK, type Failure, isSame } from '@netreel/trials';
import type { Located } from './finding.js';
import type { ScheduleRunner } from './schedule-runner.js';

export interface Narrowing {
  readonly trial: Trial;
  /** When the last stall that is left begins. */
  readonly stallAt?: SimTime;
  readonly runs: number;
}

/**
 * Ends the fault `stall` after a stall with which the trial fails, and without which it passes. A shorter fault keeps
 * all earlier stalls, so bisection finds one.
 */
export async function narrowStalls(
  runner: ScheduleRunner,
  trial: Trial,
  failure: Failure,
  isStopped: () => boolean,
): Promise<Narrowing> {
  const step = trial.meanwhile.filter((each) => hasKind(each, 'stall')).at(-1);
  if (step === undefined || isStopped()) return { trial, runs: 0 };
  const [from, until] = [step.at, step.at + (step.forNs ?? Infinity)];
  const listed = (await runner.verdictOf(trial, { stacks: {} }))?.stacks?.stalls ?? [];
  const stalls = listed.filter(([turnAt]) => turnAt >= from && turnAt < until);
  const keeping = (count: number): Trial => {
    const shorter = { ...step, forNs: stalls[count - 1]![0] + 1 - from };
    return { ...trial, meanwhile: trial.meanwhile.map((each) => (each === step ? shorter : each)) };
  };
  let [passing, failing, runs] = [0, stalls.length, 1];
  for (; failing - passing > 1 && !isStopped(); runs++) {
    const middle = (passing + failing) >>> 1;
    if (await runner.fails(keeping(middle), failure)) failing = middle;
    else passing = middle;
  }
  const shortest = failing < stalls.length ? keeping(failing) : trial;
  return failing === 0 || isStopped()
    ? { trial: shortest, runs }
    : { trial: shortest, stallAt: stalls[failing - 1]![1], runs };
}

/** Runs the trial once more for its stacks. */
export async function locate(runner: ScheduleRunner, { trial, stallAt }: Narrowing, known: Failure): Promise<Located> {
  const powerLossesAt = trial.meanwhile.filter((step) => hasKind(step, 'power-loss')).map(({ at }) => at);
  const crashes = { container: known.check === CRASH_CHECK ? known.container : undefined, at: known.at };
  const verdict = await runner.verdictOf(trial, {
    stacks: { ...(stallAt !== undefined && { stallAt }), powerLossesAt, crashes },
  });
  const failure = verdict?.failures.find((each) => isSame(each, known));
  if (failure === undefined || verdict?.stacks === undefined) return { failure: known };
  const { stacks, problem } = verdict.stacks;
  return {
    failure: withSuspects(failure, stacks),
    ...(stacks.length > 0 && { stacks }),
    ...(problem && { stacksProblem: problem }),
  };
}

function withSuspects(failure: Failure, stacks: readonly ThreadStack[]): Failure {
  const { anomaly } = failure;
  if (anomaly === undefined) return failure;
  const suspects = stacks.flatMap((stack) => {
    if (stack.cause === 'crash') return [];
    const { container, tid, at: from, lengthNs, cause } = stack;
    return [
      { text: `suspect: thread ${tid} of ${container} ${cause}s`, from, until: from + lengthNs, isSuspect: true },
    ];
  });
  const faults = [...(anomaly.faults ?? []), ...suspects].sort((a, b) => a.from - b.from);
  return { ...failure, anomaly: { ...anomaly, faults } };
}
