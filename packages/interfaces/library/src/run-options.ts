// The options of `netreel run`, as a test gives them.

import type { RequestContext, RunRequest } from '@netreel/requests';
import { mustReplaceOnlyTheirKind, runReports } from '@netreel/reports';
import { CAUSE_CHOICES } from '@netreel/trials';
import type { Duration } from './duration.js';
import {
  type Readers,
  SHARED_READERS,
  byName,
  bytes,
  flag,
  listOf,
  mustFitTogether,
  oneOf,
  readOptions,
  refuse,
  scalar,
  text,
  whole,
} from './option-readers.js';
import { inNearestHome } from './request-context.js';

/** Values for the variables of a scenario, by name. */
export type Vars = Readonly<Record<string, string | number | boolean>>;

/** What replaces the choices of a scenario file. */
export interface ScenarioChoices {
  readonly vars?: Vars;
  /** The version of Docker Engine on every host, such as 29. */
  readonly engine?: string | number;
  /** `real`, `simulated`, `any`, `NAME=real`, `NAME=simulated`, or a file that describes images. */
  readonly images?: string | readonly string[];
  /** The Docker engine in which real images are looked for first, or `none`. It holds for the whole process. */
  readonly fromEngine?: string;
}

/** For runs on the workers of a queue. */
export interface WorkerOptions {
  /** The URL of their Redis. */
  readonly on?: string;
  /** 1 runs first, 100 last. */
  readonly priority?: number;
  /** How long to wait while no worker is available: 5m by default. */
  readonly wait?: Duration;
  /** Lets secret files, passwords and tokens go to workers, to a store, or into the findings in `out`. */
  readonly withSecrets?: boolean;
}

/** Options of {@link runScenario}: those of `netreel run`, with the same defaults. */
export interface ScenarioOptions extends ScenarioChoices, WorkerOptions {
  readonly seed?: number;
  /** `processes` runs one process for each host, over NATS and Redis. */
  readonly mode?: 'embedded' | 'processes';
  /** With `processes`: a run fails when its history has this size, in bytes or such as `'500MB'`. */
  readonly maxHistory?: number | string;
  /** Also fails for what the verdict does not cover, such as a stand-in. */
  readonly strict?: boolean;
  /** When a failed run is repeated to prove its cause. Default: `NETREEL_CAUSE`, else `auto`, which has a budget. */
  readonly cause?: 'auto' | 'always' | 'never';
  /** A file for the page; for {@link runScenarios}, a folder. Reports are also written after a failure. */
  readonly html?: string;
  /** A folder for the plots. */
  readonly svg?: string;
  readonly junit?: string;
  /** A file with a row for each run. */
  readonly csv?: string;
  /** A file with a row for each value of each series. */
  readonly seriesCsv?: string;
  /** A file with a row for each request of each workload. */
  readonly requestsCsv?: string;
  /** Also uploads each run to this folder or `s3://BUCKET/PREFIX`. */
  readonly store?: string;
  /** With `store`: masks the secrets of stored runs. */
  readonly withoutSecrets?: boolean;
  /** With `on`: false leaves the histories in the workers' store. */
  readonly fetch?: boolean;
}

/** Options of {@link sweep}. */
export interface SweepOptions extends ScenarioOptions {
  /** By variable, or for `seed`: a list of values, or a range such as `'1..5'`. It adds to the file's own sweep. */
  readonly sweep?: Readonly<Record<string, string | readonly (string | number | boolean)[]>>;
  /** Concurrent runs. Default: the number of cores. */
  readonly parallel?: number;
}

/** Options of {@link runScenarios}. */
export interface BatchOptions extends SweepOptions {
  /** Files, folders and patterns that are left out. */
  readonly exclude?: readonly string[];
}

const SCENARIO_READERS = {
  ...SHARED_READERS,
  seed: whole(0),
  mode: oneOf(['embedded', 'processes'] as const),
  maxHistory: bytes,
  strict: flag,
  cause: oneOf(CAUSE_CHOICES),
  html: text,
  svg: text,
  junit: text,
  csv: text,
  seriesCsv: text,
  requestsCsv: text,
  store: text,
  withoutSecrets: flag,
  fetch: flag,
} satisfies Readers<ScenarioOptions>;

const SWEEP_READERS = {
  ...SCENARIO_READERS,
  sweep: byName((key, given) => (Array.isArray(given) ? listOf(scalar) : scalar)(key, given)),
  parallel: whole(1, 1024),
} satisfies Readers<SweepOptions>;

const BATCH_READERS = { ...SWEEP_READERS, exclude: listOf(text) } satisfies Readers<BatchOptions>;

export const RUN_READERS: Readonly<Record<'runScenario' | 'sweep' | 'runScenarios', object>> = {
  runScenario: SCENARIO_READERS,
  sweep: SWEEP_READERS,
  runScenarios: BATCH_READERS,
};

const OUTPUTS = [
  ['html', 'page'],
  ['junit', 'junit'],
  ['csv', 'runsCsv'],
  ['seriesCsv', 'seriesCsv'],
  ['requestsCsv', 'requestsCsv'],
] as const;

/** @internal */
export async function withRunRequest<T>(
  caller: keyof typeof RUN_READERS,
  files: readonly string[],
  options: BatchOptions,
  work: (context: RequestContext, request: RunRequest) => Promise<T>,
): Promise<T> {
  const read = readOptions(caller, options, RUN_READERS[caller] as typeof BATCH_READERS);
  mustFitTogether(read);
  if (read.on !== undefined && read.parallel !== undefined) refuse('parallel', 'it cannot be used with on');
  const outputs = OUTPUTS.flatMap(([option, kind]) => (read[option] ? { option, kind, path: read[option] } : []));
  mustReplaceOnlyTheirKind(outputs, files);
  return inNearestHome(read, (context) => work(context, { ...read, reports: runReports(context, read) }));
}
