// What a search has found.

import type { ThreadStack } from '@netreel/lab';
import { type Trial, type WrittenStep, isFault } from '@netreel/schedules';
import type { QuirkName } from '@netreel/sim';
import type { Failure } from '@netreel/trials';
import type { ProvedCause } from '@netreel/views';
import { NESTING, innerStepsOf } from './history/long-replays.js';

/** The ids are those of the finding's scenario. A search looks for no other set of faults, so `or` is empty. */
export type FindingCause = Pick<ProvedCause, 'faults' | 'or' | 'bugs'>;

export interface Located {
  /** As the trial has it, with the suspects beside its operations. */
  readonly failure: Failure;
  /** The latest comes first. */
  readonly stacks?: readonly ThreadStack[];
  readonly stacksProblem?: string;
}

/** A failure with the smallest trial that has it. */
export interface Finding extends Located {
  /** The seed of the schedule that had it. */
  readonly run: number;
  /** The scenario's seed, which holds until the trial sets another. */
  readonly seed: number;
  readonly trial: Trial;
  /** The known bugs that it needs; empty if it happens with all of them fixed. */
  readonly causes: readonly QuirkName[];
  /** Absent unless it was fully shrunk. */
  readonly cause?: FindingCause;
  /** The search was one of a user's programs, and not of Docker's own behaviour. */
  readonly isOfProgram?: true;
  /** Its trial lacks the failure without the setting `strict-disk`. */
  readonly needsStrictDisk?: true;
  /** Faults and commands before shrinking. */
  readonly drawn: number;
  /** Runs until it was found. */
  readonly after: number;
  readonly shrinkRuns: number;
  /** The step that the search's time did not suffice for, or the repetition that failed under measured computing.
   * A storm is neither attributed nor shrunk, nor is a race that any change of timing hides.
   * Without attribution, `causes` says nothing. */
  readonly unfinished?: 'attribution' | 'shrinking' | 'repetition' | 'storm' | 'timing';
}

/** Of a shrunk trial. Undefined if its steps have faults, since shrinking may not have tried to do without them. */
export function causeOf({ steps, meanwhile, bugs }: Trial): FindingCause | undefined {
  if (steps.some(hasFault)) return undefined;
  const ids = new Set<string>();
  for (const { keys } of meanwhile.filter(isFault)) ids.add(String(keys['id'] ?? `fault-${ids.size + 1}`));
  return { faults: [...ids], or: [], bugs };
}

const hasFault = (step: WrittenStep): boolean =>
  'fault' in step || NESTING.some((key) => innerStepsOf(step, key).some(hasFault));
