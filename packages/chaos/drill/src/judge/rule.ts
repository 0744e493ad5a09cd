// What a rule declares. Rules go by what happened, never by the name of an image or a column.

import type { Prose } from '@netreel/sim';
import type { Written } from '../facts/subject.js';
import type { JudgedRun } from './cell.js';
import type { Plot } from './growth-words.js';
import type { Migration } from './migration.js';
import type { SymptomKind } from './symptom.js';
import type { TrailPair } from './trail-evidence.js';

export interface Rule {
  /** The name of its file and its example. */
  readonly id: string;
  /** A match is a failure in a cell with such a symptom, and a warning in any other. */
  readonly explains: readonly SymptomKind[];
  /**
   * The rules whose matches follow from this cause. A match hides theirs, and those that they would
   * hide.
   */
  readonly supersedes?: readonly string[];
  /** No other variant of the fault can end better, so none is run. */
  readonly isConclusive?: true;
  /** Only a soak can show it. */
  readonly needsSoak?: true;
  readonly docs: RuleDocs;
  /** Sees every run with a fault, passed or failed. */
  match(facts: JudgedRun): Match[];
}

/** What `netreel explain` prints of a rule. A link to the manual is written `[words](docs/PAGE.md)`. */
export interface RuleDocs {
  /** What happens, in one sentence. */
  readonly summary: string;
  readonly why: string;
  readonly remedy: string;
  /** How the remedy can harm a system that already runs, and what prevents that. */
  readonly caution?: string;
}

/** What a rule has recognised. */
export interface Match {
  /** The service at fault. */
  readonly service: string;
  /** The service that it fails to reach. */
  readonly peer?: string;
  readonly title: Prose;
  readonly evidence: readonly string[];
  readonly trail?: TrailPair;
  readonly plot?: Plot;
  readonly remedy?: string;
  /** How the remedy can harm a system that already runs. */
  readonly caution?: string;
  /** The step that prevents that harm. */
  readonly migration?: Migration;
  /** The service's key in the Compose file that the remedy is about. */
  readonly key?: string;
  readonly override?: Override;
  /** It tells of a risk, and explains nothing that went wrong in this run. */
  readonly isRisk?: true;
  /** The fault lies within this service, so no match for another service supersedes it. */
  readonly isIndependent?: boolean;
}

export type Remedy = Pick<Match, 'remedy' | 'key' | 'override' | 'caution' | 'migration'>;

/** A remedy as a Compose file. */
export interface Override {
  /** Keys of the service at fault. */
  readonly service: Written;
  /** Keys of any services, by their names. */
  readonly services?: Written;
  readonly volumes?: Written;
  readonly networks?: Written;
  /** What is left of the remedy if this change does not help. */
  readonly otherwise?: string;
}
