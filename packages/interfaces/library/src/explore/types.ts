// What a test gives to `explore`, and what it gets back.

import type { Duration } from '../duration.js';
import type { Lab } from '../lab.js';
import type { LabOptions } from '../options.js';
import type { ScenarioChoices, Vars, WorkerOptions } from '../run-options.js';
import type { ScenarioOutcome } from '../scenario-run.js';
import type { FailureCause, FailureMechanism } from '../types/cause.js';

/**
 * Sets an application up, waits with {@link Lab.wait}, and throws if it is then not as it must be. It is called once
 * for each run, and may depend on nothing but its lab and `vars`.
 */
export type Experiment = (lab: Lab, vars: Vars) => Promise<unknown>;

/** Options of {@link explore}. `engine`, `images` and the options of workers are for a file. */
export interface ExploreOptions extends ScenarioChoices, WorkerOptions {
  /** The number of schedules: 100 by default. */
  readonly runs?: number;
  /** The seed of the first schedule; later ones count up from it. 1 by default. */
  readonly seed?: number;
  /** Whether the first finding ends the search: true by default. */
  readonly stopAtFirst?: boolean;
  /** A limit of wall time, shrinking included. */
  readonly time?: Duration;
  /** Values for the variables of a scenario, or for the second parameter of a function. */
  readonly vars?: Vars;
  /** Also fails for what the verdicts do not cover, such as a stand-in. */
  readonly strict?: boolean;
  /** Only these strategies, such as `crash-points` or `chase`. */
  readonly strategy?: string | readonly string[];
  /** Known bugs of Docker that are switched off in every run. */
  readonly fixed?: readonly string[];
  /** With false, failures stay as they were found. */
  readonly shrink?: boolean;
  /** Counts which functions of the real images' programs run. */
  readonly coverage?: boolean;
  /** For a file: a limit of wall time for one schedule. */
  readonly runTime?: Duration;
  /** For a file: concurrent runs; 0 runs them in this thread. Default: the number of cores. */
  readonly parallel?: number;
  /** For a file: with false, no run of a finding is recorded. */
  readonly record?: boolean;
  /** For a file: the folder for the failing scenarios. */
  readonly out?: string;
  /** For a file: a page with the findings and their runs. */
  readonly html?: string;
  /** For a function: the lab that it gets. */
  readonly lab?: LabOptions;
  /** For a function: what a scenario says under its key `explore`, such as `{ targets: ['db'] }`. */
  readonly explore?: Readonly<Record<string, unknown>>;
}

/** The result of a search that found nothing. */
export interface ExploreOutcome {
  /** The number of schedules that ran. */
  readonly runs: number;
  /** The lines with which `netreel explore` ends. If one begins with `!`, they are also a warning of the process. */
  readonly conclusion: string;
  /** By kind of fault: the runs in which it has hit something. */
  readonly faults: Readonly<Record<string, number>>;
  /** By strategy: what it has run. */
  readonly strategies: Readonly<Record<string, { readonly runs: number }>>;
  /** The runs that were not judged, since their set-up failed or lasted into the faults. */
  readonly spoiltSetUps: number;
  /** For a replay that is longer than the work. The pass says nothing about its rest. */
  readonly history?: PlayedHistory;
  /** With `coverage`. `neverRan` is the file that lists the functions which never ran. */
  readonly functions?: {
    readonly files: readonly { readonly file: string; readonly ran: number; readonly functions: number }[];
    readonly neverRan: string | null;
  };
  /** What was hit and spared, and which checks passed only late. */
  readonly notes: readonly string[];
  /** The `sometimes` and `reachable` assertions that held in no run. */
  readonly neverReached: readonly string[];
  /** All assertions of the programs, those never reached first. */
  readonly properties: readonly Property[];
  /** What the verdicts do not cover. */
  readonly caveats: NonNullable<ScenarioOutcome['caveats']>;
  /** Always empty, since an undecided run fails the search. */
  readonly undecided: readonly UndecidedRuns[];
}

/** What a search has played of a long replay. */
export interface PlayedHistory {
  readonly files: readonly string[];
  readonly lengthNs: number;
  readonly playedNs: number;
  /** From 0 to 1. */
  readonly share: number;
  /** The length of the longest window. */
  readonly windowNs: number;
  /** The runs whose window met the work. */
  readonly windows: number;
  /** The runs whose window, or all of whose outages, met no traffic. They count as not played. */
  readonly missedWindows: number;
  readonly played: WorstOfHistory;
  readonly rest: WorstOfHistory;
}

/** The worst figures of a part of a history. One that it does not record is absent. */
export interface WorstOfHistory {
  readonly roundTripNs?: number;
  readonly delayNs?: number;
  /** The share of packets lost in the time of one window, from 0 to 1. */
  readonly loss?: number;
  readonly bitsPerSecond?: number;
  /** An outage or a downtime counts as played only if one window had all of it. */
  readonly outageNs?: number;
  readonly downtimeNs?: number;
}

/** What the runs of a search have shown of one assertion. */
export interface Property {
  /** Its message. */
  readonly name: string;
  /** Such as `always` or `sometimes`. */
  readonly kind: string;
  readonly status: 'passed' | 'failed' | 'never reached';
  /** The number of runs that reached it, including the one without faults. */
  readonly runs: number;
}

/** The runs in which one check was undecided for one reason. They are no findings, and are not shrunk. */
export interface UndecidedRuns {
  readonly check: string;
  /** The anomaly of the first run. */
  readonly detail: string;
  /** Why it shows neither a failure nor a pass. */
  readonly reason: string;
  /** How to get a decision. */
  readonly remedy: string;
  /** The number of schedules, which leaves out the run without faults. */
  readonly runs: number;
  /** The faults and commands of the first run, one line each. */
  readonly schedule: readonly string[];
  /** All of this but the schedule, for people. */
  readonly text: string;
}

/** A failure with the smallest schedule that has it. */
export interface Finding {
  /** The check, step or assertion that failed. */
  readonly check: string;
  /** What was wrong. */
  readonly detail: string;
  /** The faults and commands, one line each. */
  readonly schedule: readonly string[];
  /** Absent unless it was fully shrunk. `faults` are those of `schedule`. */
  readonly cause?: Pick<FailureCause, 'faults' | 'or' | 'bugs'>;
  /** Absent for a search of a function, and if the history shows none. */
  readonly mechanism?: FailureMechanism;
  /** The command that repeats it. */
  readonly again: string;
  /** Name of its recording. */
  readonly run?: string;
  /** All of this, for people. */
  readonly text: string;
}

/** A search that found something, has undecided runs, or is strict and has caveats. Thrown by {@link explore}. */
export class ExploreFailed extends Error {
  override readonly name = 'ExploreFailed';

  /** `runs`: the number of schedules that ran; `conclusion`: the lines with which `netreel explore` ends. */
  constructor(
    readonly findings: readonly Finding[],
    readonly runs: number,
    readonly undecided: readonly UndecidedRuns[] = [],
    readonly properties: readonly Property[] = [],
    readonly conclusion = '',
  ) {
    super(
      [
        `${findings.length} found in ${runs} ${runs === 1 ? 'run' : 'runs'}`,
        ...[...findings, ...undecided].map(({ text }) => text),
        conclusion,
      ]
        .join('\n')
        .trimEnd(),
    );
  }
}
