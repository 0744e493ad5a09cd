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
  /** By name: when each workload starts, and when its work ends. */
  readonly workloads: Readonly<Record<string, Span>>;
  /** The number of steps up to the last command that has ended before the span, and that end. Absent for none. */
  readonly setUp?: { readonly steps: number; readonly endsAt: SimTime } | undefined;
}

type Span = readonly [SimTime, SimTime];

export const stepTimesOf = (results: readonly StepResult[]): { span: FaultSpan; stepsAt: SimTime[] } => ({
  span: faultSpanOf(results),
  stepsAt: [...results].sort((a, b) => a.index - b.index).map(({ startedAt }) => startedAt),
});

/** The longest wait, as far as the longest workload runs in it. `results` are those of the steps. */
export function faultSpanOf(results: readonly StepResult[]): FaultSpan {
  const room = roomOf(results);
  const workloads = results.flatMap(({ step, startedAt, calibratedAt = startedAt }): [string, Span][] =>
    step.kind === 'command' && step.workload
      ? [[step.workload.name, [startedAt, calibratedAt + step.workload.lastsNs]]]
      : [],
  );
  const setUp = results.filter((each) => isForeground(each) && each.endedAt <= room.from);
  const steps = setUp.reduce((count, { index }) => Math.max(count, index + 1), 0);
  return {
    ...room,
    workloads: Object.fromEntries(workloads),
    ...(steps > 0 && { setUp: { steps, endsAt: setUp.at(-1)!.endedAt } }),
  };
}

export const isForeground = ({ step }: StepResult): boolean =>
  (step.kind === 'check' && step.checks[0]?.reach !== undefined)
  || (step.kind === 'command' && step.workload === undefined && (!step.background || step.abreast === true));

function roomOf(results: readonly StepResult[]): Omit<FaultSpan, 'workloads'> {
  const wait = longestWait(results);
  const load = longest(
    results.flatMap(({ step, startedAt, calibratedAt: from = startedAt }): Span[] =>
      step.kind === 'command' && step.workload !== undefined ? [[from, from + step.workload.lastsNs]] : [],
    ),
  );
  const foreground = results.filter(isForeground);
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
