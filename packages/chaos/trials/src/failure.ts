// A failed check in a trial, and the JSON that a search writes for it.

import { type FailureKind, failureCauseOf, failureKindOf } from '@netreel/lab';
import type { SimTime } from '@netreel/sim';
import {
  type Check,
  type ExplainedCheck,
  type FailedCheck,
  type Subject,
  jsonOfMechanism,
  troubleOf,
} from '@netreel/views';
import { type FailureSignature, unnumberedNameOf } from './signature.js';

/** It has no record, since it passes between threads and machines as JSON. */
export interface Failure extends Omit<FailedCheck, 'after' | 'because' | 'property' | 'skipped'> {
  /** The end of the run, if the check knows no other moment. */
  readonly at: SimTime;
  /** For a drill's run that has timed out: what its containers were logging. */
  readonly logs?: readonly string[];
  /** For an undecided check whose anomaly no step explains. A drill judges it as a failure, and a search does not. */
  readonly isUndecided?: true;
}

/** None unless the check has failed or is suspected. The run has ended at `until`. */
export function failuresOf(check: Check, until: SimTime): Failure[] {
  const cause = failureCauseOf(check);
  if (check.state === 'passed' || cause === undefined) return [];
  const { subject, detail, at = until, anomaly } = check;
  const { container, recoveredAt, isOfTests } = check.state === 'failed' ? check : {};
  const failure: Failure = {
    subject,
    state: 'failed',
    cause,
    detail,
    at,
    ...(container !== undefined && { container }),
    ...(recoveredAt !== undefined && { recoveredAt }),
    ...(anomaly && { anomaly }),
    ...(check.state === 'undecided' && { isUndecided: true }),
    ...(isOfTests && { isOfTests }),
  };
  if (anomaly?.others === undefined) return [failure];
  // Each kind of anomaly is a failure of its own, so that a common one hides no rare one.
  const { others, ...first } = anomaly;
  return [first, ...others].map((each) => ({
    ...failure,
    cause: { id: 'anomaly', signature: each.kind },
    anomaly: each,
    detail: `${each.kind}: ${each.detail}`,
    at: each.operations.find(({ isWrong }) => isWrong)!.end,
  }));
}

const OF_STEPS = new Set<Subject['kind']>(['workload', 'command', 'availability', 'measure', 'unfinished', 'thrown']);
const LOOK_ONCE = new Set<Subject['kind']>(['step', 'eventually', 'unfinished', 'thrown']);

/** Whether a step has failed, and not a check of the lab. */
export const isOfSteps = ({ subject }: FailureSignature): boolean =>
  subject.kind === 'step' ? !subject.isOfLab : OF_STEPS.has(subject.kind);

/** Whether the command or the check looks once, and might hold if it came later. */
export const looksOnce = ({ subject }: FailureSignature): boolean => LOOK_ONCE.has(subject.kind);

export const describeFailure = ({ subject, detail }: Failure): string => `${unnumberedNameOf(subject)}: ${detail}`;

export const describeSignature = ({ subject, cause }: FailureSignature): string =>
  `${unnumberedNameOf(subject)}: ${troubleOf(cause)}`;

export interface FailureJson
  extends Omit<Failure, 'subject' | 'state' | 'cause' | 'detail' | 'mechanism'>, Pick<ExplainedCheck, 'mechanism'> {
  readonly check: string;
  readonly detail: string;
  /** The failure's message without names, numbers and addresses. */
  readonly trouble: string;
  /** Absent if the run was aborted, or a test's own code threw. */
  readonly kind?: FailureKind;
  readonly isStep?: true;
  readonly isFinal?: true;
}

export function jsonOfFailure(failure: Failure): FailureJson {
  const { subject, state: _state, cause, detail, mechanism, ...rest } = failure;
  const kind = failureKindOf(subject);
  return {
    check: unnumberedNameOf(subject),
    ...(kind && { kind }),
    trouble: troubleOf(cause),
    detail: String(detail),
    ...rest,
    ...(mechanism && { mechanism: jsonOfMechanism(mechanism) }),
    ...(isOfSteps(failure) && { isStep: true }),
    ...(looksOnce(failure) && { isFinal: true }),
  };
}
