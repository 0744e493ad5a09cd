// What `init` and the drill need to know of a Compose project.

import { readFileSync } from 'node:fs';
import { basename, posix, resolve } from 'node:path';
import { type BuildOutline, outlineBuild } from '@netreel/engine';
import {
  type ComposeService,
  containerNameOf,
  imageOf,
  isJob,
  mapNamed,
  replicasOf,
  startOrder,
} from '@netreel/compose';
import { UserError } from '@netreel/errors';
import { hostNames } from '../source/expand.js';
import { ScenarioData } from '../source/scenario-data.js';
import type { ProjectLayout } from '../lab/share.js';
import { isStackJob } from '../swarm/load-stack.js';
import { type Wishes, place, separableUnits } from './placement.js';
import { type Selection, type Snapshot, readProject, selectionOf } from './snapshot.js';

/** One service with at least one container. */
export interface ServiceSummary {
  readonly name: string;
  readonly image: string;
  readonly settings: ComposeService;
  /** Compose starts a service of a lower rank earlier. */
  readonly startRank: number;
  readonly containers: readonly string[];
  /** The host of each container. A stack has neither before it is deployed. */
  readonly hosts: readonly string[];
  /** The engine's names of its networks. */
  readonly networks: readonly string[];
  /** None of its networks can publish a port. */
  readonly isInternal: boolean;
  readonly hasOverlay: boolean;
  readonly isJob: boolean;
  /** The paths on this machine of what it binds. */
  readonly binds: readonly string[];
  /** By their targets: the same, and the folders outside the project to which it may write. */
  readonly bindSources: Readonly<Record<string, string>>;
  /** The paths on this machine of its secrets, by their paths in the container. */
  readonly secretFiles: Readonly<Record<string, string>>;
  /** Undefined without a Dockerfile that the lab can read. */
  readonly build: BuildOutline | undefined;
  /** The text of that Dockerfile. */
  readonly dockerfile?: string | undefined;
}

export interface ProjectSummary {
  readonly name: string;
  readonly files: readonly string[];
  readonly services: readonly ServiceSummary[];
  /** By their keys. `subnet` is the first of IPv4 that the files declare. */
  readonly networks: Readonly<Record<string, { readonly isExternal: boolean; readonly subnet?: string }>>;
  readonly volumes: Readonly<Record<string, { readonly name: string; readonly isExternal: boolean }>>;
  /** Where the hosts have its folder. */
  readonly hostFolder: string;
  readonly hostCount: number;
  /** The sets of containers that need one host each, as the service of each container. A stack has none. */
  readonly units: readonly (readonly string[])[];
  readonly warnings: readonly string[];
  /** The version of its files, if it is a stack. */
  readonly stackVersion: string | undefined;
  /** The key that selects it. */
  readonly selection: Selection;
  /** Whether Compose would give it another name here, and so build its images under other names. */
  readonly isRenamed: boolean;
  /** The variables that it takes from this process. */
  readonly variables: readonly string[];
  readonly layout: ProjectLayout;
  /** The absolute paths of its compose files, and of all else that it reads on this machine. */
  readonly composeFiles: readonly string[];
  readonly inputs: readonly string[];
}

