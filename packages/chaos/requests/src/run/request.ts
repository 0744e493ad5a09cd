// What a run of scenario files is asked for: of one file, of its sweep, or of a batch.

import { EXIT, UserError } from '@netreel/errors';
import type { RunObserver } from '@netreel/lab';
import type { Variables } from '@netreel/scenario';
import type { EngineVersion } from '@netreel/sim';
import { type CauseChoice, causeChoiceOf } from '@netreel/trials';
import type { Reports } from '../context.js';
import type { OnOptions } from '../remote/submit.js';
import type { BatchResult } from './batch-result.js';
import type { FileResult } from './run-file.js';
import type { SweepResult } from './run-sweep.js';

/** What replaces the choices of a scenario file. */
export interface LabChoices {
  readonly engine?: EngineVersion | undefined;
  /** Values of `--images`. */
  readonly images?: readonly string[] | undefined;
  readonly vars?: Variables | undefined;
}

export interface RunRequest extends LabChoices, OnOptions {
  /** Default: `embedded`. */
  readonly mode?: 'embedded' | 'processes' | undefined;
  /** In bytes. */
  readonly maxHistory?: number | undefined;
  readonly seed?: number | undefined;
  /** By variable, or for `seed`: a list of values, or a range. */
  readonly sweep?: Readonly<Record<string, string | readonly string[]>> | undefined;
  /** Every caveat makes a run fail. */
  readonly strict?: boolean | undefined;
  /** When the causes of failed checks are looked for. Default: NETREEL_CAUSE, or `auto`. */
  readonly cause?: CauseChoice | undefined;
  readonly parallel?: number | undefined;
  /** Files, folders and patterns that a batch leaves out. */
  readonly exclude?: readonly string[] | undefined;
  readonly store?: string | undefined;
  /** With false, histories stay in the workers' store. */
  readonly fetch?: boolean | undefined;
  readonly reports: RunReports;
}

export interface RunReports extends Reports<FileResult | SweepResult | BatchResult> {
  /** Whether results need the numbers of their workloads' plots. */
  readonly needsPlots: boolean;
  /** Whether results need each request of their workloads. */
  readonly needsRequests: boolean;
  /** Called before a single run. What it returns sees that run, if it is in this process. */
  watchRun(): Promise<Pick<RunObserver, 'began' | 'committed'> | undefined>;
}

export function checkRequest({ maxHistory, mode, cause }: RunRequest): void {
  causeChoiceOf(cause);
  if (maxHistory !== undefined && mode !== 'processes') {
    throw new UserError(EXIT.wrong, '--max-history needs --mode processes');
  }
}
