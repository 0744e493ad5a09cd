// A sweep, or many scenario files, as a test.

import { EXIT } from '@netreel/errors';
import { sharing } from '@netreel/share';
import { batchConclusion, batchExplanation, batchJson, entryText, sweepConclusion, sweepJson } from '@netreel/reports';
import { openFile, runBatch, runSweep } from '@netreel/requests';
import { listOf, refuse, text } from './option-readers.js';
import { withPackageRunner } from './request-context.js';
import { type BatchOptions, type SweepOptions, withRunRequest } from './run-options.js';
import type { ScenarioOutcome } from './scenario-run.js';

/** The result of {@link runScenarios}: the object that `netreel run --json` prints. */
export interface BatchOutcome {
  /** A failure beyond a limit that was found does not count. */
  readonly verdict: 'held' | 'failed';
  readonly held: number;
  /** The `undecided` runs are among them. */
  readonly failed: number;
  /** The runs without a result. */
  readonly errors: number;
  readonly undecided: number;
  /** A run without a result has an `error` in place of its outcome. */
  readonly runs: readonly (Partial<ScenarioOutcome> & {
    readonly file: string;
    readonly variables?: Readonly<Record<string, string>>;
    readonly error?: string;
  })[];
  /** What the search for a limit has found, for each combination of the other variables. */
  readonly limits?: readonly {
    readonly file?: string;
    readonly variable: string;
    readonly variables: Readonly<Record<string, string>>;
    /** Null if no value has passed. */
    readonly highest: string | null;
    /** The lowest value that has failed. Null if none has. */
    readonly failed: string | null;
    /** No run has failed at `failed`, but one is undecided. */
    readonly isUndecided?: true;
    /** False if a run had no result, which ends the search. */
    readonly isComplete: boolean;
  }[];
}

/** The result of {@link sweep}. */
export interface SweepOutcome extends BatchOutcome {
  /** One for each combination of the variables; the last variable changes fastest. */
  readonly points: readonly {
    readonly variables: Readonly<Record<string, string>>;
    /** By name: a measure over the seeds that have a value, in the unit that their runs give. */
    readonly measures: Readonly<
      Record<
        string,
        {
          readonly median: number;
          readonly min: number;
          readonly max: number;
          readonly count: number;
          /** At 95 %; an end that the runs cannot bound is null. */
          readonly interval?: readonly [number | null, number | null];
        }
      >
    >;
    readonly caveats?: readonly string[];
    readonly failures?: readonly { readonly seed: number; readonly reason: string }[];
    readonly undecided?: readonly { readonly seed: number; readonly reason: string }[];
    readonly missing?: readonly { readonly seed: number; readonly measure: string; readonly reason: string }[];
  }[];
}

/** Runs of which one failed, is undecided or has no result. Thrown by {@link sweep} and {@link runScenarios}. */
export class BatchFailed extends Error {
  override readonly name = 'BatchFailed';

  constructor(
    message: string,
    readonly outcome: BatchOutcome & Partial<Pick<SweepOutcome, 'points'>>,
  ) {
    super(message);
  }
}

/**
 * Runs a scenario for each point and seed of its sweep, and returns the figures. Throws {@link BatchFailed} with the
 * table of the points when a run fails, unless that lies beyond a limit which the sweep has found.
 */
export function sweep(file: string, options: SweepOptions = {}): Promise<SweepOutcome> {
  return withRunRequest('sweep', [file], options, async (context, request) => {
    const opened = openFile(file, sharing(context), request);
    if (opened.sweep.size === 0) refuse(file, 'nothing is swept; give the file or the options a sweep');
    const result = await runSweep(context, opened, request);
    if (result.status === EXIT.held) return sweepJson(result);
    const message = [`${file}:`, sweepConclusion(result), ...batchExplanation(result)].join('\n');
    throw new BatchFailed(withPackageRunner(message), sweepJson(result));
  });
}

/** Runs the scenarios that files, folders and patterns name. Throws {@link BatchFailed} when one fails. */
export async function runScenarios(
  files: string | readonly string[],
  options: BatchOptions = {},
): Promise<BatchOutcome> {
  const names = listOf(text)('files', files);
  if (names.length === 0) refuse('files', 'expected at least one');
  const result = await withRunRequest('runScenarios', names, options, (context, request) =>
    runBatch(context, names, request),
  );
  if (result.status === EXIT.held) return batchJson(result);
  const failed = result.entries.filter(
    ({ ended, isBeyondLimit }) => !isBeyondLimit && (ended instanceof Error || ended.outcome.verdict !== 'held'),
  );
  const message = [...failed.map(entryText), batchConclusion(result), ...batchExplanation(result)].join('\n');
  throw new BatchFailed(withPackageRunner(message), batchJson(result));
}
