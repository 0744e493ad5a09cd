// netreel run FILE: runs a scenario, records it and evaluates its checks. Several files make a batch.

import { statSync } from 'node:fs';
import type { EngineVersion } from '@netreel/sim';
import type { Scenario, StepResult } from '@netreel/world';
import { mustBeWritable, EXIT, UserError } from '@netreel/errors';
import { type RunObserver, conductAndRecord, runAndRecord } from '@netreel/lab';
import { ReportRedaction, missedFolders, sharing, unusedEntries } from '@netreel/share';
import type { RunResult } from '@netreel/queue';
import type { Variables } from '@netreel/scenario';
import { runJunit } from '../report/run-junit.js';
import {
  type WorkloadRequests, maskedResult, plottedResult, requestsOf, stepCountOf, stepPrinter,
} from '../report/steps.js';
import { rowOfOutcome } from '../report/sweep/results.js';
import type { CommandContext } from './context.js';
import { openFile } from './file-runs.js';
import { checkRelativeMeasures } from './relative-measures.js';
import { mustKeepSecrets } from './leaving.js';
import {
  prepareReports, reported, reproduceLine, resultJson, runPage, writeCsv, writePlots, writeReport,
} from './run-report.js';
import type { OnOptions } from './submit.js';

export interface RunOptions extends OnOptions {
  readonly mode: 'embedded' | 'processes';
  /** In bytes. */
  readonly maxHistory?: number;
  readonly seed?: number;
  readonly engine?: EngineVersion;
  readonly images?: readonly string[];
  readonly var?: Variables;
  readonly sweep?: readonly string[];
  readonly csv?: string;
  readonly seriesCsv?: string;
  readonly requestsCsv?: string;
  /** A folder. */
  readonly svg?: string;
  readonly json?: boolean;
  /** Every caveat makes a run fail. */
  readonly strict?: boolean;
  /** A file; for a batch, a folder. */
  readonly html?: string;
  readonly junit?: string;
  readonly parallel?: number;
  readonly exclude?: readonly string[];
  readonly store?: string;
  readonly fetch?: boolean;
}

export async function runCommand(context: CommandContext, names: readonly string[],
  options: RunOptions): Promise<void> {
  if (options.maxHistory !== undefined && options.mode !== 'processes') {
    throw new UserError(EXIT.wrong, '--max-history needs --mode processes');
  }
  if (names.length === 1 && options.exclude === undefined && !namesMany(names[0]!)) {
    return runOne(context, names[0]!, options);
  }
  return (await import('./run-batch.js')).runBatch(context, names, options);
}

/** A folder, or a pattern that the shell did not expand. */
function namesMany(name: string): boolean {
  try {
    return statSync(name).isDirectory();
  } catch {
    return /[*?[{]/.test(name);
  }
}

async function runOne(context: CommandContext, file: string, options: RunOptions): Promise<void> {
  const share = sharing(context);
  const opened = openFile(file, share, options);
  prepareReports(options);
  if (options.html !== undefined) mustBeWritable(options.html);
  if (opened.sweep.size > 0) return (await import('./run-sweep.js')).runSweep(context, opened, options);
  const { scenario, text } = opened.first;
  [...missedFolders(file, scenario), ...unusedEntries(scenario)].forEach(context.notice);
  checkRelativeMeasures(opened, Object.keys(options.var ?? {})).forEach(context.notice);
  const redaction = new ReportRedaction(scenario);
  mustKeepSecrets(redaction, options);
  // With --json, standard output holds only the object.
  const write = options.json === true ? context.err : context.out;
  const steps = stepPrinter(context, stepCountOf(scenario), options.json);
  const results: StepResult[] = [];
  const requests: WorkloadRequests[] = [];
  const ran = reported(await execute(context, scenario, text, options, {
    ...steps,
    notice: redaction.before(steps.notice),
    result: (raw) => {
      const result = ((options.html ?? options.svg) === undefined ? maskedResult : plottedResult)(raw, redaction);
      results.push(result);
      if (options.requestsCsv !== undefined) requests.push(...requestsOf(raw, redaction));
      steps.result(result);
    } }).catch(redaction.rethrow), options, redaction);
  // Steps may have fetched images that are newer than the lab.
  share.chooseDate?.({ lab: scenario.lab, text, mayAdvance: false, projectImages: [] });
  const { outcome, worker, store } = ran;
  const reproduce = reproduceLine(file, outcome, options, redaction);
  write(`${steps.summary(outcome, reproduce).join('\n')}\n`);
  if (worker !== undefined) write(`worker   ${worker}\n`);
  if (store !== undefined) write(`store    ${store}\n`);
  if (options.json === true) context.out(`${JSON.stringify({ ...resultJson(ran), steps: steps.outputs() })}\n`);
  const status = outcome.verdict === 'held' ? EXIT.held : EXIT.failed;
  context.exit(status);
  await writeReport(context, status, options.junit, () => runJunit([{ name: scenario.name, outcome, reproduce }]));
  await writeCsv(context, status, options, () => [{ ...rowOfOutcome(outcome), requests }]);
  await writePlots(context, status, options.svg,
    async () => (await import('../report/run-plots.js')).runPlots(results, outcome));
  await writeReport(context, status, options.html,
    () => runPage(context, { ...scenario, outcome, results, reproduce }, redaction));
}

async function execute(context: CommandContext, scenario: Scenario, text: string, options: RunOptions,
  observer: RunObserver): Promise<RunResult> {
  const { mode, maxHistory: historyBytesMax } = options;
  if (options.on === undefined && options.store === undefined) {
    const record = mode === 'embedded' ? runAndRecord : conductAndRecord;
    return { outcome: await record({ ...context, historyBytesMax }, scenario, text, observer) };
  }
  const runner = await (await import('./runner.js')).openRunner(context, options);
  const { name, lab } = scenario;
  return runner.run({ kind: 'run', name, lab, text, mode, steps: true, historyBytesMax }, (progress) => {
    if (progress.type === 'step') observer.result(progress.result);
    else if (progress.type === 'notice') observer.notice(progress.text);
  }).finally(() => runner.close());
}
