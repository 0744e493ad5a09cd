// A check as data: what it is about, and how it came out. Its name is derived from its subject, and only printed.

import type { Anomaly, Evidence } from '@netreel/checkers';
import type { Prose, SimTime } from '@netreel/sim';
import type { StepResult } from '@netreel/world';
import type { Cause } from './check-cause.js';
import type { Placed } from './lab-fold.js';
import type { Mechanism } from './mechanism.js';

/** The steps of each fork count from 0 again. */
export type StepId = Pick<StepResult, 'index' | 'fork'>;

export type Subject =
  /** `rule` is the step's title or command, or with `isOfLab` one of the checks of the lab that it asks for. */
  | { readonly kind: 'step'; readonly step: StepId; readonly rule: string; readonly isOfLab?: true }
  | { readonly kind: 'workload' | 'command'; readonly workload: string; readonly rule: string }
  | { readonly kind: 'availability'; readonly workload: string; readonly during?: string | undefined }
  | { readonly kind: 'measure'; readonly measure: string }
  | { readonly kind: 'always' | 'eventually' | 'never' | 'sometimes'; readonly rule: string }
  | AssertionSubject
  /** That every step has ended. */
  | { readonly kind: 'unfinished' }
  /** That a test's function throws nothing. `rule` has the error's name and place. */
  | { readonly kind: 'thrown'; readonly rule: string }
  /** The run or the test as a whole. No key of a scenario asks for it. */
  | { readonly kind: 'run'; readonly rule: string };

export interface AssertionSubject {
  readonly kind: 'assertion';
  /** Such as `always`. */
  readonly rule: string;
  readonly message: string;
  /** Some run of a search should make it true, or evaluate it at all. A run that does not has not failed. */
  readonly goal?: 'true' | 'evaluated';
}

/** What one run has shown of an assertion, or of another claim that the user's programs make. */
export interface Property {
  /** The user's text. With the kind, it tells a property from all others. */
  readonly name: string;
  readonly kind: string;
  readonly status: 'passed' | 'failed' | 'never reached';
  /** Set if it has passed without being evaluated, as an `unreachable` does. */
  readonly isVacuous?: true;
}

interface CheckHead {
  readonly subject: Subject;
  readonly property?: Property;
  /** The ids of the fault rules that its probes have met, in a copy of the lab. */
  readonly probedRules?: readonly string[];
}

export interface PassedCheck extends CheckHead {
  readonly state: 'passed';
  /** For the check of a workload: what it rests on, also as a sentence. */
  readonly evidence?: Evidence & { readonly text: string };
}

interface Observed extends CheckHead {
  readonly detail: Prose;
  /** When it stopped to hold, where there is such a moment. */
  readonly at?: SimTime;
  /** For the check of a workload: the operations that contradict each other. */
  readonly anomaly?: Anomaly;
  /** The programs of a command that a stand-in did not run. */
  readonly skipped?: readonly string[];
}

export interface FailedCheck extends Observed {
  readonly state: 'failed';
  readonly cause: Cause;
  /** The container at fault, where one is known. */
  readonly container?: string;
  /** When it held again, if it did before the run ended. */
  readonly recoveredAt?: SimTime;
  /** The record after which it did not hold, or that must not have been. */
  readonly after?: Placed;
  /** What led to that record, the last first: `NODE/SEQUENCE what happened`. */
  readonly because?: readonly string[];
  /** Absent unless it was looked for, and the history shows one. */
  readonly mechanism?: Mechanism;
  /** For the availability of a test service: too many of its runs have failed. */
  readonly isOfTests?: true;
}

/** The run shows neither a failure nor a pass. */
export interface UndecidedCheck extends Observed {
  readonly state: 'undecided';
  readonly doubt: { readonly reason: Prose; readonly remedy: Prose };
  /** The doubt is that a written fault has tested nothing. */
  readonly isOfFault?: true;
  /** Set if no step of the scenario explains its anomaly. A drill counts that as a failure with this cause. */
  readonly suspected?: Cause;
}

export type Check = PassedCheck | FailedCheck | UndecidedCheck;

export function checkNameOf(subject: Subject): string {
  switch (subject.kind) {
    case 'step':
      return `step ${subject.step.index + 1}: ${subject.rule}`;
    case 'workload':
      return `${subject.rule} of ${subject.workload}`;
    case 'availability':
      return `availability of ${subject.workload}${subject.during === undefined ? '' : ` during ${subject.during}`}`;
    case 'measure':
      return `measure ${subject.measure}`;
    case 'assertion':
      return `${subject.goal === 'evaluated' ? 'reaching ' : ''}${subject.rule} "${subject.message}"`;
    case 'unfinished':
      return 'every step ended';
    case 'command':
    case 'eventually':
    case 'never':
    case 'sometimes':
      return `${subject.kind} ${subject.rule}`;
    case 'always':
    case 'thrown':
    case 'run':
      return subject.rule;
  }
}

export const stepIdOf = ({ index, fork }: StepId): StepId => ({ index, ...(fork !== undefined && { fork }) });

export const isSameStep = (one: StepId, other: StepId): boolean => one.index === other.index && one.fork === other.fork;

/** Of a check of the lab that a step asks for. */
export const askedBy = (step: StepId, rule: string): Subject => ({
  kind: 'step',
  step: stepIdOf(step),
  rule,
  isOfLab: true,
});

export const isGoal = ({ subject }: Check): boolean => subject.kind === 'assertion' && subject.goal !== undefined;

/** Whether it is the check of the whole lab that scenarios name so under `always`. */
export const isAlways = (subject: Subject, rule: string): boolean => subject.kind === 'always' && subject.rule === rule;
