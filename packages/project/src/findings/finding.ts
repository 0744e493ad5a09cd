// A finding is a cause, with its evidence from the history and its remedy.

import type { Observation } from '@netreel/explore';
import type { QuirkName } from '@netreel/sim';
import type { Timing } from '../drill/script.js';
import type { Subject, Variant, Written } from '../drill/subject.js';
import type { Cell } from '../drill/table.js';

/** One run, as a rule sees it. */
export interface RunFacts extends Subject {
  readonly cell: Cell;
  readonly seen: Observation;
  readonly timing: Timing;
  readonly variant: Variant;
  /** The known bug of Docker without which the cell passes. */
  readonly bug?: QuirkName | undefined;
}

/** What a rule has recognised. */
export interface Match {
  /** The service at fault. */
  readonly service: string;
  /** The service that it fails to reach. */
  readonly peer?: string;
  readonly title: string;
  readonly evidence: readonly string[];
  readonly remedy?: string;
  /** The service's key in the Compose file that the remedy is about. */
  readonly key?: string;
  /** The remedy as a Compose file. */
  readonly override?: { readonly service: Written; readonly volumes?: Written };
}

/** A warning costs requests, but the system recovers. */
export type Severity = 'failure' | 'warning';

export type Rule = (facts: RunFacts) => Match[];

export interface Cause extends Match {
  /** The name of its rule, or `unexplained`. */
  readonly rule: string;
  readonly severity: Severity;
}

export interface Finding extends Cause {
  readonly cells: readonly Pick<Cell, 'service' | 'fault'>[];
  /** The variant that the evidence is from, and its scenario. */
  readonly action: string;
  readonly file?: string | undefined;
  /** Where to apply the remedy. */
  readonly location?: { readonly file: string; readonly line: number } | undefined;
  readonly trial?: RemedyTrial;
}

/** The cells of a finding, run again with the overrides of all findings. */
export interface RemedyTrial {
  /** Whether the cause is gone from all of them. */
  readonly helps: boolean;
  readonly passed: number;
  /** The causes that only show with the remedy. */
  readonly uncovered: readonly Cause[];
  /** Why the cells could not be run. */
  readonly obstacle?: string;
}

/** Equal for the causes of one finding. */
export const keyOf = ({ rule, service, peer = '' }: Cause): string => `${rule} ${service} ${peer}`;
