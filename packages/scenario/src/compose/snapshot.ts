// Reads a Compose project from this machine, once. The result travels with the scenario, so a re-execution needs
// neither the files nor the environment, and has none of this machine's paths in its history.

import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { COMPOSE_FILES, type ComposeProject, type ComposeService, type LoadedProject, loadProject, mapNamed,
  type ProjectFiles, Refusal, withOverride } from '@netreel/docker-cli';
import { EXIT, UserError, pathError } from '@netreel/errors';
import type { ComposeShape } from './shape.js';

/** The name under which a scenario carries the snapshot among its included files. */
export const SNAPSHOT_FILE = '<compose project>';

/** A file or a folder of this machine that the project uses. */
export interface UsedPath {
  readonly source: string;
  /** Where the hosts have it. */
  readonly place: string;
  readonly isFile: boolean;
  /** Set if only the build of this service needs it. */
  readonly builds?: string;
}

/** A project with the paths that it has on the hosts. */
export interface Snapshot {
  readonly project: ComposeProject;
  /** The compose files, from the project's folder. */
  readonly files: readonly string[];
  readonly used: readonly UsedPath[];
  /** Services that only `docker compose run` starts. */
  readonly onDemand: readonly string[];
  /** The variables that this machine's environment supplied. */
  readonly variables: readonly string[];
  readonly warnings: readonly string[];
}

const FILE_BYTES_MAX = 8_000_000;
/** Paths of a host that mean the same in a lab. */
const SYSTEM_PATH = /^\/(?:(?:var\/)?run\/docker\.sock|etc\/(?:localtime|timezone)|tmp|dev\/(?:null|u?random))$/;

const kindOf: ProjectFiles['kindOf'] = (path) => {
  try {
    const state = statSync(path);
    return state.isFile() ? 'file' : state.isDirectory() ? 'folder' : undefined;
  } catch {
    return undefined;
  }
};

const DISK: ProjectFiles = { kindOf, read: (path) => {
  if (statSync(path).size > FILE_BYTES_MAX) throw new Refusal(`${path} is larger than ${FILE_BYTES_MAX / 1e6} MB`);
  return readFileSync(path);
} };

/** The compose file that `docker compose` would take in a folder. */
export const composeFileIn = (folder: string): string | undefined =>
  COMPOSE_FILES.map((name) => join(folder, name)).find((path) => kindOf(path) === 'file');

/** `folder`: the scenario's. `lines`: its commands, in which `docker compose run` may name a service of a profile. */
export function takeSnapshot(shape: ComposeShape, folder: string, environment: NodeJS.ProcessEnv,
  lines: readonly string[] = []): Snapshot {
  const variables = new Set<string>();
  const choice = filesOf(shape.files, folder);
  // PWD is the project's folder, wherever the scenario lies and whoever runs it.
  const workingFolder = choice.files === undefined ? choice.folder : dirname(resolve(folder, choice.files[0]!));
  const lookUp = (name: string): string | undefined => {
    const own = new Map(Object.entries({ PWD: workingFolder, ...shape.environment })).get(name);
    if (own !== undefined || !Object.hasOwn(environment, name)) return own ?? (name === 'HOME' ? homedir() : undefined);
    variables.add(name);
    return environment[name];
  };
  try {
    const load = (wanted: readonly string[]): LoadedProject => loadProject({ ...choice, wanted,
      name: shape.project, profiles: shape.profiles, envFiles: shape['env-file']?.map((path) => resolve(folder, path)),
      environment: lookUp }, DISK);
    const active = load([]);
    const named = new Set(lines.filter((line) => /\bcompose\b[^]*\brun\b/.test(line)).flatMap((line) => line.split(/\s+/)));
    const wanted = active.inactive.filter((name) => named.has(name));
    const loaded = wanted.length === 0 ? active : load(wanted);
    return { ...onHosts(loaded), files: loaded.files.map((file) => relative(loaded.folder, file)),
      onDemand: active.inactive.filter((name) => !loaded.inactive.includes(name)), variables: [...variables].sort(),
      warnings: loaded.warnings };
  } catch (error) {
    if (error instanceof Refusal) throw new UserError(EXIT.wrong, error.text.replaceAll(`${process.cwd()}/`, ''));
    throw pathError(error, 'read') ?? error;
  }
}

function filesOf(given: ComposeShape['files'], folder: string): { folder: string; files?: readonly string[] } {
  if (typeof given !== 'string') return { folder: resolve(folder), files: given };
  const path = resolve(folder, given);
  if (kindOf(path) === 'folder') return { folder: path };
  return { folder: resolve(folder), files: withOverride(path, (each) => kindOf(each) === 'file') };
}

/** Whether `path` is `folder` or lies in it. */
export const isWithin = (path: string, folder: string): boolean => !/^\.\.(?:\/|$)/.test(relative(folder, path));

/** The project's folder, and what its files name by relative paths, move to /srv/PROJECT. */
function onHosts({ project, folder, relativePaths }: LoadedProject): Pick<Snapshot, 'project' | 'used'> {
  let root = folder;
  for (const path of relativePaths) while (!isWithin(path, root)) root = dirname(root);
  const used: UsedPath[] = [];
  const isOwn = (path: string): boolean => isWithin(path, folder) || relativePaths.has(path);
  const moved = (source: string, builds?: string): string => {
    const place = isWithin(source, root) ? join('/srv', project.name, relative(root, source)) : source;
    const kind = kindOf(source);
    if (kind !== undefined) used.push({ source, place, isFile: kind === 'file', ...(builds ? { builds } : {}) });
    return place;
  };
  const services = mapNamed(project.services, (service, name): ComposeService => {
    const { build, volumes } = service;
    const foreign = (volumes ?? []).filter(({ type, source = '' }) => type === 'bind' && !isOwn(source)
      && !SYSTEM_PATH.test(source));
    const isBuilt = build?.context.startsWith('/') === true;
    return { ...service,
      ...(volumes && { volumes: volumes.map((mount) =>
        (mount.type === 'bind' && isOwn(mount.source!) ? { ...mount, source: moved(mount.source!) } : mount)) }),
      ...(isBuilt && { build: { ...build, context: moved(build.context, name),
        ...(build.dockerfile && { dockerfile: moved(resolve(build.context, build.dockerfile), name) }) } }),
      'x-netreel-caveats': foreign.map(({ source }) => `${source} lies outside the project, so the simulated host's is bound`) };
  });
  const withFiles = (section: ComposeProject['secrets']): ComposeProject['secrets'] =>
    mapNamed(section, ({ environment, ...source }) => {
      if (source.file === undefined) return source.content === undefined && environment ? { ...source, environment } : source;
      if (kindOf(source.file) === undefined) throw new Refusal(`the file ${source.file} of ${source.name} does not exist`);
      return { ...source, file: moved(source.file) };
    });
  return { project: { ...project, services, secrets: withFiles(project.secrets), configs: withFiles(project.configs) }, used };
}
