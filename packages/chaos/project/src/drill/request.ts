// Reads what a drill is asked for, and the scenario that it names.

import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { type DrillFaultName, type DrillPlan, mustBeRule } from '@netreel/drill';
import { EXIT, UserError } from '@netreel/errors';
import { netreelLine } from '@netreel/lab';
import {
  DRILL_FAULT_NAMES,
  IMPACTS,
  type Impact,
  type ProjectSummary,
  ScenarioText,
  type Variables,
  composeFileIn,
  drillShape,
  exploreShape,
  ignoredExperiment,
  projectKeyOf,
  readScenarioFile,
  scenarioOf,
  summariseProject,
} from '@netreel/scenario';
import { sharing } from '@netreel/share';
import type { EngineVersion } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import { WrittenScenario, slugOf } from '@netreel/trials';
import type { Scenario } from '@netreel/world';
import { type ProjectContext, SCENARIO_FILE } from '../context.js';
import { backupPlanOf, columnsWith } from './backup-plan.js';
import { withSoakColumn } from './plans/soak/request.js';
import { type OldVersion, type UpgradeRequest, oldVersionOf, upgradeColumnsOf } from './plans/upgrade/request.js';
import type { CellName } from './results/failed-cells.js';
import type { RunOptions, RunsOptions } from './runs/runs.js';
import { DrillScript } from './runs/script.js';

export interface DrillRequest extends Omit<RunOptions, 'hosts'>, UpgradeRequest {
  readonly file?: string | undefined;
  readonly faults?: readonly string[] | undefined;
  /** The length of a soak. */
  readonly soakNs?: number | undefined;
  readonly baseline?: string | undefined;
  readonly strict?: boolean | undefined;
  /** Only the everyday events, in one run. */
  readonly isQuick?: boolean | undefined;
  readonly failOn?: Impact | undefined;
  /** Only the cells that failed when they last ran. */
  readonly onlyFailed?: boolean | undefined;
  /** Wall time after which no run goes on. */
  readonly timeMs?: number | undefined;
  /** With false, no run of an earlier drill is used, and none is kept. */
  readonly cache?: boolean | undefined;
  readonly shortcuts?: boolean | undefined;
  readonly seed?: number | undefined;
  readonly engine?: EngineVersion | undefined;
  /** Values of `--images`. */
  readonly images?: readonly string[] | undefined;
  readonly vars?: Variables | undefined;
}

export interface DrillOptions extends RunsOptions {
  readonly project: ProjectSummary | undefined;
  readonly triesRemedies: boolean;
  readonly columns: readonly DrillFaultName[];
  /** The columns that the command line has chosen. */
  readonly faults?: readonly DrillFaultName[] | undefined;
  /** Only the everyday events are tried, in one run. */
  readonly isQuick?: boolean | undefined;
  /** Only these cells are run. */
  readonly only?: readonly CellName[] | undefined;
}

export interface PreparedDrill {
  readonly file: string;
  /** The scenario's name, for files. */
  readonly slug: string;
  readonly scenario: Scenario;
  readonly script: DrillScript;
  readonly options: DrillOptions;
  /** Of an upgrade. The scenario then deploys that version. */
  readonly old?: OldVersion | undefined;
}

const COMPOSE_FILE = /^(docker-)?compose\.ya?ml$/;

export function prepareDrill(context: ProjectContext, request: DrillRequest): PreparedDrill {
  const { seed, engine, vars } = request;
  const file = scenarioFile(request.file);
  const chosen = withSoakColumn(request.faults?.map(faultNamed), request.soakNs);
  const ofUpgrade = upgradeColumnsOf(context, request, chosen);
  const faults = ofUpgrade ?? chosen;
  const old = oldVersionOf(context, request, file);
  const mayRestore = faults?.includes('restore') ?? !request.isQuick;
  const scripts = old ? 'upgrade' : mayRestore ? 'backup' : undefined;
  const choices = { override: engine, vars, upgradeFrom: old?.key, scripts } as const;
  const { text } = readScenarioFile(file, seed, sharing(context), choices, request.images);
  const source = new ScenarioText(file, text, { seed, upgradeFrom: old?.key, scripts });
  const scenario = scenarioOf(source, seed);
  ignoredExperiment(source, false).forEach(context.notice);
  const { explore, drill } = source.value as Readonly<Record<string, unknown>>;
  const { targets, hosts } = exploreShape.parse(explore ?? {});
  const shape = drillShape.parse(drill ?? {});
  for (const { rule } of shape.accept) mustBeRule(rule, `${file}: drill.accept: `);
  const project = projectKeyOf(source.value) && summariseProject(source.value, dirname(file), process.env);
  const script = new DrillScript(new WrittenScenario(source, scenario.lab));
  const { lastingNs, delayNs, withinNs } = request;
  const plan: DrillPlan = {
    lastingNs,
    delayNs,
    withinNs,
    idleNs: shape.idle,
    backup: shape.backup && backupPlanOf(shape.backup, project, scenario, file),
    ...(request.upgradeEngine && { engineUpgrade: request.upgradeEngine }),
    ...(request.soakNs && { soakNs: request.soakNs }),
    redeliveryNs: shape.redelivery,
    accepted: shape.accept,
    failOn: request.failOn === undefined ? shape['fail-on'] : impactNamed(request.failOn),
    toleratedLossNs: shape['tolerated-loss'],
    startTimesNs: scenario.lab.startTimes ?? {},
    networks: project?.networks,
    services:
      project?.services
        .filter(({ name }) => !project.selection.tests?.includes(name))
        .map(({ name, settings }) => ({ name, settings })) ?? [],
  };
  const options: DrillOptions = {
    ...request,
    hosts,
    plan,
    project,
    faults,
    columns: columnsWith(plan, faults ?? shape.faults, file),
    services: request.services ?? targets,
    // The cells of an upgrade are the same in a quick drill, which only has fewer of them.
    isQuick: request.isQuick && !ofUpgrade,
    takesShortcuts: request.shortcuts ?? true,
    triesRemedies: !old && shape.remedies,
  };
  return { file, scenario, options, script, old, slug: slugOf(scenario.name) || 'scenario' };
}

/** A user who has only a compose file is sent to `init`. */
function scenarioFile(given: string | undefined): string {
  const init = `\`${netreelLine('init')}\``;
  if (given !== undefined && !COMPOSE_FILE.test(basename(given))) return given;
  if (given === undefined && existsSync(SCENARIO_FILE)) return SCENARIO_FILE;
  const compose = given ?? composeFileIn('.');
  throw new UserError(
    EXIT.wrong,
    compose === undefined
      ? `there is no ${SCENARIO_FILE} here; name a scenario, or run ${init} beside a compose file`
      : `a drill needs a scenario; ${init} writes ${SCENARIO_FILE} from ${compose}`,
  );
}

/** A caller of the library may pass any text. */
function impactNamed(name: Impact): Impact {
  if (IMPACTS.includes(name)) return name;
  throw new UserError(EXIT.wrong, `failOn: expected one of ${IMPACTS.join(', ')}, not ${JSON.stringify(name)}`);
}

function faultNamed(name: string): DrillFaultName {
  const fault = DRILL_FAULT_NAMES.find((each) => each === name);
  if (fault !== undefined) return fault;
  throw new UserError(
    EXIT.wrong,
    `no fault ${JSON.stringify(name)} in a drill; there are `
      + DRILL_FAULT_NAMES.join(', ')
      + didYouMean(name, DRILL_FAULT_NAMES),
  );
}
