// A scenario file as a Scenario, or one line that says what is wrong, where, and what was expected.

import { createHash } from 'node:crypto';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { MESSAGE_KINDS, type NetworkHistory, type PackedSeries } from '@netreel/host';
import { choices, didYouMean } from '@netreel/text';
import { type OwnCode, type Scenario, type Step, isWorkload } from '@netreel/world';
import { stringify } from 'yaml';
import { UserError } from '@netreel/errors';
import { defaultEngine, engineRemarks } from './lab/engine-shape.js';
import { ownCheck, ownModel } from './checks/own-check.js';
import { readsOutside } from './checks/check-imports.js';
import { type Path, checked } from './source/checked.js';
import { composeFolders, projectLayout, snapshotText } from './compose/carry.js';
import { CHANGED_FILES } from './compose/checkout.js';
import { snapshotOf } from './compose/deploy.js';
import { withCreatedFolders } from './compose/old-version.js';
import { projectKeyOf } from './compose/shape.js';
import { SNAPSHOT_FILE } from './compose/snapshot.js';
import { type Include, VARS_OVERRIDE } from './source/expand.js';
import type { KnownNodes } from './faults/row.js';
import { historiesOf, includeHistory, lookupIn } from './history/lookup.js';
import { labImagesOf, projectImages } from './lab/lab-images.js';
import { knownUnderlay } from './faults/sites.js';
import { labOf } from './lab/lab.js';
import { readMeasures, withMeasures } from './measure/read.js';
import { isExport } from './stored/migration.js';
import { Mistakes } from './source/mistakes.js';
import { OUTSIDE_HOST, hasContainers } from './outside/containers.js';
import { withOutside } from './outside/read.js';
import { harReaders } from './outside/recorded.js';
import type { OutsideShape } from './outside/shape.js';
import { type EngineVersion, type LabSpec, type SharedFolder, hasTrace } from '@netreel/sim';
import { IMAGES_ADDED, INCLUDED, ORIGIN, type ScenarioSource, ScenarioText,
  type Variables } from './source/position.js';
import { withPrograms } from './lab/programs.js';
import { readAlways, readAvailability, readChecks, readHappening } from './checks/read-check.js';
import { describedInPlace, imageEntries } from './lab/read-images.js';
import { readListeners } from './read-listeners.js';
import { StepReader } from './steps/read-step.js';
import { setUpOf, withImpliedKeys } from './steps/set-up.js';
import { SECRET_PREFIX, findSecret } from './workloads/secrets.js';
import { type ScenarioShape, scenarioShape } from './shape.js';
import type { ShareFolders } from './lab/share.js';
import { stormLimitOf } from './workloads/storm-limit.js';
import { type Sweep, unpinned } from './search/sweep.js';
import { isAbsent, readTextFile } from './source/text-file.js';
import { withUnnamedHosts } from './lab/unnamed-hosts.js';
import { UPLOAD_PREFIX, readUpload } from './workloads/upload-shape.js';
import { checkTotals } from './steps/totals.js';
import { checkScriptPlace } from './workloads/script-shape.js';

/** What is chosen for a scenario file from outside. */
export interface FileChoices {
  /** Replaces the values of variables. */
  readonly vars?: Variables | undefined;
  /** Replaces the versions of all hosts. */
  readonly override?: EngineVersion | undefined;
  /** Holds the user's default; that of this process when absent. */
  readonly environment?: NodeJS.ProcessEnv;
  /** The project's key `upgrade-from`. The text does not carry it. */
  readonly upgradeFrom?: object | undefined;
  /** The key under `drill` whose lines will run, and need the project's folder. */
  readonly scripts?: 'backup' | 'upgrade' | undefined;
}

export interface ScenarioFile {
  readonly scenario: Scenario;
  readonly text: string;
  readonly sweep: Sweep;
  /** By the values of `replay` and `trace`. */
  readonly histories: ReadonlyMap<string, NetworkHistory>;
}

/**
 * Reads the file; a missing or unreadable one is the user's fault too. `text` carries all that it includes, the name
 * that only the file has, what `share` has read, an engine version that was chosen from outside, and
 * the values of `--images` and `--var`. `sweep` lacks what `seed` and `vars` pin.
 */
