// Turns the key `compose` into steps of the built-in `docker compose`, which reads /compose.yaml on each host.

import { type ComposeProject, containerNameOf, isJob, startOrder, writtenProject } from '@netreel/compose';
import { UserError } from '@netreel/errors';
import { type LabImages, type LabSpec, MINUTE, writeDuration } from '@netreel/sim';
import type { CommandStep, DeployedService, Deployment, Step } from '@netreel/world';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import { bindOwnersOf } from './bind-owners.js';
import { changedFilesOf, checkoutFiles, checkoutLine } from './checkout.js';
import { hostsOf, type Placement, place } from './placement.js';
import { enterProjectFiles } from './script-folder.js';
import { settingsOf } from './settings.js';
import { projectKeyOf } from './shape.js';
import { SNAPSHOT_FILE, type Snapshot } from './snapshot.js';
import { spreadProject } from './spread.js';
import { versionsFile } from './versions.js';

const HOST_FILE = 'compose.yaml';

/** What a project adds to a scenario. */
export interface Deployed {
  readonly deployment: Deployment;
  readonly steps: readonly Step[];
  readonly files: Readonly<Record<string, string>>;
  readonly lab: Pick<LabSpec, 'privateVariables' | 'bindOwners'>;
}

/** A command for each of some hosts, which run at the same time. */
type Round = ReadonlyMap<string, string>;

const keyOf = ({ value }: ScenarioSource): string => projectKeyOf(value)!;

/** The snapshot that a scenario carries, or reads now. */
export function snapshotOf(source: ScenarioSource): Snapshot {
  const text = atKey(source, () => source.textOf(SNAPSHOT_FILE));
  if (text !== undefined) return JSON.parse(text) as Snapshot;
  throw source.error([keyOf(source)], 'the project cannot be read here, as this scenario is not in a file');
}

function atKey<T>(source: ScenarioSource, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof UserError ? source.error([keyOf(source)], error.message) : error;
  }
}

/** Undefined for a scenario without the key. */
export function deploy(
  source: ScenarioSource,
  shape: ScenarioShape,
  images: LabImages | undefined,
): Deployed | undefined {
  const { compose, coordinator = true } = shape;
  if (compose === undefined) return undefined;
  const snapshot = firstVersionOf(source, shape);
  const hosts = Object.keys(shape.hosts);
  const own = atKey(source, () => place(snapshotOf(source), hosts, compose.placement));
  // The services stay on their hosts, whatever a step's variables or another version add.
  const placementOf = (version: Snapshot): Placement => {
    const kept = [...own].filter(([name, placed]) => placed.length > 0 && name in version.project.services);
    return place(version, hosts, Object.fromEntries(kept));
  };
  const placement = compose['upgrade-from'] ? atKey(source, () => placementOf(snapshot)) : own;
  if (!coordinator && hostsOf(placement, [...placement.keys()]).length > 1) {
    throw source.error(['coordinator'], 'a project on several hosts needs the overlay service for its networks');
  }
  const overlays = coordinator && hosts.length > 1;
  const project = spreadProject(snapshot, placement, images, overlays);
  const names = [...placement.keys()].filter(
    (name) => placement.get(name)!.length > 0 && !snapshot.onDemand.includes(name),
  );
  if (names.length === 0) throw source.error(['compose'], 'the project has no service to start; choose profiles');
  const line = source.lineOf(['compose']);
  const steps = roundsOf(project, names, placement, compose.wait).flatMap((round) => stepsOf(round, line));
  const order = startOrder(project, names).flatMap((action) => (action.kind === 'start' ? action.services : []));
  return deployedOf(source, shape, snapshot, {
    steps,
    order,
    file: HOST_FILE,
    textOf: (version) => {
      const placed = version.project === snapshot.project ? placement : placementOf(version);
      return `${JSON.stringify(writtenProject(spreadProject(version, placed, images, overlays)), null, 1)}\n`;
    },
    services: names.map((name) => describe(project, name, placement.get(name)!)),
  });
}

interface DeployPlan extends Pick<Deployment, 'order' | 'services'> {
  readonly steps: readonly Step[];
  /** The file that the steps read on the hosts, and its content. */
  readonly file: string;
  readonly textOf: (version: Snapshot) => string;
  /** Further files that belong to a version, by their paths from `/`. */
  readonly filesOf?: (version: Snapshot) => Readonly<Record<string, string>>;
}

