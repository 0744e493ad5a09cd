// A scenario file as a test.

import type { Outcome } from '@netreel/lab';
import { sharing } from '@netreel/share';
import { openFile, runFile } from '@netreel/requests';
import { resultJson, whyLines } from '@netreel/reports';
import type { FailureCause, FailureMechanism } from './types/cause.js';
import { failedChecks } from './failures.js';
import type { Measurement, Way, WorkloadFigures } from './measure.js';
import { keepNewest } from './recording.js';
import { withPackageRunner } from './request-context.js';
import { type ScenarioOptions, withRunRequest } from './run-options.js';

/** The result of a scenario. */
export interface ScenarioOutcome {
  /** Name of the recording. */
  readonly run: string;
  readonly seed: number;
  readonly verdict: 'held' | 'failed';
  readonly mode: 'embedded' | 'processes';
  /** The hash of all that happened, which is the same in both modes. */
  readonly history: string;
  /** Nanoseconds of virtual time that it took. */
  readonly virtualNs: number;
  /** One for each step that can fail, and for each check; `at`: when it failed, in nanoseconds. */
  readonly checks: readonly {
    readonly name: string;
    /** False if it failed, or is `undecided`. */
    readonly held: boolean;
    readonly detail: string;
    /** Why the run shows neither a failure nor a pass, and how to decide it. */
    readonly undecided?: { readonly reason: string; readonly remedy: string };
    readonly at?: number;
    readonly kind?: string;
    readonly container?: string;
    readonly cause?: FailureCause;
    readonly mechanism?: FailureMechanism;
  }[];
  /** The command that finds the causes, if the budget did not suffice. */
  readonly why?: string;
  /** In the order of the key `measure`. */
  readonly measures?: readonly Measurement[];
  readonly workloads?: readonly WorkloadFigures[];
  /** Between the hosts that talked, if the scenario has measures and links. */
  readonly ways?: readonly Way[];
  /** What the verdict does not cover, such as stand-ins and settings without effect, with what each concerns. */
  readonly caveats?: readonly {
    readonly kind: string;
    readonly detail: string;
    readonly subjects: readonly string[];
    readonly containers?: readonly { readonly host: string; readonly name: string }[];
  }[];
}

/** A scenario with a step or check that failed. Thrown by {@link runScenario} and {@link rerun}. */
export class ScenarioFailed extends Error {
  override readonly name = 'ScenarioFailed';

  /** `file`: the scenario or the stored run; `outcome`: the result of the whole run; `again`: what repeats it. */
  constructor(
    readonly file: string,
    readonly outcome: ScenarioOutcome,
    again: string,
  ) {
    super(
      [
        `${file}: ${outcome.checks.filter(({ held }) => !held).length} of ${outcome.checks.length} checks failed`,
        ...failedChecks(outcome.checks as Outcome['checks']),
        ...whyLines(outcome).map(withPackageRunner),
        withPackageRunner(`again    ${again}`),
        `look     npx --no netreel log ${outcome.run}`,
      ].join('\n  '),
    );
  }
}

/**
 * Runs a scenario file to its end, records it, and returns the result.
 * Throws {@link ScenarioFailed} when a step or a check failed or is undecided, and a {@link UserError} with line
 * and column when the file is wrong.
 */
export function runScenario(file: string, options: ScenarioOptions = {}): Promise<ScenarioOutcome> {
  return withRunRequest('runScenario', [file], options, async (context, request) => {
    const opened = openFile(file, sharing(context), request);
    if (opened.sweep.size > 0) {
      const names = [...opened.sweep.keys()].join(', ');
      context.notice(`${file}: runScenario runs one point of a sweep; give it ${names}, or call sweep`);
    }
    const { ended, reproduce } = await runFile(context, opened, request);
    const outcome = resultJson(ended);
    if (outcome.verdict === 'failed') throw new ScenarioFailed(file, outcome, reproduce);
    keepNewest(context.paths, outcome.run);
    return outcome;
  });
}
