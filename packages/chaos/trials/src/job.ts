// The request for a trial and its report, as JSON that passes between threads, processes and machines.

import type { CutOffRows } from '@netreel/guests';
import type { SimTime } from '@netreel/sim';
import type { Phase } from './phases.js';
import type { ProbeOrders } from './probes/all.js';
import type { StackOrder } from './probes/stacks.js';
import type { FailureSignature } from './signature.js';
import type { TrialResult } from './trial-result.js';

/** From `at` on, random numbers come from `seed`. */
export interface Branch {
  readonly at: SimTime;
  readonly seed: number;
}

export interface Job extends ProbeOrders {
  /** The parsed contents of a scenario file. */
  readonly scenario: unknown;
  /** The texts of the files that the scenario names, such as custom checks. */
  readonly files: Readonly<Record<string, string>>;
  /** Changes the seed from a moment on. */
  readonly branch?: Branch;
  /** Other jobs have the same `meanwhile` steps before this time, so each can continue a copy of one run. */
  readonly forksAt?: SimTime;
  /** Jobs with the same number continue each other's runs, so a pool gives them to one worker. */
  readonly lane?: number;
  /** The trial ends as soon as this failure occurs. */
  readonly until?: FailureSignature;
  /** The trial's schedules. It ends after the first one from which the lab does not recover. */
  readonly phases?: readonly Phase[];
  /** The recorded kills that the trial repeats. */
  readonly cutOffs?: CutOffRows;
  /** The number of written steps before the first workload. Other jobs share these, and differ in later ones. */
  readonly setupSteps?: number;
  /** The verdict has these stacks of real programs, and the times of all stalls. */
  readonly stacks?: StackOrder;
  /** The failures get their mechanisms. That repeats a failed trial up to its last failure. */
  readonly findsMechanisms?: true;
  /** The verdict has the CPU time of the trial. */
  readonly isTimed?: true;
  /** Wall time that each of its schedules may take. */
  readonly limitMs?: number;
}

/** The verdict, or the reason why the scenario is invalid. Shrinking can produce an invalid fault. */
export type Report = TrialResult | { readonly refused: string };
