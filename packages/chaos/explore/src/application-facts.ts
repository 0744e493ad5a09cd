// What a search knows of an application before it draws anything.

import type { ExploreShape, ScenarioSource } from '@netreel/scenario';
import type { Moment } from '@netreel/schedules';
import type { FaultSpan, SurveyResult } from '@netreel/trials';
import type { Step } from '@netreel/world';

/** What the file says, and what its runs without faults have shown. */
export interface ApplicationFacts {
  readonly source: ScenarioSource;
  readonly stated: ExploreShape;
  readonly steps: readonly Step[];
  readonly span: FaultSpan;
  readonly survey: SurveyResult;
  readonly hasPrograms: boolean;
  /** Whether programs ran that are no imitations, and what they did. */
  readonly ranPrograms: boolean;
  readonly moments: readonly Moment[];
  /** Whether nothing but the final reads of workloads looks at the lab's end. These wait for all faults. */
  readonly endsWithFinalReads: boolean;
  /** The names of outside services. */
  readonly outside: readonly string[];
}
