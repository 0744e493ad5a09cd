// What a run of a search is asked for, and what it reports, as data that passes between threads.

import type { CutOffRows } from '@netreel/nodejs';
import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import { type Branch, runTrial } from './trial.js';
import type { Stretch } from './stretches.js';
import type { FailureSignature, Verdict } from './verdict.js';

export interface Job {
  /** What a scenario file holds. */
  readonly scenario: unknown;
  /** Texts of files that it names, such as checks of its own. */
  readonly files: Readonly<Record<string, string>>;
  /** Chance takes another way from a moment on. */
  readonly branch?: Branch;
  /** Nothing else is of interest: the run is over as soon as this has failed. */
  readonly until?: FailureSignature;
  /** It has several schedules, one after the other, and is over when the lab is not whole after one of them. */
  readonly stretches?: readonly Stretch[];
  /** Where programs end that a limit of the machine has ended before. */
  readonly cutOffs?: CutOffRows;
  /** The verdict lists what runs at the end. */
  readonly inventory?: true;
}

/** How it went; or why this is no scenario, as the simpler form of a fault may be none. */
export type Report = Verdict | { readonly refused: string };

export function runJob({ scenario, files, ...options }: Job): Report {
  try {
    return runTrial(scenarioOf(new ScenarioData(scenario, files)), options);
  } catch (error) {
    if (error instanceof UserError) return { refused: error.message };
    throw error;
  }
}
