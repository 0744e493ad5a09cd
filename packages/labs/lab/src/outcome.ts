// How a run ended: what `--json` prints and what the journal keeps beside the history.

import { writeDuration } from '@netreel/sim';
import type { Anomaly, Doubt, Evidence } from '@netreel/checkers';
import type { CaveatGroup, ExplainedCheck, FaultHits, Figures, RequestTimeline, StartFailure } from '@netreel/views';
import type { StepResult } from '@netreel/world';

/** `unfinished`: not every step ended. The others are the keys of a scenario that ask for a check. */
export type FailureKind = StartFailure | 'unfinished' | 'step' | 'workload' | 'availability' | 'always' | 'eventually'
  | 'never' | 'sometimes' | 'measure';

/** A check as JSON. `jsonOfCheck` writes it. */
export interface CheckOutcome extends ExplainedCheck {
  readonly name: string;
  /** With `undecided` and `skipped`, the JSON of its state. Read them by `stateOf`. */
  readonly held: boolean;
  readonly detail: string;
  /** Set if it did not hold, except in runs of releases up to 0.2.0. */
  readonly kind?: FailureKind;
  /** The number of a failed command, from 1. */
  readonly step?: number;
  /** The programs of a command that a stand-in did not run. */
  readonly skipped?: readonly string[];
  /** The container at fault, where one is known. */
  readonly container?: string;
  /** When it stopped to hold, in virtual time. */
  readonly at?: number;
  /** What led there, the last first: `NODE/SEQUENCE what happened`. */
  readonly because?: readonly string[];
  /** For the check of a workload: the operations that contradict each other. */
  readonly anomaly?: Anomaly;
  /** For the availability of a test service: too many of its runs have failed. */
  readonly isOfTests?: true;
  /** Set if the run shows neither a failure nor a pass. */
  readonly undecided?: Pick<Doubt, 'reason' | 'remedy'>;
  /** For the check of a workload that passed: what it rests on, also as a sentence. */
  readonly evidence?: Evidence & { readonly text: string };
}

/** The object on the last line of `--json`. */
export interface Outcome extends Figures {
  readonly run: string;
  readonly seed: number;
  readonly mode: 'embedded' | 'processes';
  readonly verdict: 'held' | 'failed';
  readonly virtualNs: number;
  readonly wallMs: number;
  readonly events: number;
  readonly frames: number;
  readonly history: string;
  readonly checks: readonly CheckOutcome[];
  /** What the verdict does not cover. Absent for nothing, and in runs of release 0.1.0. */
  readonly caveats?: readonly CaveatGroup[];
  /** In the order in which they began. Absent for none, and in runs of releases up to 0.11.0. */
  readonly faults?: readonly FaultHits[];
  /** With measured computing, the seed alone does not repeat the run. */
  readonly computing?: 'measured';
  /** The command that finds the causes which the budget has left open. It is not stored. */
  readonly why?: string;
  /** Of the slowest and the failed requests. They come with the causes, and are not stored. */
  readonly timelines?: readonly RequestTimeline[];
  /** What real programs sent into a live lab; absent for nothing. */
  readonly realBytes?: number;
}

/** Whether a stored summary is whole. A shared journal may hold anything. */
export function isOutcome(summary: unknown): summary is Outcome {
  const { verdict, virtualNs, events, history, checks } = (summary ?? {}) as Partial<Outcome>;
  return (verdict === 'held' || verdict === 'failed') && typeof virtualNs === 'number' && typeof events === 'number'
    && typeof history === 'string' && Array.isArray(checks);
}

/** Why a check is undecided, and how to decide it. No lines for another check. */
export const doubtLines = ({ undecided }: Pick<CheckOutcome, 'undecided'>): string[] =>
  undecided === undefined ? [] : [`undecided, since ${undecided.reason}`, `to decide it, ${undecided.remedy}`];

/** What a check that has not passed says, without its name. */
export const complaintOf = (check: Pick<CheckOutcome, 'detail' | 'undecided'>): string =>
  [check.detail, ...doubtLines(check)].join('; ');

/** Empty unless a stand-in has skipped a program of the step. */
export const skipText = ({ skipped }: Pick<StepResult, 'skipped'>): string =>
  skipped === undefined ? '' : `a stand-in did not run ${skipped.join(', ')}`;

/** One line that names a step: its title, or its command. */
export function stepNameOf({ step }: Pick<StepResult, 'step'>): string {
  if (step.title !== '') return String(step.title);
  switch (step.kind) {
    case 'command': return step.workload === undefined ? step.label ?? `${step.host}: ${step.command}`
      : `workload ${step.workload.name}`;
    case 'fault': return step.leader === undefined ? `fault ${step.rules.map((rule) => rule.id).join(', ')}`
      : `fault ${step.leader.fault} on ${step.leader.member ?? 'nobody'}, the leader of ${step.leader.group}`;
    case 'lift': return `lift ${step.ids.join(', ')}`;
    case 'seed': return `seed ${step.seed}`;
    case 'wait': return 'wait';
    case 'gather': return 'until all have ended';
    case 'phase': return step.name;
    case 'check': return `${step.checks.map((check) => check.name).join(', ')} within ${writeDuration(step.withinNs)}`;
  }
}