export function readScenarioFile(file: string, seed?: number, share?: ShareFolders,
  { override, vars, upgradeFrom, scripts, environment = process.env }: FileChoices = {},
  imageOptions?: readonly string[]): ScenarioFile {
  const text = readScenarioText(file);
  const images = imageOptions && imageEntries(imageOptions);
  let snapshot: string | undefined;
  let folders: readonly SharedFolder[] | undefined;
  const sharedFolders = () => (folders ??= share === undefined ? [] : readShared(source, share, file, text));
  let hars: ReturnType<typeof harReaders> = new Map();
  const include: Include = (name, from, kind) => {
    if (kind === 'history') return includeHistory(pathBeside(name, from), share, name);
    if (name === SNAPSHOT_FILE) return { name, text: snapshot ??= snapshotText(source, file, environment) };
    if (name === CHANGED_FILES) {
      const changed = share?.compare?.(sharedFolders(), snapshotOf(source).old!.unversioned);
      return { name, text: JSON.stringify(withCreatedFolders(changed ?? [], snapshotOf(source).old!)) };
    }
    if (name.startsWith(SECRET_PREFIX)) {
      const secret = findSecret(name.slice(SECRET_PREFIX.length), file, environment);
      return secret === undefined ? undefined : { name, text: secret };
    }
    if (name.startsWith(UPLOAD_PREFIX)) {
      const content = readUpload(name.slice(UPLOAD_PREFIX.length), file);
      return content === undefined ? undefined : { name, text: content };
    }
    return hars.has(name) ? { name, text: source.included.get(name) ?? hars.get(name)!() } : beside(name, from);
  };
  const source: ScenarioText = new ScenarioText(file, text,
    { seed, include, engine: override, defaultEngine: defaultEngine(environment), images, vars, upgradeFrom,
      scripts });
  const remarks = engineRemarks(source.value as Record<string, unknown>, environment);
  for (const warning of [...source.warnings(), ...remarks]) share?.notice?.(warning);
  hars = harReaders(source.value, file);
  const scenario = scenarioOf(source, seed);
  compileChecks(scenario);
  const shared = sharedFolders();
  const lab = withPrograms({ ...scenario.lab, ...shared.length > 0 && { sharedFolders: shared } }, source, share);
  for (const listener of readListeners) listener.scenario({ ...scenario, lab });
  const epochSeconds = share && advancedDate(source, share, lab, text);
  const chosen = { ...source.engineCarried, ...images && { [IMAGES_ADDED]: images },
    ...lab.programsDigest !== undefined && { 'programs-taken': lab.programsDigest },
    ...(shared.length > 0 || projectKeyOf(source.value) !== undefined) && { [ORIGIN]: resolve(file) },
    ...epochSeconds !== undefined && { began: { earliest: new Date(epochSeconds * 1000).toISOString() } } };
  // Without a schema, 5 stays a number as in a file, where the default schema would put it in quotes.
  const variables = vars === undefined ? '' : stringify({ [VARS_OVERRIDE]: vars }, { schema: 'failsafe' });
  const sweep = unpinned(source.sweep, seed, vars);
  const histories = historiesOf(source);
  if (source.isNamed && source.included.size + shared.length + Object.keys(chosen).length + variables.length === 0) {
    return { scenario, text, sweep, histories };
  }
  const carried = { [INCLUDED]: Object.fromEntries(source.included), ...source.isNamed ? {} : { name: scenario.name },
    ...(shared.length === 0 ? {} : { shared }), ...chosen };
  return { scenario: { ...scenario, lab: epochSeconds === undefined ? lab : { ...lab, epochSeconds } },
    text: `${text}\n---\n${stringify(carried)}${variables}`, sweep, histories };
}

/** The date of a lab that begins later than `began.earliest`; undefined for any other. */
function advancedDate(source: ScenarioText, share: ShareFolders, lab: LabSpec, text: string): number | undefined {
  const { began } = source.value as Readonly<Record<string, unknown>>;
  const mayAdvance = typeof began === 'object';
  const { deployed = [] } = (mayAdvance && projectKeyOf(source.value) ? projectImages(source) : lab.images) ?? {};
  const chosen = share.chooseDate?.(
    { lab, mayAdvance, projectImages: deployed, text: [text, ...source.included.values()].join('\n') });
  return mayAdvance && chosen !== lab.epochSeconds ? chosen : undefined;
}

/** What `share` makes of the folders that a scenario names. `file`: beside which they lie. */
export function readShared(source: ScenarioSource, share: ShareFolders, file: string, text: string):
  readonly SharedFolder[] {
  const shape = checked(source, [], scenarioShape, source.value);
  const { share: named = [], 'share-ignore': ignored = [] } = shape;
  const wanted = [...named, ...composeFolders(source, shape)];
  if (wanted.length === 0) return [];
  const layout = projectLayout(source);
  try {
    return share(wanted.map((folder) => ({ layout, ...folder, ignored })), file, text);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw source.error([named.length > 0 ? 'share' : projectKeyOf(shape)!], error.message);
  }
}

