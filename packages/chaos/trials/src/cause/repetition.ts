// What one repetition has shown, as JSON, and how a failed check has come out in it.

import { type JudgedRun, evaluate } from '@netreel/lab';
import type { SimTime } from '@netreel/sim';
import {
  type Cause,
  type CauseId,
  type Check,
  type Repeated,
  type Subject,
  checkNameOf,
  figureOfLoad,
  isSameCause,
  readLoad,
  spanOfCheck,
  writeQuantity,
} from '@netreel/views';
import type { Scenario, StepResult } from '@netreel/world';

export interface Reading extends Repeated {
  readonly name: string;
  readonly subject: Subject;
  readonly cause?: Cause;
  readonly at?: SimTime;
  readonly container?: string;
}

export interface Repetition {
  readonly checks: readonly Reading[];
  readonly steps: readonly { readonly index: number; readonly startedAt: SimTime; readonly endedAt: SimTime }[];
  /** Every step has ended. A check that exists only when it fails has then passed if it is absent. */
  readonly isWhole: boolean;
  readonly until: SimTime;
  /** Only of the control, which runs in this thread: its checks in the same order, and its results. */
  readonly whole?: { readonly checks: readonly Check[]; readonly results: readonly StepResult[] };
}

/** Of a repetition that could not be evaluated. */
export const BROKEN: Repetition = { checks: [], steps: [], isWhole: false, until: 0 };

/** Such a failure says that there was nothing to judge. */
const VACUOUS: ReadonlySet<Cause['id']> = new Set<CauseId>(['no value', 'no result', 'no requests']);

export function repetitionOf(scenario: Scenario, run: JudgedRun, until: SimTime, isControl = false): Repetition {
  // No fault needs evidence: the run has given that, and a repetition takes some of it away.
  const checks = evaluate(scenario, { ...run, faults: undefined });
  const ofAvailability = checks.filter(({ subject }) => subject.kind === 'availability');
  const figureOf = (check: Check): string | undefined => {
    const { subject } = check;
    if (subject.kind === 'measure') {
      const taken = run.measured?.figures.measures?.find(({ name }) => name === subject.measure);
      return taken?.value === undefined ? undefined : writeQuantity(taken.value, taken.unit);
    }
    const wanted = scenario.availability?.[ofAvailability.indexOf(check)];
    if (wanted === undefined) return undefined;
    const output = run.results.find(({ step }) => step.kind === 'command' && step.workload?.name === wanted.of)?.stdout;
    const load = readLoad(output ?? '');
    return load && figureOfLoad(load, wanted, spanOfCheck(wanted, run.results));
  };
  return {
    checks: checks.map((check) => readingOf(check, figureOf(check))),
    steps: run.results.map(({ index, startedAt, endedAt }) => ({ index, startedAt, endedAt })),
    isWhole: run.ending === 'done' && run.isCutShort !== true,
    until,
    ...(isControl && { whole: { checks, results: run.results } }),
  };
}

function readingOf(check: Check, figure: string | undefined): Reading {
  const { subject, state } = check;
  const { cause, at, container } = check.state === 'failed' ? check : {};
  return {
    name: checkNameOf(subject),
    subject,
    state,
    ...(figure !== undefined && { figure }),
    ...(cause && { cause }),
    ...(at !== undefined && { at }),
    ...(container !== undefined && { container }),
  };
}

/** `failed` is a check of `control`, the repetition that changes nothing. Its message may differ in the other one. */
export function outcomeIn(repetition: Repetition, failed: Reading, control: Repetition): Repeated {
  const found = counterpartOf(failed, control, repetition);
  if (found === undefined) return { state: repetition.isWhole ? 'passed' : 'undecided' };
  const { state, figure, cause } = found;
  if (state === 'undecided') return { state };
  const isOtherFailure = cause !== undefined && !isSameCause(cause, failed.cause!);
  if (isOtherFailure && (VACUOUS.has(cause.id) || followsNewFailure(found, control, repetition)))
    return { state: 'undecided' };
  return { state, ...(figure !== undefined && (state === 'passed' || figure !== failed.figure) && { figure }) };
}

/** Several checks have one name if containers crash, or if a workload has several demands. */
function counterpartOf(failed: Reading, control: Repetition, repetition: Repetition): Reading | undefined {
  const [before = [], now = []] = [control, repetition].map(({ checks }) =>
    checks.filter(({ name }) => name === failed.name),
  );
  if (failed.subject.kind === 'availability') return now[before.indexOf(failed)];
  const isOfAnother = (each: Reading): boolean =>
    !isAlike(each, failed) && before.some((other) => other.state === 'failed' && isAlike(each, other));
  const own = now.filter((each) => !isOfAnother(each));
  return own.find(({ state }) => state === 'failed') ?? own.find(({ state }) => state === 'undecided') ?? own[0];
}

const isAlike = (one: Reading, other: Reading): boolean =>
  one.container === other.container && one.cause !== undefined && isSameCause(one.cause, other.cause!);

/** A command that has failed only in the repetition may have left out what the check rests on. */
function followsNewFailure(found: Reading, control: Repetition, { checks }: Repetition): boolean {
  const failedBefore = new Set(control.checks.flatMap(({ name, state }) => (state === 'failed' ? name : [])));
  return checks.some(
    ({ name, subject, state, at = 0 }) =>
      state === 'failed'
      && subject.kind === 'step'
      && !subject.isOfLab
      && !failedBefore.has(name)
      && at < (found.at ?? Infinity),
  );
}
