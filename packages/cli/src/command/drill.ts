// netreel drill [FILE]: tries each service against each fault, and reports the table.

import { existsSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { EXIT, UserError, mustBeWritable } from '@netreel/errors';
import { DRILL_FAULTS, Drill, type DrillFaultName, type DrillOptions, type DrillResult, DrillScript, WrittenScenario,
  compareTables, slugOf } from '@netreel/explore';
import { netreelLine } from '@netreel/lab';
import { ScenarioText, type Variables, didYouMean, exploreShape, readScenarioFile,
  scenarioOf } from '@netreel/scenario';
import { missedFolders, sharing } from '@netreel/share';
import type { EngineVersion } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { drillJunit } from '../report/drill/junit.js';
import { explanationLines, tableLines } from '../report/drill/terminal.js';
import { type DrillReport, failsDrill, reportOf } from '../report/drill/words.js';
import { ProgressLine, bar, timeLeft } from '../report/progress.js';
import type { CommandContext } from './context.js';
import { readBaseline } from './drill-baseline.js';
import { withFiles, withRuns } from './drill-runs.js';
import { poolFor } from './pool.js';
import { writeReport } from './run-report.js';
import type { OnOptions } from './submit.js';

export interface DrillCommandOptions extends OnOptions {
  readonly service?: readonly string[];
  readonly exclude?: readonly string[];
  readonly fault?: readonly string[];
  /** In nanoseconds of virtual time, as are `within` and `delay`. */
  readonly lasting: number;
  readonly within: number;
  readonly delay: number;
  readonly baseline?: string;
  readonly strict?: boolean;
  readonly seed?: number;
  readonly engine?: EngineVersion;
  readonly images?: readonly string[];
  readonly var?: Variables;
  readonly parallel?: number;
  /** Seconds of wall time that one run may take. */
  readonly runTime?: number;
  readonly record: 'failed' | 'all' | 'none';
  readonly html?: string;
  readonly junit?: string;
  readonly json?: boolean;
}

const DEFAULT_FILE = 'netreel.yaml';
const COMPOSE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
/** The page holds the console's view of so many runs. */
const SHOWN_RUNS_MAX = 12;

export async function drillCommand(context: CommandContext, given: string | undefined,
  options: DrillCommandOptions): Promise<void> {
  const startedMs = Date.now();
  const file = scenarioFile(given);
  for (const report of [options.html, options.junit]) if (report !== undefined) mustBeWritable(report);
  const source = new ScenarioText(file, readScenarioFile(file, options.seed, sharing(context),
    { override: options.engine, vars: options.var }, options.images).text, { seed: options.seed });
  const scenario = scenarioOf(source, options.seed);
  missedFolders(file, scenario).forEach(context.notice);
  const settings = drillOptions(source, options);
  const saved = options.baseline === undefined ? undefined
    : readBaseline(context, options.baseline, settings, options);
  const control = new AbortController();
  const interrupt = (): void => control.abort();
  process.once('SIGINT', interrupt);
  try {
    const result = await runDrill(context, scenario, source, settings, options, control.signal);
    const folder = join(context.paths.home, 'drills', slugOf(scenario.name) || 'scenario');
    const table = { ...result.table, cells: withFiles(result, file, folder) };
    const report = reportOf(table, saved && compareTables(saved, table), options.strict === true);
    const lines = tableLines(report, context.colour && options.json !== true, process.stdout.columns || Infinity);
    (options.json === true ? context.raw.err : context.raw.out)(`${lines.join('\n')}\n`);
    const cells = await withRuns(context, scenario, report, result, options, control.signal);
    await conclude(context, { ...report, cells, wallMs: Date.now() - startedMs }, folder, options);
  } finally {
    process.off('SIGINT', interrupt);
  }
}

/** The file to drill. Who has only a compose file is sent to `init`. */
function scenarioFile(given: string | undefined): string {
  const init = `\`${netreelLine('init')}\``;
  if (given !== undefined && !COMPOSE_FILES.includes(basename(given))) return given;
  if (given === undefined && existsSync(DEFAULT_FILE)) return DEFAULT_FILE;
  const compose = given ?? COMPOSE_FILES.find((name) => existsSync(name));
  throw new UserError(EXIT.wrong, compose === undefined
    ? `there is no ${DEFAULT_FILE} here; name a scenario, or run ${init} beside a compose file`
    : `a drill needs a scenario; ${init} writes ${DEFAULT_FILE} from ${compose}`);
}

function drillOptions(source: ScenarioText, options: DrillCommandOptions): DrillOptions {
  const known = Object.keys(DRILL_FAULTS);
  const unknown = options.fault?.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw new UserError(EXIT.wrong,
      `no fault ${JSON.stringify(unknown)} in a drill; there are ${known.join(', ')}${didYouMean(unknown, known)}`);
  }
  const { targets, hosts } = exploreShape.parse((source.value as { readonly explore?: unknown }).explore ?? {});
  return { lastingNs: options.lasting, withinNs: options.within, delayNs: options.delay,
    faults: options.fault as readonly DrillFaultName[] | undefined, services: options.service ?? targets,
    excluded: options.exclude, hosts, runTimeMs: options.runTime && options.runTime * 1000 };
}