/** A check of the user's own that cannot be compiled is a mistake before the run, not at its end. */
function compileChecks(scenario: Scenario): void {
  for (const check of ownChecksOf(scenario)) ownCheck(check, 0);
  for (const model of ownModelsOf(scenario)) ownModel(model);
}

/** The name of an own check or model whose verdict no cache can know. */
export function uncachedCheckOf(scenario: Scenario): string | undefined {
  return [...ownChecksOf(scenario), ...ownModelsOf(scenario)].find(readsOutside)?.name;
}

/** The models that the user wrote for workloads. */
export function ownModelsOf({ steps, meanwhile = [] }: Scenario): OwnCode[] {
  return [...steps, ...meanwhile].flatMap((step) => (step.kind === 'command' ? step.workload?.check?.model ?? [] : []));
}

/** The checks that the user wrote. */
export function ownChecksOf({ always, eventually = [], steps }: Scenario): OwnCode[] {
  return [...always, ...eventually, ...steps.flatMap((step) => (step.kind === 'check' ? step.checks : []))]
    .flatMap(({ source, ...check }) => (source === undefined ? [] : [{ ...check, source }]));
}

/** The scenario of a new lab. `seed`, where given, stands in for the file's; `added`: more steps, as written. */
export function readScenario(file: string, text: string, seed?: number, include?: Include,
  added?: readonly string[]): Scenario {
  return scenarioOf(new ScenarioText(file, text, { seed, include, added }), seed);
}

/**
 * Reads the files that a program includes in its lab, from the working folder. `own`: the program's keys, which come
 * before theirs.
 */
export function readIncluded(files: readonly string[], own: Readonly<Record<string, unknown>>,
  vars?: Variables): ScenarioText {
  // The files may use the addresses and the names of the program's hosts.
  const { hosts, underlay } = own;
  return new ScenarioText('include', JSON.stringify({ include: files, hosts, underlay }),
    { include: beside, vars, seed: own['seed'] as number });
}

const pathBeside = (path: string, from: string): string => (isAbsolute(path) ? path : join(dirname(from), path));

function readScenarioText(file: string): string {
  const text = readTextFile(file);
  for (const listener of readListeners) listener.text(text);
  return text;
}

/** A file as named in another one. */
const beside: Include = (path, from) => {
  const name = pathBeside(path, from);
  try {
    return { name, text: readScenarioText(name) };
  } catch (error) {
    if (isAbsent(error)) return undefined;
    throw error;
  }
};

/** What faults of a scenario with these hosts may name. */
export function knownOf(hosts: readonly string[], outside: OutsideShape = {}): KnownNodes {
  return { hosts, nodes: [...hosts, 'router', 'overlay'], kinds: MESSAGE_KINDS, place: 'this scenario',
    outside: Object.keys(outside).map((name) => name.toLowerCase()),
    ...(hasContainers(outside) && { outsideHost: OUTSIDE_HOST }) };
}

