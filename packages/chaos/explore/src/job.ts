// The request for a trial and its report, as JSON that passes between threads, processes and machines.

import type { SequenceOrder, WatchOrder } from '@netreel/drill';
import type { CutOffRows } from '@netreel/guests';
import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import type { SimTime } from '@netreel/sim';
import { type Branch, runTrial } from './trial.js';
import type { Phase } from './phases.js';
import type { StackOrder } from './stack-probe.js';
import type { FailureSignature, Verdict } from './verdict.js';

export interface Job {
  /** The parsed contents of a scenario file. */
  readonly scenario: unknown;
  /** The texts of the files that the scenario names, such as custom checks. */
  readonly files: Readonly<Record<string, string>>;
  /** Changes the seed from a moment on. */
  readonly branch?: Branch;
  /** The trial ends as soon as this failure occurs. */
  readonly until?: FailureSignature;
  /** The trial's schedules. It ends after the first one from which the lab does not recover. */
  readonly phases?: readonly Phase[];
  /** The recorded kills that the trial repeats. */
  readonly cutOffs?: CutOffRows;
  /** The verdict lists what runs at the end. */
  readonly inventory?: true;
  /** The trial is a run of a drill, and the verdict has an observation. */
  readonly drill?: WatchOrder | SequenceOrder;
  /** The number of written steps before the first workload. Other jobs share these, and differ in later ones. */
  readonly setupSteps?: number;
  /** The verdict says when the servers are up in this span, and what runs at its end. */
  readonly survey?: readonly [SimTime, SimTime];
  /** The verdict has a sample of the moments in this span, from the first `meanwhile` step on. */
  readonly moments?: readonly [SimTime, SimTime];
  /** The verdict has these stacks of real programs, and the times of all stalls. */
  readonly stacks?: StackOrder;
  /** Wall time that each of its schedules may take. */
  readonly limitMs?: number;
}

/** The verdict, or the reason why the scenario is invalid. Shrinking can produce an invalid fault. */
export type Report = Verdict | { readonly refused: string };

export function runJob({ scenario, files, ...options }: Job): Report {
  return orRefused(() => runTrial(scenarioOf(new ScenarioData(scenario, files)), options));
}

export function orRefused<T>(work: () => T): T | { readonly refused: string } {
  try {
    return work();
  } catch (error) {
    if (error instanceof UserError) return { refused: error.message };
    throw error;
  }
}
