// A stored run, played again as a test.

import { fetchRun, runAgain } from '@netreel/requests';
import { rerunJson } from '@netreel/reports';
import { keepNewest } from './recording.js';
import { type Readers, SHARED_READERS, flag, mustFitTogether, readOptions, text } from './option-readers.js';
import { inNearestHome } from './request-context.js';
import type { ScenarioChoices } from './run-options.js';
import { ScenarioFailed, type ScenarioOutcome } from './scenario-run.js';

/** Options of {@link rerun}: those of `netreel rerun`. */
export interface RerunOptions extends ScenarioChoices {
  /** Runs the programs and checks that came with a run from elsewhere, with your rights. */
  readonly trust?: boolean;
  /** Downloads the run from this folder or `s3://BUCKET/PREFIX`. */
  readonly store?: string;
  /** Reads it from the Redis at this URL, or with true from the project's own Redis data. */
  readonly redis?: string | true;
}

/** The result of {@link rerun}: that of the new run. */
export interface RerunOutcome extends ScenarioOutcome {
  /** The full name of the stored run. */
  readonly rerunOf: string;
  /** Whether both runs have one history. */
  readonly equal: boolean;
  /** Absent for a live lab or a test. `before` or `after` is absent where only one run has it. */
  readonly comparison?: {
    /** The checks whose state has changed: `passed`, `failed`, `undecided` or `skipped`. */
    readonly checks: readonly { readonly name: string; readonly before?: string; readonly after?: string }[];
    /** Each measure with one value, and the figures of each workload. */
    readonly figures: readonly {
      readonly name: string;
      readonly unit: string;
      readonly before?: number;
      readonly after?: number;
    }[];
  };
}

const { vars, engine, images, fromEngine } = SHARED_READERS;

export const RERUN_READERS = {
  vars,
  engine,
  images,
  fromEngine,
  trust: flag,
  store: text,
  redis: (key: string, given: unknown): string | true => given === true || text(key, given),
} satisfies Readers<RerunOptions>;

/**
 * Plays the scenario of a stored run on this build, as a new run. Throws {@link ScenarioFailed} when that fails. Of a
 * live lab or a test it plays the inputs, and checks nothing.
 */
export async function rerun(run: string, options: RerunOptions = {}): Promise<RerunOutcome> {
  const read = readOptions('rerun', options, RERUN_READERS);
  mustFitTogether(read);
  return inNearestHome(read, async (context) => {
    const local = read.store === undefined ? run : await fetchRun(context, read.store, run);
    const outcome = rerunJson(await runAgain(context, { ...read, run: local }));
    if (outcome.verdict === 'failed') throw new ScenarioFailed(run, outcome, `netreel rerun ${outcome.run}`);
    keepNewest(context.paths, outcome.run);
    return outcome;
  });
}
