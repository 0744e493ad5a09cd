// Reads the file of a cell.

import { type Project, mapNamed } from '@netreel/compose';
import { EXIT, UserError } from '@netreel/errors';
import {
  type CellFailure,
  ScenarioData,
  ScenarioText,
  type ShareFolders,
  checkoutLine,
  drillShape,
  readScenarioFile,
  readShared,
  scenarioOf,
  snapshotOf,
  versionFolder,
  withFinalReads,
} from '@netreel/scenario';
import { type Sharer, compareVersions, readFolders } from '@netreel/share';
import { MINUTE, SECOND, type SharedFolder, writeDuration } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import { type Scenario, type Step, type Workload, roleOfWritten } from '@netreel/world';
import { Binds } from './copy/binds.js';
import { type CellVersions, changedEntriesOf } from './upgrade.js';

export interface Cell {
  readonly source: ScenarioText;
  /** The content of `scenario`. */
  readonly value: Written;
  readonly scenario: Scenario;
  /** As the user has written it. */
  readonly project: Project;
  /** In the cell of an upgrade, where `project` is the new version. */
  readonly versions?: CellVersions | undefined;
  readonly host: string;
  /** What the built-in client reads. */
  readonly files: Readonly<Record<string, string>>;
  readonly binds: Binds;
  /** The container's port for each published one. */
  readonly routes: Readonly<Record<number, number>>;
  readonly action: string;
  /** Undefined for a file without `drill.cell`. */
  readonly labFailures: readonly CellFailure[] | undefined;
  /** The services that answered the lab's read-back from a cache. */
  readonly caches: readonly string[];
  /** The lab's time at which the wait with the fault began. */
  readonly waitAt: number;
  readonly afterNs: number;
  readonly withinNs: number;
}

type Written = Readonly<Record<string, unknown>>;

export const READ_BACK_MAX_NS = 2 * MINUTE;
/** A drill's usual times, for a file that does not state them. */
const USUAL = { warmupNs: 3 * SECOND, withinNs: MINUTE } as const;

export function readCell(file: string, sharer: Sharer): Cell {
  const source = new ScenarioText(file, readScenarioFile(file).text, {});
  const scenario = scenarioOf(source);
  const { compose, steps, meanwhile = [] } = scenario;
  const refuse = (reason: string): UserError => new UserError(EXIT.wrong, `${file}: ${reason}`);
  const hosts = new Set(compose?.services.flatMap(({ containers }) => containers.map(({ host }) => host)));
  if (scenario.formsSwarm || hosts.size > 1)
    throw refuse("one engine cannot play a swarm's nodes or several hosts, so this fault is not repeated");
  if (!steps.some(isFaultWait)) {
    throw refuse('this scenario is not from a drill, which writes one for each test into .netreel/drills');
  }
  const written = (source.value as Written)['steps'] as Written[];
  if (written.some((step) => Array.isArray((step['workload'] as Written | undefined)?.['pause']))) {
    throw refuse('a soak, or another test with several pauses, would take its whole length in real time');
  }
  if (compose === undefined) throw refuse('only a test of a Compose project can be repeated');
  if (meanwhile.some((step) => step.kind === 'command' && step.command.includes('netreel-forget-files'))) {
    throw refuse('a restore replaces its host, so it is not repeated on a real engine');
  }
  if (meanwhile.some((step) => step.kind === 'command' && step.command.includes('docker-ce='))) {
    throw refuse('this test upgrades Docker itself, so it is not repeated on a real engine');
  }
  const { project, versions, old } = snapshotOf(source);
  if (versions?.list.length) throw refuse("a step changes the project's variables, which the copy cannot follow");
  const record = drillShape.parse((source.value as Written)['drill'] ?? {}).cell;
  const ports = compose.services
    .flatMap((each) => each.ports)
    .filter(({ protocol, published }) => protocol === 'tcp' && published > 0);
  const faultsNs = meanwhile.map(
    (step) => step.at! - meanwhile[0]!.at! + (step.kind === 'fault' ? (step.forNs ?? 0) : 0),
  );
  const lab = { ...scenario.lab, sharedFolders: boundFolders(source, file, sharer, ['']) };
  return {
    source,
    value: source.value as Written,
    versions: old && versionsOf(source, scenario, sharer, refuse),
    scenario: { ...scenario, lab },
    project,
    host: [...hosts][0]!,
    files: { ...scenario.files, 'compose.yaml': forRealEngine(scenario.files!['compose.yaml']!) },
    binds: new Binds(lab),
    routes: Object.fromEntries(ports.map(({ published, target }) => [published, target])),
    action: record?.action ?? file,
    labFailures: record?.failures,
    caches: record?.caches ?? [],
    waitAt: record?.['wait-at'] ?? (meanwhile[0]?.at ?? 0) - USUAL.warmupNs,
    afterNs: record?.after ?? (workloadsOf(scenario).at(-1)?.lastsNs ?? 0) - USUAL.warmupNs - Math.max(0, ...faultsNs),
    withinNs: record?.within ?? USUAL.withinNs,
  };
}

/** The shared folders that a version of the project binds, below one of these folders of a host. */
function boundFolders(
  source: ScenarioText,
  file: string,
  sharer: Sharer,
  tops: readonly string[],
): readonly SharedFolder[] {
  const { project, old } = snapshotOf(source);
  const isBound = (place: string): boolean =>
    [project, old?.snapshot.project ?? project].some((each) =>
      tops.some((top) => place.startsWith(top) && isMounted(each, place.slice(top.length))),
    );
  const read: ShareFolders = (wanted) => {
    const bound = wanted.filter(({ isImplied, place }) => isImplied && isBound(place!));
    return readFolders(sharer, [
      ...new Map(bound.map((each) => [each.place, { ...each, places: [each.place!] }])).values(),
    ]);
  };
  return readShared(source, read, file, '');
}