/** The scenario that stands in `source`; `seed`, where given, stands in for its own. */
export function scenarioOf(source: ScenarioSource, seed?: number): Scenario {
  const mistakes = new Mistakes();
  const shape = withImpliedKeys(shapeOf(source, mistakes));
  // In the order of the file: the first one gets the first address.
  const hosts = Object.keys(shape.hosts);
  const images = mistakes.attempt(() => labImagesOf(source, shape));
  const deployed = mistakes.attempt(() => setUpOf(source, shape, images));
  // The steps may name the project's services.
  if (deployed === undefined) mistakes.raise();
  const lab = mistakes.attempt(() => labOf(source, { ...shape, seed: seed ?? shape.seed }));
  // They may name sites too.
  if (lab === undefined) mistakes.raise();
  const histories: Record<string, PackedSeries> = {};
  const storeSeries = (series: PackedSeries): string => {
    const digest = createHash('sha256').update(JSON.stringify(series)).digest('hex');
    histories[digest] = series;
    return digest;
  };
  const known = { ...knownOf(hosts, shape.outside), ...(shape['outside-host'] && { outsideHost: OUTSIDE_HOST }),
    historyOf: lookupIn(source), storeSeries,
    underlay: knownUnderlay(lab!, Object.keys(shape.outside ?? {}).length) };
  const reader = new StepReader(source, known, deployed?.deployment, shape.measure);
  const read = (key: string, given: readonly Record<string, unknown>[], how: 'read' | 'readMeanwhile'): Step[] =>
    given.flatMap((step, index) => mistakes.attempt(() => reader[how]([key, index], step)) ?? []);
  const steps = withLateness(source.lateByNs, withWorkloadsFrom(lab!.startTimesFrom,
    [...deployed?.steps ?? [], ...read('steps', shape.steps, 'read')]));
  const meanwhile = shape.meanwhile === undefined ? undefined
    : read('meanwhile', shape.meanwhile, 'readMeanwhile').sort((a, b) => a.at! - b.at!);
  const checks = mistakes.attempt(() => checksOf(source, shape, steps, reader.workloads));
  mistakes.attempt(() => checkTotals(source, steps));
  mistakes.attempt(() => checkScriptPlace(source, steps, meanwhile));
  mistakes.raise();
  const privateVariables = { ...deployed?.lab?.privateVariables, ...reader.secrets };
  const describedImages = describedInPlace(shape.images);
  const scenario = withOutside(source, shape.outside, withUnnamedHosts(shape, {
    name: shape.name, ...(shape.files === undefined ? {} : { files: shape.files }),
    ...(deployed?.deployment && { compose: deployed.deployment, files: deployed.files! }),
    ...(describedImages.length > 0 && { describedImages }),
    ...(shape.swarm && { formsSwarm: true }),
    lab: { ...lab!, ...images && { images }, ...deployed?.lab,
      ...stormLimitOf(checks!.always, [...steps, ...meanwhile ?? []]),
      ...(lab!.underlay.links?.some(hasTrace) && [...steps, ...meanwhile ?? []].some(isWorkload)
        && { underlay: { ...lab!.underlay, tracesAwaitWorkload: true } }),
      ...(Object.keys(histories).length > 0 && { histories }),
      ...(Object.keys(privateVariables).length > 0 && { privateVariables }) },
    thinkTimeNs: shape['think-time'],
    ...((source.lateByNs ?? isExport(source.value as Record<string, unknown>)) && { keepsIntervals: true }),
    stepLimitNs: shape['step-limit'],
    steps, ...(meanwhile === undefined ? {} : { meanwhile }), ...checks!,
  }));
  return shape.measure ? withMeasures(scenario, readMeasures(source, shape.measure, scenario)) : scenario;
}

function withLateness(lateByNs: readonly number[] = [], steps: Step[]): Step[] {
  let place = 0;
  return steps.map((step) => (step.at === undefined ? step : { ...step, at: step.at + (lateByNs[place++] ?? 0) }));
}

/** A drill's faults follow the first workload, so none meets a service that still starts at once. */
function withWorkloadsFrom(at: number | undefined, steps: Step[]): Step[] {
  if (at === undefined) return steps;
  const first = steps.find((step) => step.kind === 'command' && step.workload !== undefined);
  return steps.map((step) => (step === first ? { ...step, at: Math.max(at, step.at ?? 0) } : step));
}

/** The file by its shape. What is wrong under one key is no reason not to look at the others. */
function shapeOf(source: ScenarioSource, mistakes: Mistakes): ScenarioShape {
  const given = Object(source.value) as object;
  if ('services' in given && !('hosts' in given)) {
    throw source.error(['services'], 'this is a compose file; netreel init writes a scenario that deploys it');
  }
  const found = mistakes.attempt(() => checked(source, [], scenarioShape, source.value));
  if (found !== undefined) return found;
  const keys = new Set(scenarioShape.safeParse(source.value).error?.issues
    .flatMap((issue) => (issue.code === 'unrecognized_keys' ? issue.keys : [issue.path[0]])));
  const rest = scenarioShape.safeParse(Object.fromEntries(Object.entries(source.value as object)
    .filter(([key]) => !keys.has(key))));
  if (!rest.success) mistakes.raise();
  return rest.data!;
}

function checksOf(source: ScenarioSource, shape: ScenarioShape, steps: readonly Step[],
  workloads: ReadonlySet<string>): Pick<Scenario, 'always' | 'eventually' | 'availability' | 'never' | 'sometimes'> {
  return {
    always: shape.always.map((check, place) => readAlways(source, ['always', place], check)),
    eventually: readChecks(source, ['eventually'], shape.eventually),
    availability: readAvailability(source, shape.availability, steps, workloads),
    never: shape.never.map((each, place) => readHappening(source, ['never', place], each)),
    sometimes: shape.sometimes.map((each, place) => readHappening(source, ['sometimes', place], each)),
  };
}

/** Refuses a name that is none of `hosts`. */
export function checkHost(source: ScenarioSource, path: Path, name: string, hosts: readonly string[]): void {
  if (!hosts.includes(name)) throw source.error(path,
    `no host ${JSON.stringify(name)} in this scenario; there are ${choices(hosts)}${didYouMean(name, hosts)}`);
}
