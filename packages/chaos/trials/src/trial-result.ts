// The result of a trial as JSON: its failures, and what its probes saw.

import type { Observation, SequenceObservation } from '@netreel/drill';
import type { SimTime } from '@netreel/sim';
import type { Anomaly, Doubt } from '@netreel/checkers';
import type { CaveatGroup, Judgement, Property } from '@netreel/views';
import { type Ending, type StepResult, mismatchesOf } from '@netreel/world';
import {
  type CheckOutcome,
  type FailureKind,
  countsAsFailure,
  type DoubtedRun,
  commandProperties,
  evaluateSteps,
  withDoubts,
  withoutStepNumber,
} from '@netreel/lab';
import { type FaultSpan, longestWait } from './fault-span.js';
import type { Seen } from './probes/all.js';
import type { StackReport } from './probes/stacks.js';
import { type FailureSignature, isSame, kindOf, withoutNumbers } from './signature.js';

/** A check that did not hold. */
export interface Failure extends FailureSignature {
  readonly detail: string;
  /** Absent if the run was aborted, or a test's own code threw. */
  readonly kind?: FailureKind;
  readonly container?: string;
  /** When the check began to fail. */
  readonly at: SimTime;
  /** When the check held again, if it did before the run ended. */
  readonly recoveredAt?: SimTime;
  /** Set if a step failed and not a check of the lab. */
  readonly isStep?: true;
  /** For the check of a workload: the operations that contradict each other. */
  readonly anomaly?: Anomaly;
  /** Set for a command or a check that looks once, and might hold if it came later. */
  readonly isFinal?: true;
  /** For a drill's run that has timed out: what its containers were logging. */
  readonly logs?: readonly string[];
  /** For an undecided check whose anomaly no step explains. A drill judges it as a failure, and a search does not. */
  readonly isUndecided?: true;
  /** For the availability of a test service: too many of its runs have failed. */
  readonly isOfTests?: true;
}

export interface UndecidedCheck
  extends Pick<Doubt, 'reason' | 'remedy'>, Pick<Failure, 'check' | 'detail' | 'anomaly'> {}

export interface TrialResult extends Seen {
  /** The failures in the order of the checks. */
  readonly failures: readonly Failure[];
  /** Absent for none. */
  readonly undecided?: readonly UndecidedCheck[];
  /** The exceeded bounds of a run with variations, which are no failures. */
  readonly unjudged?: readonly Failure[];
  /** The `sometimes` checks that happened in this trial, and those that did not. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
  /** The assertions of the user's programs and the test commands, each once; absent for none. */
  readonly properties?: readonly Property[];
  readonly virtualNs: SimTime;
  /** The start and end of the longest wait, which is the default interval for faults. */
  readonly quiet: readonly [SimTime, SimTime];
  /** Set for a trial with phases: how many schedules ran, and whether the lab recovered from the last one. */
  readonly series?: { readonly schedules: number; readonly hasRecovered: boolean };
  /** The room for faults. It comes with an inventory. */
  readonly span?: FaultSpan;
  /** When each step began. These come with an inventory too. */
  readonly stepsAt?: readonly SimTime[];
  /** A program ran whose threads interleave in more ways with `interleaving: fine`. */
  readonly hidesInterleavings?: true;
  readonly stacks?: StackReport;
  /** Set for a run of a drill that reached the end of its wait. */
  readonly observation?: Observation;
  /** In its place, if the run has several events. */
  readonly sequence?: SequenceObservation;
  /** For a run of a drill: the id of each real image that it looked up, and the wall time of a set-up that it made. */
  readonly imageIds?: readonly (readonly [name: string, id: string])[];
  readonly setupMs?: number;
  /** For a job that is timed, without a set-up that it shares with others. */
  readonly cpuMs?: number;
  /** The wall time that `init` took before a set-up which continues its start. */
  readonly initMs?: number;
  /** What the verdict does not cover; absent for nothing. */
  readonly caveats?: readonly CaveatGroup[];
}

/** The failure of a run that passed its wall-clock limit. It alone depends on the machine's speed. */
export const TIMED_OUT: FailureSignature = { check: 'run-time', trouble: 'the run did not end in time' };

/** The check that fails when an assertion of the simulator itself is broken. */
export const SIMULATOR_CHECK = 'netreel';