function versionsOf(
  source: ScenarioText,
  { files, meanwhile = [] }: Scenario,
  sharer: Sharer,
  refuse: (reason: string) => UserError,
): CellVersions {
  const { project, old } = snapshotOf(source);
  const folders = boundFolders(source, source.file, sharer, [versionFolder('old'), versionFolder('new')]);
  const textOf = (top: string): string => files![`${top.slice(1)}/compose.yaml`]!;
  const isRollback = meanwhile.some((step) => step.kind === 'command' && step.command.includes(checkoutLine('old')));
  const versions: CellVersions = {
    old: old!.snapshot.project,
    first: 'old',
    last: isRollback ? 'old' : 'new',
    texts: { old: forRealEngine(textOf(versionFolder('old'))), new: forRealEngine(textOf(versionFolder('new'))) },
    folders,
    changed: compareVersions(folders, old!.unversioned),
  };
  if (meanwhile.some(({ kind }) => kind === 'fault')) throw refuse('an engine cannot hit a moment within a migration');
  if (project.name !== versions.old.name) throw refuse('the name of the project changes, which the copy cannot follow');
  const [before, after] = [versions.old, project].map(({ services }) =>
    Object.values(services).flatMap(({ ports = [] }) => ports),
  );
  if (before!.some((one) => after!.some((other) => one.published === other.published && one.target !== other.target))) {
    throw refuse('a published port leads to another port in each version, which the copy cannot follow');
  }
  // The engine would follow a link in a bind's source, and so leave the volume.
  const link = (['old', 'new'] as const)
    .flatMap((each) => changedEntriesOf(versions, each))
    .find(({ linkname }) => linkname);
  if (link !== undefined) throw refuse(`the copy cannot be isolated: the versions differ in the link ${link.name}`);
  return versions;
}

/** Further time with requests, before the fault and after it. */
export interface Extension {
  readonly beforeNs: number;
  readonly afterNs: number;
}

/** The cell as an engine gets it. */
export function fitted(cell: Cell, extension: Extension): Cell {
  const { source, scenario } = cell;
  const { beforeNs, afterNs } = extension;
  const value = source.value as Written;
  const steps = (value['steps'] as Written[]).map((step) => {
    if (roleOfWritten(step) === 'fault-wait') {
      return { ...step, wait: longer(step['wait'], beforeNs + afterNs) };
    }
    const workload = step['workload'] as Written | undefined;
    return workload ? { ...step, workload: fittedWorkload(scenario, workload, extension) } : step;
  });
  const data = new ScenarioData({ ...value, steps }, Object.fromEntries(source.included));
  return {
    ...cell,
    value: { ...value, steps },
    scenario: scenarioOf(data),
    waitAt: cell.waitAt - beforeNs,
    afterNs: cell.afterNs + afterNs,
  };
}

/** `sparse` only saves a lab's CPU time. The read-back is judged against the control run. */
function fittedWorkload(scenario: Scenario, workload: Written, { beforeNs, afterNs }: Extension): Written {
  const { readBackNs } = workloadsOf(scenario).find(({ name }) => name === workload['name']) ?? {};
  const pause = workload['pause'] as Written | undefined;
  const readBack = readBackNs !== undefined && {
    ...(Object(workload['read-back']) as Written),
    check: false,
    for: writeDuration(Math.min(Math.max(readBackNs, Math.floor(afterNs / 2)), READ_BACK_MAX_NS)),
  };
  const patient = withFinalReads(workload, READ_BACK_MAX_NS);
  return {
    ...Object.fromEntries(Object.entries(patient).filter(([key]) => key !== 'sparse')),
    for: longer(workload['for'], beforeNs + afterNs),
    ...(pause && { pause: { ...pause, after: longer(pause['after'], beforeNs) } }),
    ...(readBack && { 'read-back': readBack }),
  };
}

const longer = (time: unknown, byNs: number): string => writeDuration(Number(readDuration(String(time))) + byNs);

export const isFaultWait = (step: Step): step is Extract<Step, { kind: 'wait' }> =>
  step.kind === 'wait' && step.role === 'fault-wait';

export const workloadsOf = ({ steps }: Scenario): Workload[] =>
  steps.flatMap((step) => (step.kind === 'command' ? (step.workload ?? []) : []));

/** A `local-port` would have to listen in the client's container. */
export const isLeftOut = ({ source }: Cell, step: Step): boolean =>
  step.kind === 'command'
  && step.workload !== undefined
  && ((source.value as Written)['steps'] as { workload?: Written }[]).some(
    ({ workload }) => workload?.['name'] === step.workload!.name && 'local-port' in workload,
  );

function forRealEngine(text: string): string {
  const project = JSON.parse(text) as Project;
  const services = mapNamed(project.services, (service) => ({
    ...service,
    'build': undefined,
    'pull_policy': 'never',
    'x-netreel-hosts': undefined,
    'x-netreel-caveats': undefined,
    'x-netreel-unshared': undefined,
  }));
  return JSON.stringify({ ...project, services });
}

const isMounted = ({ services, secrets, configs }: Project, place: string): boolean =>
  Object.values(services).some(({ volumes = [] }) => volumes.some(({ source }) => source === place))
  || [secrets, configs].some((all) => Object.values(all).some(({ file }) => file === place));
