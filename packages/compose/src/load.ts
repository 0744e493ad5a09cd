// Finds and loads a project as `docker compose` does.

import { recordOf } from './json.js';
import { refuse } from './error.js';
import { baseOf, folderOf, resolved } from './path.js';
import { completed } from './complete.js';
import { FileReader, type ProjectFiles } from './file-reader.js';
import { text } from './forms.js';
import type { Project } from './model.js';
import type { Variables } from './variables.js';

/** The names under which Compose looks for a project's file, the preferred one first. */
export const COMPOSE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'] as const;

/** The global options of `docker compose`. */
export interface ProjectOptions {
  /** The working folder, from which the other paths count. */
  readonly folder: string;
  readonly files?: readonly string[] | undefined;
  readonly projectFolder?: string | undefined;
  readonly name?: string | undefined;
  readonly profiles?: readonly string[] | undefined;
  readonly envFiles?: readonly string[] | undefined;
  /** Services that are loaded whatever their profiles. */
  readonly wanted?: readonly string[] | undefined;
  /** Looks up a variable of the environment. */
  readonly environment: (name: string) => string | undefined;
}

/** A project and where it came from. */
export interface LoadedProject {
  readonly project: Project;
  readonly folder: string;
  readonly files: readonly string[];
  readonly warnings: readonly string[];
  /** The absolute form of every path that was written as a relative one. */
  readonly relativePaths: ReadonlySet<string>;
  /** The files of variables that were read. */
  readonly envFiles: ReadonlySet<string>;
  /** The services that no profile selects, except the wanted ones. */
  readonly inactive: readonly string[];
}

/** Throws a ComposeError for a project that Compose would refuse. */
export function loadProject(options: ProjectOptions, machine: ProjectFiles): LoadedProject {
  const warnings = new Set<string>();
  const warn = (warning: string): void => void warnings.add(warning);
  const reader = new FileReader(machine, warn);
  const absolute = (path: string): string => resolved(options.folder, path);
  const outer: Variables = { get: options.environment,
    unset: (name) => warn(`the variable ${name} is not set, and counts as empty`) };
  const envFiles = (options.envFiles ?? []).map(absolute);
  const start = absolute(options.projectFolder ?? '.');
  const files = options.files?.length ? options.files.map(absolute)
    : reader.variables(outer, envFiles, start).get('COMPOSE_FILE')?.split(':').map(absolute) ?? found(reader, start);
  const folder = options.projectFolder === undefined ? folderOf(files[0]!) : start;
  const given = reader.variables(outer, envFiles, folder);
  const name = projectName(options.name ?? given.get('COMPOSE_PROJECT_NAME'), reader, files, given, folder);
  const variables: Variables = { ...given, get: (key) => (key === 'COMPOSE_PROJECT_NAME' ? name : given.get(key)) };
  const profiles = options.profiles?.length ? options.profiles
    : (given.get('COMPOSE_PROFILES') ?? '').split(',').map((each) => each.trim());
  const document = reader.read(files, folder, variables);
  const project = completed(document, { name, profiles, wanted: options.wanted ?? [], reader, variables });
  const inactive = Object.keys(recordOf(document['services'])).filter((each) => !Object.hasOwn(project.services, each));
  return { project, folder, files, inactive, warnings: [...warnings], relativePaths: reader.relativePaths,
    envFiles: reader.envFiles };
}

/** The compose file of the folder or of the nearest one above it, and its override file. */
function found(reader: FileReader, start: string): readonly string[] {
  for (let folder = start; ; folder = folderOf(folder)) {
    const file = COMPOSE_FILES.map((name) => resolved(folder, name)).find((path) => reader.has(path));
    if (file !== undefined) return withOverride(file, (path) => reader.has(path));
    if (folder === '/') return refuse('no configuration file provided: not found');
  }
}

/** A file, and the override file that Compose adds if the file has one of the usual names. */
export function withOverride(file: string, exists: (path: string) => boolean): readonly string[] {
  if (!COMPOSE_FILES.some((name) => name === baseOf(file))) return [file];
  const names = ['compose.override.yml', 'compose.override.yaml', 'docker-compose.override.yml',
    'docker-compose.override.yaml'];
  return [file, ...names.map((name) => resolved(folderOf(file), name)).filter(exists).slice(0, 1)];
}

function projectName(chosen: string | undefined, reader: FileReader, files: readonly string[], variables: Variables,
  folder: string): string {
  const normalized = (name: string): string => name.toLowerCase().replace(/[^a-z0-9_-]/g, '').replace(/^[_-]+/, '');
  if (chosen !== undefined && chosen !== '') {
    return chosen === normalized(chosen) ? chosen : refuse(`invalid project name ${JSON.stringify(chosen)}: it must `
      + 'consist of lowercase letters, digits, hyphens and underscores, and start with a letter or a digit');
  }
  const written = files.flatMap((file) => reader.documents(file).map(({ value }) =>
    text(value['name'] ?? '', { file, path: 'name', variables, located: String, warn: () => undefined })));
  return normalized(written.filter((name) => name !== '').at(-1) ?? '') || normalized(baseOf(folder))
    || refuse(`the folder ${folder} gives the project no name; add name: to the compose file`);
}