export function deployedOf(
  source: ScenarioSource,
  shape: ScenarioShape,
  snapshot: Snapshot,
  plan: DeployPlan,
): Deployed {
  const { steps, file, textOf, order, services } = plan;
  if (Object.keys(shape.files ?? {}).some((path) => path.replace(/^\.?\//, '') === file)) {
    throw source.error(
      ['files'],
      `the hosts get the project of ${keyOf(source)} as ${file}; give this file another name`,
    );
  }
  const current = snapshotOf(source);
  const { privateVariables = {} } = current;
  const textsOf = (version: Snapshot): Record<string, string> => ({
    [file]: atKey(source, () => textOf(version)),
    ...versionsFile(version, file, (each) => atKey(source, () => textOf(withPublished(shape, each)))),
    ...plan.filesOf?.(version),
  });
  const texts = textsOf(snapshot);
  const changed = startsOld(shape) ? changedFilesOf(source) : undefined;
  const scripts = changed && checkoutFiles(changed, { old: texts, new: textsOf(withPublished(shape, current)) });
  const checkout = new Map(changed?.length ? Object.keys(shape.hosts).map((host) => [host, checkoutLine('old')]) : []);
  const [first, ...others] = [...stepsOf(checkout, source.lineOf([keyOf(source)])), ...steps];
  return {
    steps: [{ ...first!, title: titleOf(snapshot) }, ...others],
    files: { ...shape.files, ...texts, ...scripts, ...enterProjectFiles(shape, current, file) },
    lab: { ...(Object.keys(privateVariables).length > 0 && { privateVariables }), ...bindOwnersOf(source, current) },
    deployment: {
      project: snapshot.project.name,
      stepCount: others.length + 1,
      order,
      services,
      settings: settingsOf(current, shape),
    },
  };
}

const startsOld = ({ compose, stack }: ScenarioShape): boolean => (stack ?? compose)!['upgrade-from'] !== undefined;

/** The version of the project that the scenario deploys, with its further ports. */
export function firstVersionOf(source: ScenarioSource, shape: ScenarioShape): Snapshot {
  const snapshot = snapshotOf(source);
  const { publish = {} } = (shape.stack ?? shape.compose)!;
  const unknown = Object.keys(publish).find((name) => !Object.hasOwn(snapshot.project.services, name));
  if (unknown !== undefined) throw source.error([keyOf(source), 'publish'], `there is no service ${unknown}`);
  return withPublished(shape, startsOld(shape) ? snapshot.old!.snapshot : snapshot);
}

function withPublished({ compose, stack }: ScenarioShape, snapshot: Snapshot): Snapshot {
  const services = { ...snapshot.project.services };
  for (const [name, pairs] of Object.entries((stack ?? compose)!.publish ?? {})) {
    if (!Object.hasOwn(services, name)) continue;
    const added = pairs
      .map((pair) => pair.split(':') as [string, string])
      .map(([published, target]) => ({ published, target: Number(target), protocol: 'tcp' }));
    services[name] = { ...services[name], ports: [...(services[name]!.ports ?? []), ...added] };
  }
  return { ...snapshot, project: { ...snapshot.project, services } };
}

function roundsOf(
  project: ComposeProject,
  names: readonly string[],
  placement: Placement,
  waitNs: number | false,
): readonly Round[] {
  const round = (hosts: readonly string[], verb: (host: string) => string): Round =>
    new Map(hosts.map((host) => [host, `docker compose ${verb(host)}`]));
  const hosts = hostsOf(placement, names);
  const timeout = waitNs === false || waitNs === 5 * MINUTE ? '' : ` --timeout ${writeDuration(waitNs)}`;
  const starts = startOrder(project, names).map((action) =>
    action.kind === 'start'
      ? round(
          hostsOf(placement, action.services),
          (host) => `start ${action.services.filter((name) => placement.get(name)!.includes(host)).join(' ')}`,
        )
      : round(
          hostsOf(placement, [action.service]),
          () =>
            `await --condition ${action.condition}${action.required ? '' : ' --optional'}${timeout} ${action.service}`,
        ),
  );
  // The first host creates the networks for all. The last round syncs what the services wrote at their first start,
  // such as a database's configuration: a project that has run for a minute would have it on disk.
  return [
    round(hosts.slice(0, 1), () => 'create'),
    round(hosts.slice(1), () => 'create'),
    ...starts,
    round(waitNs === false ? [] : hosts, () => `await${timeout} && sync`),
  ];
}

export function stepsOf(round: Round, line: number): Step[] {
  const commands = [...round].map(([host, command]): CommandStep => ({
    line,
    title: '',
    kind: 'command',
    host,
    command,
    background: false,
  }));
  if (commands.length < 2) return commands;
  return [
    ...commands.map((step) => ({ ...step, background: true, abreast: true, expect: {} })),
    { line, title: '', kind: 'gather' },
  ];
}

function titleOf({ project, files, variables, warnings }: Snapshot): string {
  const taken = variables.length === 0 ? '' : `, with ${variables.join(', ')} from the environment`;
  return [`Deploy ${project.name} from ${files.join(' and ')}${taken}`, ...warnings].join('; ');
}

export function describe(project: ComposeProject, name: string, hosts: readonly string[]): DeployedService {
  const { image = '', ports = [], networks = {}, depends_on: dependencies = {} } = project.services[name]!;
  return {
    name,
    image,
    isJob: isJob(project, name),
    dependsOn: Object.keys(dependencies),
    containers: hosts.map((host, index) => ({ name: containerNameOf(project, name, index + 1), host })),
    networks: Object.keys(networks).map((key) => project.networks[key]!.name),
    ports: ports.map(({ host_ip: address = '', published = '', target, protocol }) => ({
      address: address === '0.0.0.0' ? '' : address,
      published: parseInt(published, 10) || 0,
      target,
      protocol,
    })),
  };
}
