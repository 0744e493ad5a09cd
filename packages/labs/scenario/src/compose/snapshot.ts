// Reads a Compose project from this machine, once. The result travels with the scenario, so a re-execution needs
// neither the files nor the environment, and has none of this machine's paths in its history.

import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import {
  COMPOSE_FILES,
  type ComposeProject,
  decodeText,
  imageOf,
  type LoadedProject,
  loadProject,
  type ProjectFiles,
  ComposeError,
  mapNamed,
  withOverride,
} from '@netreel/compose';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { checked } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';
import type { ProjectLayout } from '../lab/share.js';
import { STACK_FILES, loadStack, stackFilesOf } from '../swarm/load-stack.js';
import { HostPaths, type UsedPath } from './host-paths.js';
import type { OldVersion } from './old-version.js';
import { type ComposeShape, composeShape, stackShape } from './shape.js';
import type { Versions } from './versions.js';

/** The name under which a scenario carries the snapshot among its included files. */
export const SNAPSHOT_FILE = '<compose project>';

/** A project with the paths that it has on the hosts. */
export interface Snapshot {
  readonly project: ComposeProject;
  /** The compose files, from the project's folder. */
  readonly files: readonly string[];
  /** The files of variables that were read (`.env`, `env_file`), from the project's folder. */
  readonly envFiles?: readonly string[];
  readonly used: readonly UsedPath[];
  /** Absent in the recordings of earlier releases. */
  readonly layout?: Pick<ProjectLayout, 'folder' | 'writable'> & { readonly place?: string };
  readonly stack?: { readonly version: string; readonly unsharedBinds: readonly string[] };
  /** The images of all services and their hooks. A worker gets those that the text of a scenario mentions. */
  readonly images: readonly string[];
  /** Services that only `docker compose run` starts. */
  readonly onDemand: readonly string[];
  /** Those of them that run tests. */
  readonly tests?: readonly string[];
  /** The variables that this machine's environment supplied. */
  readonly variables: readonly string[];
  /** Those of them whose values the project holds, without `HOME` and Compose's own settings. */
  readonly privateVariables?: Readonly<Record<string, string>>;
  /** The variables of `envFiles` whose values the project holds. The files need not be shared. */
  readonly fileVariables?: readonly (readonly [name: string, value: string])[];
  readonly warnings: readonly string[];
  /** The project as the steps that set its variables get it. */
  readonly versions?: Versions;
  /** The version that the key `upgrade-from` names. */
  readonly old?: OldVersion;
}

const FILE_BYTES_MAX = 8_000_000;

const kindOf: ProjectFiles['kindOf'] = (path) => {
  try {
    const state = statSync(path);
    return state.isFile() ? 'file' : state.isDirectory() ? 'folder' : undefined;
  } catch {
    return undefined;
  }
};

export const isFolder = (path: string): boolean => kindOf(path) === 'folder';

export const DISK: ProjectFiles = {
  kindOf,
  read: (path) => {
    if (statSync(path).size > FILE_BYTES_MAX)
      throw new ComposeError(`${path} is larger than ${FILE_BYTES_MAX / 1e6} MB`);
    return readFileSync(path);
  },
};

/** The compose file that `docker compose` would take in a folder. */
export const composeFileIn = (folder: string): string | undefined =>
  COMPOSE_FILES.map((name) => join(folder, name)).find((path) => kindOf(path) === 'file');

export const stackFileIn = (folder: string): string | undefined =>
  STACK_FILES.map((name) => join(folder, name)).find((path) => kindOf(path) === 'file');

/** The key `compose` or `stack` of a scenario. */
export type Selection = ComposeShape & {
  readonly isStack: boolean;
  /** Of an old version: what its files are, and where the hosts have the project's folder. */
  readonly view?: { readonly files: ProjectFiles; readonly place: string };
};

export const diskOf = ({ view }: Selection): ProjectFiles => view?.files ?? DISK;

export function selectionOf(source: ScenarioSource): Selection {
  const { compose, stack } = source.value as Record<string, unknown>;
  return stack === undefined
    ? { ...checked(source, ['compose'], composeShape, compose), isStack: false }
    : { ...checked(source, ['stack'], stackShape, stack), isStack: true };
}

/**
 * The snapshot, and the folder on this machine from which its `files` count. `folder`: the scenario's. `lines`: its
 * commands, in which `docker compose run` may name a service of a profile. `asked`: the variables that the project
 * refers to, whether they are set or not.
 */
