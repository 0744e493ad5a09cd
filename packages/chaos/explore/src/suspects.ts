// Finds where in a real program's code a failure began: at its crash, in the threads that had fallen behind, or at the
// call that a crash was aimed at.

import type { ThreadStack } from '@netreel/lab';
import { type Trial, hasKind, isFault } from '@netreel/schedules';
import type { SimTime } from '@netreel/sim';
import { type Failure, type TrialResult, isCrash, isSame } from '@netreel/trials';
import type { Finding, Located } from './finding.js';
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
  const crashes = { container: isCrash(known) ? known.container : undefined, at: known.at };
  const verdict = await runner.verdictOf(trial, {
    stacks: { ...(stallAt !== undefined && { stallAt }), powerLossesAt, crashes },
  });
  const failure = verdict?.failures.find((each) => isSame(each, known));
  if (failure === undefined || verdict?.stacks === undefined) return { failure: known };
  const { mechanism } = known;
  return withStacks(
    { failure: { ...withSuspects(failure, verdict.stacks.stacks), ...(mechanism && { mechanism }) } },
    verdict,
  );
}

/**
 * Adds the stack of each call that a crash was aimed at. The call is made only in a run without that crash.
 * Shrinking can move the program's calls. A crash that counts them then strikes at another one, and is named after it.
 */
export async function withCrashPoints(runner: ScheduleRunner, known: Finding): Promise<Finding> {
  let finding = known;
  for (const step of known.trial.meanwhile.filter(isFault).reverse()) {
    const { aim } = step;
    const countsCalls = 'after-file-calls' in step.keys;
    if (aim === undefined || (aim.kind !== 'crash-point' && !countsCalls)) continue;
    const from = step.at - aim.offsetNs;
    const call = { container: aim.container, from, ...(!countsCalls && { until: from }), calls: aim.calls! };
    const past = { ...known.trial, meanwhile: known.trial.meanwhile.filter(({ at }) => at < step.at) };
    const verdict = await runner.verdictOf(past, { stacks: { call } });
    const [stack] = verdict?.stacks?.stacks ?? [];
    const named = stack?.cause === 'call' ? { ...step, aim: { ...aim, text: `called ${stack.call}` } } : step;
    const meanwhile = finding.trial.meanwhile.map((each) => (each === step ? named : each));
    finding = withStacks({ ...finding, trial: { ...finding.trial, meanwhile } }, verdict);
  }
  return finding;
}

export function withStacks<T extends Located>(located: T, verdict: TrialResult | undefined): T {
  const { stacks: more = [], problem } = verdict?.stacks ?? {};
  const stacks = [...(located.stacks ?? []), ...more];
  return { ...located, ...(stacks.length > 0 && { stacks }), ...(problem && { stacksProblem: problem }) };
}

function withSuspects(failure: Failure, stacks: readonly ThreadStack[]): Failure {
  const { anomaly } = failure;
  if (anomaly === undefined) return failure;
  const suspects = stacks.flatMap((stack) => {
    if (stack.cause === 'crash' || stack.cause === 'call') return [];
    const { container, tid, at: from, lengthNs, cause } = stack;
    return [
      { text: `suspect: thread ${tid} of ${container} ${cause}s`, from, until: from + lengthNs, isSuspect: true },
    ];
  });
  const faults = [...(anomaly.faults ?? []), ...suspects].sort((a, b) => a.from - b.from);
  return { ...failure, anomaly: { ...anomaly, faults } };
}
