// What a search is asked for, and what it comes to.

import { EXIT, UserError } from '@netreel/errors';
import {
  type Finding,
  type FindingRecord,
  STRATEGIES,
  type SearchState,
  type SearchedScenario,
  type StrategyName,
  type Surroundings,
  type UndecidedGroup,
} from '@netreel/explore';
import type { Outcome } from '@netreel/lab';
import type { ScenarioSource } from '@netreel/scenario';
import type { ReportRedaction } from '@netreel/share';
import type { LabSpec } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import type { WorkerPool } from '@netreel/trials';
import type { Reports } from '../context.js';
import type { OnOptions } from '../remote/submit.js';
import type { LabChoices } from '../run/request.js';
import type { RunSteps } from '../run/step-results.js';
import type { CoverageResult } from './coverage.js';

export interface SearchRequest extends LabChoices, OnOptions {
  /** A scenario file, the folder of a harness, or what stands for a test's function. */
  readonly subject: string | SearchedFunction;
  readonly runs: number;
  /** Of the first schedule. */
  readonly seed: number;
  /** Wall time for the whole search, shrinking included. */
  readonly timeMs?: number | undefined;
  /** Wall time for one schedule. */
  readonly runTimeMs?: number | undefined;
  /** Every caveat makes the search fail. */
  readonly strict?: boolean | undefined;
  readonly parallel?: number | undefined;
  /** Bugs of Docker that no run has: those that are known already make room for others. */
  readonly fixed?: readonly string[] | undefined;
  readonly stopAtFirst?: boolean | undefined;
  /** With false, failures stay as they were found. */
  readonly shrink?: boolean | undefined;
  readonly strategies?: readonly string[] | undefined;
  /** The functions of real programs are counted. */
  readonly coverage?: boolean | undefined;
  /** With false, no run of a finding is recorded. */
  readonly record?: boolean | undefined;
  /** The folder for the scenarios that fail. */
  readonly out?: string | undefined;
  readonly reports: Reports<SearchResult>;
}

/** Its pool calls the function. */
export interface SearchedFunction {
  readonly source: ScenarioSource;
  readonly written: SearchedScenario;
  readonly lab: LabSpec;
  readonly pool: WorkerPool;
}

/** Texts and findings are masked. */
export interface SearchObserver {
  /** Called once the pool is open. */
  began?(): void;
  isInterrupted?(): boolean;
  /** What will be hit and spared. */
  note(text: string): void;
  ran?(progress: { readonly runs: number; readonly runsPerSecond: number; readonly search: SearchState }): void;
  shrinking?(failure: string, tries: number): void;
  /** Called before the run of a finding is recorded. */
  recording?(): void;
  /** Only a file's finding has a record. `unmasked` can be run again. */
  found(finding: Finding, record: FindingRecord | undefined, unmasked: Finding): void | Promise<void>;
  /** Called before the reports are written. */
  ended?(result: SearchResult): void;
}

/** The recorded run of a finding that plays a window of a history. It is masked. */
export interface ReplayedRun extends Pick<RunSteps, 'lab' | 'results'> {
  readonly check: string;
  readonly outcome: Outcome;
  readonly surroundings?: readonly Surroundings[];
}

/** It is not masked yet. */
export interface SearchResult {
  /** The exit status. */
  readonly status: number;
  readonly search: SearchState;
  readonly redaction: ReportRedaction;
  /** The name of its record in the home folder. A function has none. */
  readonly id: string | undefined;
  /** In the order of the search's findings; empty for a function. */
  readonly records: readonly FindingRecord[];
  readonly replayedRuns: readonly ReplayedRun[];
  /** `file` is the scenario of a group's first run. */
  readonly undecided: readonly (UndecidedGroup & { readonly file?: string })[];
  /** The requested strategies that made no run. */
  readonly idleStrategies: readonly string[];
  readonly functions: CoverageResult | undefined;
  readonly runsPerSecond: number;
  readonly isInterrupted: boolean;
  /** It is strict, and its runs have caveats. */
  readonly isRefused: boolean;
}

export function strategiesOf({ strategies }: Pick<SearchRequest, 'strategies'>): readonly StrategyName[] | undefined {
  const unknown = strategies?.find((name) => !Object.hasOwn(STRATEGIES, name));
  if (unknown === undefined) return strategies as readonly StrategyName[] | undefined;
  const names = Object.keys(STRATEGIES);
  throw new UserError(
    EXIT.wrong,
    `--strategy: ${JSON.stringify(unknown)} is none of ${names.join(', ')}${didYouMean(unknown, names)}`,
  );
}
