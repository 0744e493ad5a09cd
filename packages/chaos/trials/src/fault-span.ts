// When a scenario leaves room for faults: behind its set-up, while its workloads run, and before its final steps.

import type { SimTime } from '@netreel/sim';
import type { StepResult } from '@netreel/world';

export interface FaultSpan {
  readonly from: SimTime;
  readonly to: SimTime;
  /** The wait in which the span lies, if one does. */
  readonly wait?: readonly [SimTime, SimTime];
  /** Whether a command or a probe follows that wait. */
  readonly hasFinalSteps: boolean;
}

type Span = readonly [SimTime, SimTime];

/** The longest wait, as far as the longest workload runs in it. `results` are those of the steps. */
export function faultSpanOf(results: readonly StepResult[]): FaultSpan {
  const wait = longestWait(results);
  const load = longest(
    results.flatMap(({ step, startedAt, calibratedAt: from = startedAt }): Span[] =>
      step.kind === 'command' && step.workload !== undefined ? [[from, from + step.workload.lastsNs]] : [],
    ),
  );
  const foreground = results.filter(
    ({ step }) =>
      (step.kind === 'check' && step.checks[0]?.reach !== undefined)
      || (step.kind === 'command' && step.workload === undefined && (!step.background || step.abreast === true)),
  );
  if (load[1] > load[0] && load[0] >= wait[1]) {
    const from = Math.max(load[0], ...foreground.map(({ endedAt }) => endedAt).filter((at) => at < load[1]));
    return { from, to: load[1], hasFinalSteps: false };
  }
  const hasFinalSteps = wait[1] > wait[0] && foreground.some(({ startedAt }) => startedAt >= wait[1]);
  // A workload that is over before the wait begins was part of the set-up.
  const to = load[1] <= wait[0] ? wait[1] : hasFinalSteps ? Math.min(load[1], wait[1]) : load[1];
  return { from: wait[0], to, hasFinalSteps, ...(wait[1] > wait[0] ? { wait } : {}) };
}

/** The start and the end of the longest wait; both 0 if there is none. */
export function longestWait(results: readonly StepResult[]): Span {
  return longest(
    results.flatMap(({ step, startedAt, endedAt }): Span[] => (step.kind === 'wait' ? [[startedAt, endedAt]] : [])),
  );
}

function longest(spans: readonly Span[]): Span {
  return spans.reduce((best, each) => (each[1] - each[0] > best[1] - best[0] ? each : best), [0, 0]);
}
