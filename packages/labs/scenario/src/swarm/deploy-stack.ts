// Turns the key `stack` into steps of the built-in `docker stack`.

import type { ComposeProject } from '@netreel/compose';
import { type LabImages, writeDuration } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import { type Deployed, deployedOf, describe, firstVersionOf, snapshotOf, stepsOf } from '../compose/deploy.js';
import type { StackShape } from '../compose/shape.js';
import type { Snapshot } from '../compose/snapshot.js';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import { commandStep, commandWord } from './form.js';
import { FILE_KINDS, labStackText } from './lab-stack.js';
import { stackImagesFile } from './stack-images.js';

const HOST_FILE = 'stack.yaml';
/** Long enough for programs that refuse a short password or key. */
const PLACEHOLDER = 'netreel-Placeholder-0123456789ab';
const BUILT_IN_NETWORKS = ['host', 'bridge', 'none', 'ingress'];

export function deployStack(
  source: ScenarioSource,
  shape: ScenarioShape,
  manager: string,
  images: LabImages | undefined,
): Deployed {
  const stack = shape.stack!;
  if (shape.compose !== undefined) throw source.error(['stack'], 'a scenario has either compose or stack');
  const snapshot = firstVersionOf(source, shape);
  const { project } = snapshot;
  // A team creates what the new version needs before it deploys that.
  const versions = [snapshotOf(source), snapshot];
  const external = withExternalsOf(versions[0]!.project, project);
  const names = Object.keys(project.services);
  if (names.length === 0) throw source.error(['stack'], 'the stack has no service');
  refuseVolumeKeys(source, project, shape['shared-storage']);
  const line = source.lineOf(['stack']);
  const everywhere = (command: string) =>
    stepsOf(new Map(Object.keys(shape.hosts).map((host) => [host, command])), line);
  // A swarm rejects a task whose bind has no source on its node.
  const binds = new Set(versions.flatMap((each) => each.stack!.unsharedBinds));
  const folders = [...binds].map(commandWord).map((path) => `[ -e ${path} ] || mkdir -p ${path}`);
  const commands = [
    ...externalNetworks(external),
    ...externalFiles(source, external, stack),
    `docker stack deploy --detach --resolve-image never -c ${HOST_FILE} ${project.name}`,
    ...(stack.wait === false ? [] : [`docker stack await --timeout ${writeDuration(stack.wait)} ${project.name}`]),
  ];
  const filesOf = (version: Snapshot) => stackImagesFile(version, images);
  const steps = [
    ...(Object.keys(filesOf(snapshot)).length === 0 ? [] : everywhere('docker stack build')),
    ...(folders.length === 0 ? [] : everywhere(folders.join('; '))),
    ...commands.map((command) => commandStep(line, manager, command)),
    ...(stack.wait === false ? [] : everywhere('sync')),
  ];
  return deployedOf(source, shape, snapshot, {
    steps,
    file: HOST_FILE,
    textOf: (version) => labStackText(version.project, shape),
    filesOf,
    order: names,
    services: names.map((name) => describe(project, name, [])),
  });
}

/** The project with the other one's networks, secrets and configs too, under their names in Docker. */
function withExternalsOf(other: ComposeProject, project: ComposeProject): ComposeProject {
  const both = (section: 'networks' | 'secrets' | 'configs') =>
    Object.fromEntries(
      [project, other].flatMap((each) => Object.values(each[section])).map((each) => [each.name, each]),
    );
  return { ...project, networks: both('networks'), secrets: both('secrets'), configs: both('configs') };
}

/** A volume's key in the stack file would silently match nothing. */
function refuseVolumeKeys(source: ScenarioSource, { volumes }: ComposeProject, shared: readonly string[] = []): void {
  const names = Object.values(volumes).map(({ name }) => name);
  for (const [index, entry] of shared.entries()) {
    if (!Object.hasOwn(volumes, entry) || names.includes(entry)) continue;
    throw source.error(['shared-storage', index], `Docker's name of this volume is ${volumes[entry]!.name}`);
  }
}

const externalNames = (section: ComposeProject['volumes']): string[] => [
  ...new Set(
    Object.values(section)
      .filter(({ external }) => external)
      .map(({ name }) => name),
  ),
];

const externalNetworks = ({ networks }: ComposeProject): string[] =>
  externalNames(networks)
    .filter((name) => !BUILT_IN_NETWORKS.includes(name))
    .map((name) => `docker network create -d overlay --attachable ${commandWord(name)}`);

function externalFiles(source: ScenarioSource, project: ComposeProject, stack: StackShape): string[] {
  return FILE_KINDS.flatMap((section) => {
    const [kind, names] = [section.slice(0, -1), externalNames(project[section])];
    const given = new Map(Object.entries(stack[section] ?? {}));
    const unknown = [...given.keys()].find((name) => !names.includes(name));
    if (unknown !== undefined) {
      throw source.error(
        ['stack', section, unknown],
        `the stack has no such external ${kind}${didYouMean(unknown, names)}`,
      );
    }
    return names.map(
      (name) =>
        `printf %s ${commandWord(given.get(name) ?? PLACEHOLDER)} | docker ${kind} create ${commandWord(name)} -`,
    );
  });
}
