// A drill from its scenario file to its report.

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { EXIT, UserError } from '@netreel/errors';
import { type WorkerPool, WrittenScenario, slugOf } from '@netreel/explore';
import { withPinnedImages } from '@netreel/images';
import { netreelLine } from '@netreel/lab';
import { ScenarioText, type Variables, composeFileIn, didYouMean, exploreShape, readScenarioFile, scenarioOf,
  summariseProject } from '@netreel/scenario';
import { missedFolders, sharing } from '@netreel/share';
import type { EngineVersion, LabSpec } from '@netreel/sim';
import { type ProjectContext, SCENARIO_FILE } from '../context.js';
import { requireImages } from '../images/require.js';
import { readBaseline } from './baseline.js';
import { withFiles } from './cell-files.js';
import { compareTables } from './compare.js';
import { Drill, type DrillHost, type DrillOptions, type DrillResult } from './drill.js';
import { DRILL_FAULTS, type DrillFaultName } from './faults.js';
import { type DrillReport, reportOf } from './report.js';
import { DrillScript } from './script.js';

export interface DrillRequest extends Omit<DrillOptions, 'faults' | 'hosts'> {
  readonly file?: string | undefined;
  readonly faults?: readonly string[] | undefined;
  readonly baseline?: string | undefined;
  readonly strict?: boolean | undefined;
  readonly seed?: number | undefined;
  readonly engine?: EngineVersion | undefined;
  /** Values of `--images`. */
  readonly images?: readonly string[] | undefined;
  readonly vars?: Variables | undefined;
}

export interface DrillRunner extends Omit<DrillHost, 'pool'> {
  /** Workers on other machines look for the images that this one lacks. */
  readonly isRemote: boolean;
  openPool(lab: LabSpec): WorkerPool | Promise<WorkerPool>;
}

export interface FinishedDrill extends Omit<DrillResult, 'table'> {
  readonly report: DrillReport;
  readonly lab: LabSpec;
  /** Holds the scenarios of the cells. */
  readonly folder: string;
}

const COMPOSE_FILE = /^(docker-)?compose\.ya?ml$/;

export function drillProject(context: ProjectContext, request: DrillRequest, runner: DrillRunner):
  Promise<FinishedDrill> {
  return withPinnedImages(async () => {
    const { seed, engine, vars, baseline, strict = false } = request;
    const file = scenarioFile(request.file);
    const { text } = readScenarioFile(file, seed, sharing(context), { override: engine, vars }, request.images);
    const source = new ScenarioText(file, text, { seed });
    const scenario = scenarioOf(source, seed);
    const { name, lab } = scenario;
    missedFolders(file, scenario).forEach(context.notice);
    const { compose, explore } = source.value as { readonly compose?: unknown; readonly explore?: unknown };
    const options = optionsOf(request, explore);
    const saved = baseline === undefined ? undefined : readBaseline(context, baseline, options, request.services);
    const script = new DrillScript(new WrittenScenario(source, lab));
    if (compose !== undefined && !runner.isRemote) {
      await requireImages(context, summariseProject(compose, dirname(file), process.env), lab.images, file);
    }
    const pool = await runner.openPool(lab);
    const result = await new Drill(script, { ...runner, pool }, options).run(name).finally(() => pool.close());
    const folder = join(context.paths.home, 'drills', slugOf(name) || 'scenario');
    const table = { ...result.table, cells: withFiles(result, file, folder) };
    return { ...result, lab, folder, report: reportOf(table, saved && compareTables(saved, table), strict) };
  });
}

/** A user who has only a compose file is sent to `init`. */
function scenarioFile(given: string | undefined): string {
  const init = `\`${netreelLine('init')}\``;
  if (given !== undefined && !COMPOSE_FILE.test(basename(given))) return given;
  if (given === undefined && existsSync(SCENARIO_FILE)) return SCENARIO_FILE;
  const compose = given ?? composeFileIn('.');
  throw new UserError(EXIT.wrong, compose === undefined
    ? `there is no ${SCENARIO_FILE} here; name a scenario, or run ${init} beside a compose file`
    : `a drill needs a scenario; ${init} writes ${SCENARIO_FILE} from ${compose}`);
}

function optionsOf(request: DrillRequest, explore: unknown): DrillOptions {
  const known = Object.keys(DRILL_FAULTS);
  const unknown = request.faults?.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw new UserError(EXIT.wrong,
      `no fault ${JSON.stringify(unknown)} in a drill; there are ${known.join(', ')}${didYouMean(unknown, known)}`);
  }
  const { targets, hosts } = exploreShape.parse(explore ?? {});
  const faults = request.faults as readonly DrillFaultName[] | undefined;
  return { ...request, faults, services: request.services ?? targets, hosts };
}
