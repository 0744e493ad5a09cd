// What a drill knows of its runs. All facts are JSON, so judges and rules need no lab.

import type { FailureKind } from '@netreel/lab';
import type { QuirkName, SimTime } from '@netreel/sim';
import type { CaveatGroup } from '@netreel/views';
import type { Observation } from '../observe/watch.js';
import type { Subject } from '../plan/subject.js';
import type { Variant } from '../plan/variant.js';

/** The course of a run, from the start of its wait on. */
export interface Timing {
  /** Requests before the fault. */
  readonly warmupNs: number;
  readonly lastingNs: number;
  /** No request is sent while the fault lasts. */
  readonly isIdle?: true;
  readonly pause?: Variant['pause'];
  /** Requests after the fault. */
  readonly afterNs: number;
  /** After the last request: time for its answer, and for one more round of health checks. */
  readonly tailNs: number;
  /** How long writes are read back after the last request. Absent unless the drill judges harm. */
  readonly readBackNs?: number;
  /** From this long after the fault's start, these workloads may send one request in `stride`. */
  readonly sparse?: {
    readonly afterNs: number;
    readonly strides: readonly (readonly [workload: string, stride: number])[];
  };
  /** How long before the wait each workload begins. */
  readonly leadsNs: readonly (readonly [workload: string, ns: number])[];
}

export interface FailedCheck {
  readonly check: string;
  readonly detail: string;
  readonly kind?: FailureKind;
  readonly container?: string;
}

/** One run that has reached the end of its wait. */
export interface RunFacts extends Observation {
  readonly timing: Timing;
  /** The steps and checks of the scenario that failed. */
  readonly failedChecks: readonly FailedCheck[];
  readonly caveats: readonly CaveatGroup[];
}

/** One variant of a cell: what was planned, its run, and the run without a fault. */
export interface CellFacts extends Subject {
  readonly variant: Variant;
  readonly run: RunFacts;
  /** Where harm is suspected: runs without a fault that have this run's timing, or other seeds. */
  readonly sameTiming?: RunFacts | undefined;
  readonly otherSeeds?: readonly RunFacts[];
  /** Where writes are missing: this run with a longer read-back. */
  readonly prolonged?: RunFacts | undefined;
  /** The known bug of Docker without which the variant passes. */
  readonly bug?: QuirkName | undefined;
}

export const requestsEndOf = ({ faultAt, timing }: RunFacts): SimTime => faultAt + timing.lastingNs + timing.afterNs;

export const isLostWrite = ({ detail }: FailedCheck): boolean => detail.startsWith('lost write:');

export const describeCheck = ({ check, detail }: FailedCheck): string => `${check}: ${detail}`;