export function readProject(
  shape: Selection,
  folder: string,
  environment: NodeJS.ProcessEnv,
  lines: readonly string[] = [],
  disk = diskOf(shape),
): { readonly snapshot: Snapshot; readonly projectFolder: string; readonly asked: readonly string[] } {
  const asked = new Set<string>();
  const variables = new Set<string>();
  const choice = shape.isStack
    ? { folder, files: stackFilesOf(shape.files, folder, disk) }
    : filesOf(shape.files, folder, disk);
  const envFiles = shape['env-file']?.map((path) => resolve(folder, path));
  // PWD is the project's folder, wherever the scenario lies and whoever runs it.
  const workingFolder = choice.files === undefined ? choice.folder : dirname(resolve(folder, choice.files[0]!));
  const lookUp = (name: string): string | undefined => {
    asked.add(name);
    const own = new Map(Object.entries({ PWD: workingFolder, ...shape.environment })).get(name);
    if (own !== undefined || !Object.hasOwn(environment, name)) return own ?? (name === 'HOME' ? homedir() : undefined);
    variables.add(name);
    return environment[name];
  };
  try {
    const load = (wanted: readonly string[]): LoadedProject =>
      loadProject(
        { ...choice, wanted, name: shape.project, profiles: shape.profiles, envFiles, environment: lookUp },
        disk,
      );
    const stack = shape.isStack ? loadStack(choice.files!, envFiles ?? [], shape.project, lookUp, disk) : undefined;
    const { tests = [] } = shape;
    const active = stack ?? load(tests);
    for (const name of tests) checkTests(active, name);
    const runs = lines.filter((line) => line.includes('docker compose') && /\srun\s/.test(line));
    const named = new Set(runs.flatMap((line) => line.split(/[\s;]+/)));
    const wanted = active.inactive.filter((name) => named.has(name));
    const loaded = wanted.length === 0 ? active : load([...tests, ...wanted]);
    const paths = new HostPaths(loaded, diskOf(shape).kindOf, shape.data, shape.view?.place);
    const images = Object.entries(loaded.project.services).flatMap(([name, { pre_start: hooks = [] }]) => [
      ...new Set([imageOf(loaded.project, name), ...hooks.flatMap(({ image }) => image || [])]),
    ]);
    const snapshot = {
      project: withOneOfEach(paths.project, tests),
      used: paths.used,
      layout: { folder: loaded.folder, writable: paths.writable, place: paths.place },
      images,
      ...(stack && { stack: { version: stack.version, unsharedBinds: [...paths.unsharedBinds] } }),
      files: loaded.files.map((file) => relative(loaded.folder, file)),
      envFiles: [...loaded.envFiles].map((file) => relative(loaded.folder, file)),
      fileVariables: [...loaded.envFiles].flatMap((file) => usedVariablesOf(file, paths.project, disk)),
      onDemand: [...tests, ...active.inactive.filter((name) => !loaded.inactive.includes(name))],
      ...(tests.length > 0 && { tests }),
      variables: [...variables].sort(),
      privateVariables: privateOf([...variables].sort(), environment, paths.project),
      warnings: loaded.warnings,
    };
    return { snapshot, projectFolder: loaded.folder, asked: [...asked] };
  } catch (error) {
    if (!(error instanceof ComposeError)) throw pathError(error, 'read') ?? error;
    throw new UserError(EXIT.wrong, error.message.replaceAll(`${process.cwd()}/`, ''));
  }
}

function checkTests({ project: { services } }: LoadedProject, name: string): void {
  const dependent = Object.keys(services).find((each) => Object.hasOwn(services[each]!.depends_on ?? {}, name));
  if (dependent !== undefined) throw new ComposeError(`${name} cannot be the tests, as ${dependent} depends on it`);
}

/** Some projects keep their tests from starting by `replicas: 0`. They need a host all the same. */
function withOneOfEach(project: ComposeProject, names: readonly string[]): ComposeProject {
  const services = mapNamed(project.services, (service, name) =>
    names.includes(name) ? { ...service, scale: 1, deploy: { ...service.deploy, replicas: 1 } } : service,
  );
  return { ...project, services };
}

/** Also with the values that the services get, in which Compose has replaced references and escapes. */
function usedVariablesOf(file: string, project: ComposeProject, disk: ProjectFiles): [string, string][] {
  const text = disk.kindOf(file) === 'file' ? decodeText(disk.read(file)) : '';
  const variables = parseEnv(typeof text === 'string' ? text.replaceAll('\r', '\n') : '') as NodeJS.ProcessEnv;
  const names = [...String(text).matchAll(/^\s*(?:export\s+)?([\w.-]+)\s*[=:]/gm)].map(([, name]) => name!);
  const resolved = Object.values(project.services).flatMap(({ environment = {} }) =>
    names.flatMap((name): [string, string][] =>
      typeof environment[name] === 'string' ? [[name, environment[name]]] : [],
    ),
  );
  return [...Object.entries(privateOf(Object.keys(variables), variables, project)), ...resolved];
}

function privateOf(
  names: readonly string[],
  environment: NodeJS.ProcessEnv,
  project: ComposeProject,
): Record<string, string> {
  const text = JSON.stringify(project);
  return Object.fromEntries(
    names
      .filter((name) => name !== 'HOME' && !name.startsWith('COMPOSE_'))
      .map((name) => [name, environment[name] ?? ''] as const)
      .filter(([, value]) => value !== '' && text.includes(JSON.stringify(value).slice(1, -1))),
  );
}

function filesOf(
  given: ComposeShape['files'],
  folder: string,
  disk: ProjectFiles,
): { folder: string; files?: readonly string[] } {
  if (typeof given !== 'string') return { folder: resolve(folder), files: given };
  const path = resolve(folder, given);
  if (disk.kindOf(path) === 'folder') return { folder: path };
  return { folder: resolve(folder), files: withOverride(path, (each) => disk.kindOf(each) === 'file') };
}