async function runDrill(context: CommandContext, { name, lab }: Scenario, source: ScenarioText, settings: DrillOptions,
  options: DrillCommandOptions, signal: AbortSignal): Promise<DrillResult> {
  const progress = new ProgressLine(context);
  let line = (): string => 'running without a fault';
  let firstMs: number | undefined;
  const advanced = (done: number, all: number): void => {
    const sinceMs = Date.now() - (firstMs ??= Date.now());
    line = () => `${bar(done / all)} ${done}/${all} cells${done < 3 ? '' : `, ${timeLeft(done / all, sinceMs)}`}`;
  };
  const script = new DrillScript(new WrittenScenario(source, lab));
  const pool = await poolFor(context, lab, options);
  // One run can take long, so the line is shown by the clock and not by cells.
  const timer = setInterval(() => progress.show(line), 200);
  try {
    return await new Drill(script, { pool, signal, advanced }, settings).run(name);
  } finally {
    clearInterval(timer);
    progress.end();
    await pool.close();
  }
}

/** Prints what follows the table, and writes the reports. */
async function conclude(context: CommandContext, report: DrillReport, folder: string,
  options: DrillCommandOptions): Promise<void> {
  const write = options.json === true ? context.err : context.out;
  const status = report.interrupted ? EXIT.interrupted : report.verdict === 'held' ? EXIT.held : EXIT.failed;
  const inFolder = (name: string): string => relative(process.cwd(), join(folder, name));
  const [page, table] = [options.html ?? inFolder('index.html'), inFolder('table.json')];
  const json = `${JSON.stringify(report)}\n`;
  write(`${explanationLines(report).join('\n')}\n`);
  context.exit(status);
  // A baseline that was replaced by a worse table would accept it at the next drill.
  const isBaseline = options.baseline !== undefined && resolve(options.baseline) === resolve(table);
  if (!isBaseline) await writeReport(context, status, table, () => json);
  await writeReport(context, status, options.junit, () => drillJunit(report));
  await writeReport(context, status, page, () => pageOf(context, report));
  write(`page     ${page}\n${isBaseline ? '' : `table    ${table}\n`}`);
  if (options.json === true) context.out(json);
}

async function pageOf({ paths }: CommandContext, report: DrillReport): Promise<string> {
  const [{ embeddedConsole }, { drillPage }] =
    await Promise.all([import('@netreel/console'), import('../report/drill/page.js')]);
  const failedFirst = [...report.cells.filter((cell) => failsDrill(report, cell)), ...report.cells];
  const runs = [...new Set(failedFirst.flatMap(({ run }) => run ?? []))].slice(0, SHOWN_RUNS_MAX);
  // Traffic on the map would cost one more execution of each run.
  return drillPage(report, await embeddedConsole(paths, runs, [], { hasTraffic: false }), runs);
}