/** `scenario` lies in `folder`, and has the key `compose` or `stack`. */
export function summariseProject(
  scenario: unknown,
  folder: string,
  environment: NodeJS.ProcessEnv,
  hostCount = 1,
  wishes?: Wishes,
): ProjectSummary {
  const selection = selectionOf(new ScenarioData(scenario));
  const { snapshot, projectFolder } = readProject(selection, folder, environment);
  const absolute = (path: string): string => resolve(projectFolder, path);
  const { project, files, warnings } = snapshot;
  const order = startOrder(project, Object.keys(project.services));
  const placement = selection.isStack
    ? Object.keys(project.services).map((name) => [name, []] as const)
    : [...place(snapshot, hostNames(hostCount), wishes)];
  const services = placement
    .filter(([name]) => replicasOf(project.services[name]!) > 0)
    .map(([name, hosts]): ServiceSummary => {
      const settings = project.services[name]!;
      const networks = Object.keys(settings.networks ?? {}).map((key) => project.networks[key]!);
      const dockerfile = dockerfileOf(snapshot, settings);
      const { target = '', args = {} } = settings.build ?? {};
      return {
        name,
        settings,
        hosts,
        image: imageOf(project, name),
        isJob: selection.isStack ? isStackJob(settings) : isJob(project, name) || snapshot.onDemand.includes(name),
        startRank: order.findIndex((action) => action.kind === 'start' && action.services.includes(name)),
        containers: hosts.map((_, index) => containerNameOf(project, name, index + 1)),
        networks: networks.map((each) => each.name),
        hasOverlay: networks.some(({ driver }) => driver === 'overlay'),
        isInternal: networks.every(({ internal, driver = 'bridge' }) => internal === true || driver !== 'bridge'),
        build: dockerfile === undefined ? undefined : outlineBuild(dockerfile, target, args),
        dockerfile,
        binds: bindsOf(snapshot, settings),
        bindSources: bindSourcesOf(snapshot, settings),
        secretFiles: secretFilesOf(snapshot, settings),
      };
    });
  return {
    name: project.name,
    files: files.map((file) => basename(file)),
    services,
    hostCount,
    units: selection.isStack ? [] : separableUnits(snapshot),
    warnings,
    selection,
    networks: Object.fromEntries(
      Object.entries(project.networks).map(([key, { external, ipam }]) => {
        const subnet = ipam?.config?.find((each) => each.subnet?.includes('.'))?.subnet;
        return [key, { isExternal: Boolean(external), ...(subnet && { subnet }) }];
      }),
    ),
    volumes: mapNamed(project.volumes, ({ name, external }) => ({ name, isExternal: Boolean(external) })),
    hostFolder: snapshot.layout!.place!,
    stackVersion: snapshot.stack?.version,
    isRenamed:
      !selection.isStack
      && selection.project !== undefined
      && ownNameOf(selection, folder, environment) !== project.name,
    variables: Object.keys(snapshot.privateVariables ?? {}),
    layout: { ...snapshot.layout!, used: snapshot.used.map(({ source }) => source), data: selection.data ?? [] },
    composeFiles: files.map(absolute),
    inputs: [...(snapshot.envFiles ?? []), ...snapshot.used.map(({ source }) => source)].map(absolute),
  };
}

function ownNameOf(selection: Selection, folder: string, environment: NodeJS.ProcessEnv): string | undefined {
  try {
    return readProject({ ...selection, project: undefined }, folder, environment).snapshot.project.name;
  } catch (error) {
    // The name of a folder need not be a valid name of a project.
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

function bindsOf({ used }: Snapshot, { volumes = [] }: ComposeService): string[] {
  return used.filter(({ place: path }) => volumes.some(({ source }) => source === path)).map(({ source }) => source);
}

function bindSourcesOf({ used }: Snapshot, { volumes = [] }: ComposeService): Record<string, string> {
  return Object.fromEntries(
    volumes.flatMap(({ type, source = '', target, read_only: isReadOnly }) => {
      const own = used.find(({ place: path }) => path === source)?.source;
      return type === 'bind' && (own !== undefined || !isReadOnly) ? [[target, own ?? source]] : [];
    }),
  );
}

function secretFilesOf({ used, project }: Snapshot, { secrets = [] }: ComposeService): Record<string, string> {
  return Object.fromEntries(
    secrets.flatMap(({ source, target = source }) =>
      used
        .filter(({ place: path, isFile }) => isFile && path === project.secrets[source]?.file)
        .map((file) => [posix.resolve('/run/secrets', target), file.source]),
    ),
  );
}

function dockerfileOf({ used }: Snapshot, { build }: ComposeService): string | undefined {
  const file = used.find(({ place: path, isFile }) => isFile && path === build?.dockerfile);
  return build?.dockerfile_inline ?? (file && readFileSync(file.source, 'utf8'));
}
