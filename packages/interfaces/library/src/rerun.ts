// A stored run, played again as a test.

import { fetchRun, runAgain } from '@netreel/requests';
import { rerunJson } from '@netreel/reports';
import { keepNewest } from './recording.js';
import { type Readers, flag, mustFitTogether, readOptions, text } from './option-readers.js';
import { inNearestHome } from './request-context.js';
import { ScenarioFailed, type ScenarioOutcome } from './scenario-run.js';

/** Options of {@link rerun}: those of `netreel rerun`. */
export interface RerunOptions {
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
}

export const RERUN_READERS = {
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
  return inNearestHome({}, async (context) => {
    const local = read.store === undefined ? run : await fetchRun(context, read.store, run);
    const outcome = rerunJson(await runAgain(context, { ...read, run: local }));
    if (outcome.verdict === 'failed') throw new ScenarioFailed(run, outcome, `netreel rerun ${outcome.run}`);
    keepNewest(context.paths, outcome.run);
    return outcome;
  });
}