export const CRASH_CHECK = 'no-crashes';

const LOOK_ONCE: ReadonlySet<Failure['kind']> = new Set(['step', 'eventually', 'unfinished']);

export const isTimedOut = ({ failures }: Pick<TrialResult, 'failures'>): boolean =>
  failures.some((each) => isSame(each, TIMED_OUT));

/** The undecided ones among `checks`. */
export const undecidedOf = (checks: readonly CheckOutcome[]): UndecidedCheck[] =>
  checks.flatMap(({ name, detail, anomaly, undecided }) =>
    undecided ? { check: name, detail, ...undecided, ...(anomaly && { anomaly }) } : [],
  );

export interface EndedTrial extends DoubtedRun {
  readonly ending: Ending;
  readonly until: SimTime;
  readonly isCutShort?: boolean;
}

export function verdictOf(trial: EndedTrial, judgements: readonly Judgement[]): TrialResult {
  const { scenario, results, ending, until, isCutShort = false } = trial;
  const isSometimes = ({ kind, isGoal }: Judgement): boolean => isGoal ?? kind === 'sometimes';
  const checks = evaluateSteps(scenario, results, ending, isCutShort);
  const steps = checks
    .filter(countsAsFailure)
    .flatMap(byAnomaly)
    .map(({ name, kind = 'step', step, detail, at = until, anomaly, undecided, isOfTests }): Failure => {
      const result = results.find(({ index }) => index + 1 === step);
      return {
        check: name,
        kind,
        trouble: troubleOf(result) ?? kindOf(detail),
        detail,
        at,
        isStep: true,
        ...(anomaly && { anomaly }),
        ...(undecided && { isUndecided: true }),
        ...(isOfTests && { isOfTests }),
      };
    });
  const lab = judgements
    .filter((each) => !each.held && !isSometimes(each))
    .map(({ name, kind, container, detail, trouble = kindOf(detail), at = until, recoveredAt }): Failure => ({
      check: name,
      kind: kind ?? 'always',
      trouble,
      detail,
      at,
      ...(container !== undefined && { container }),
      ...(recoveredAt !== undefined && { recoveredAt }),
    }));
  const failures = [...lab, ...steps].map((each) => ({
    ...each,
    check: withoutStepNumber(each.check),
    ...(LOOK_ONCE.has(each.kind) && ({ isFinal: true } as const)),
  }));
  const coverage = judgements.filter((each) => isSometimes(each) && each.property?.isVacuous !== true);
  const properties = [...judgements.flatMap(({ property }) => property ?? []), ...commandProperties(results)];
  const passedOfLab = judgements.filter((each) => each.held && !isSometimes(each));
  const undecided = undecidedOf(withDoubts([...checks, ...passedOfLab], trial));
  return {
    failures,
    ...(undecided.length > 0 && { undecided }),
    reached: coverage.filter(({ held }) => held).map(({ name }) => name),
    missed: coverage.filter(({ held }) => !held).map(({ name }) => name),
    ...(properties.length > 0 && { properties }),
    virtualNs: until,
    quiet: longestWait(results),
  };
}

/** Each kind of anomaly is a failure of its own, so that a common one hides no rare one. */
function byAnomaly(outcome: CheckOutcome): CheckOutcome[] {
  if (outcome.anomaly?.others === undefined) return [outcome];
  const { others, ...first } = outcome.anomaly;
  return [first, ...others].map((anomaly) => ({
    ...outcome,
    anomaly,
    detail: `${anomaly.kind}: ${anomaly.detail}`,
    at: anomaly.operations.find(({ isWrong }) => isWrong)!.end,
  }));
}

/** The kind of a step's failure: the unmet expectation and the last line of output. Earlier lines vary between runs. */
function troubleOf(result: StepResult | undefined): string | undefined {
  if (result?.step.kind !== 'command') return undefined;
  return mismatchesOf(result.step.expect, result)
    .map(({ of, expected }) => {
      const text = of === 'stdout' ? result.stdout : result.stderr;
      const last = withoutNumbers(text.trim().slice(text.trim().lastIndexOf('\n') + 1));
      const exit = of === 'exit' ? `exit ${result.exit}` : expected;
      return last === '' ? exit : `${exit}, at last: ${last}`;
    })
    .join('; ');
}
