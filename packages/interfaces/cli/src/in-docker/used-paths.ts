// The files and folders that a command line reads and writes, as far as they are known before it runs.

import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { UserError } from '@netreel/errors';
import { type GitFacts, gitFactsOf, repositoryTop, selectProject } from '@netreel/init';
import { SCENARIO_FILE } from '@netreel/project';
import {
  type ProjectSummary,
  ScenarioText,
  isFolder,
  projectKeyOf,
  readScenarioFile,
  summariseProject,
} from '@netreel/scenario';
import { ignoreFilesOf } from '@netreel/share';
import { scenarioFiles } from '@netreel/requests';
import type { CommandContext } from '../command/context.js';
import type { InitOptions } from '../command/drill/init.js';
import type { RunOptions } from '../command/experiment/run.js';
import type { UsedPaths } from './mounts.js';

/** Every other option that takes a `<file>` or a `<folder>` writes it. */
const INPUT_OPTIONS = new Set(['--env-file', '--har', '--openapi', '--baseline', '--images']);

export function usedPaths(context: CommandContext, command: Command): UsedPaths {
  const read = [...command.args];
  const written = ['.', context.paths.home];
  for (const option of command.options) {
    const values = [(command.getOptionValue(option.attributeName()) as string | string[] | undefined) ?? []].flat();
    if (INPUT_OPTIONS.has(option.long!)) read.push(...values);
    else if (/<(file|folder)>/.test(option.flags)) written.push(...values.map(placeOfOutput));
  }
  const scenarios = unlessWrong(() => scenariosOf(command));
  read.push(...scenarios, ...scenarios.flatMap((file) => unlessWrong(() => inputsOfScenario(file, command))));
  if (command.name() === 'init') read.push(...unlessWrong(() => inputsOfProject(projectOfInit(context, command))));
  // A HAR file may have its bodies beside it.
  const including = [...scenarios, ...[command.opts<{ har?: string }>().har ?? []].flat()];
  return {
    written,
    read: [...read.filter((path) => existsSync(path)), ...extraPaths()],
    nearby: [repositoryTop(), ...including.filter((file) => existsSync(file)).map((file) => dirname(file))],
  };
}

const extraPaths = (): string[] => process.env['NETREEL_DOCKER_MOUNTS']?.split(':').filter(Boolean) ?? [];

/** A file needs its folder, since it may be replaced by a rename. */
function placeOfOutput(path: string): string {
  return existsSync(path) && !statSync(path).isFile() ? path : placeOfOutput(dirname(resolve(path)));
}

function scenariosOf(command: Command): string[] {
  if (command.name() === 'run') return scenarioFiles(command.args);
  if (['drill', 'explore'].includes(command.name())) return [command.args[0] ?? SCENARIO_FILE];
  return command.args.filter((word) => /\.ya?ml$/.test(word));
}

/** Compose takes a missing source of a bind for an empty folder, so one that is not mounted would go unnoticed. */
function inputsOfScenario(file: string, command: Command): string[] {
  if (isFolder(file)) return inputsOfProject(summariseProject({ compose: file }, '.', process.env));
  const { var: vars, engine, images } = command.opts<RunOptions>();
  const shared: string[] = [];
  const { text } = readScenarioFile(
    file,
    undefined,
    (wanted) => {
      shared.push(...wanted.map(({ source }) => resolve(dirname(file), source)));
      return [];
    },
    { vars, override: engine },
    Array.isArray(images) ? images : undefined,
  );
  const { value } = new ScenarioText(file, text, {});
  if (!projectKeyOf(value)) return shared;
  return [...shared, ...inputsOfProject(summariseProject(value, dirname(file), process.env))];
}

/** The container has no Git, whose answers tell `init` a project's code from its data. */
export function gitFactsFor(context: CommandContext, command: Command): GitFacts | undefined {
  if (command.name() !== 'init') return undefined;
  return unlessWrong(() => [gitFactsOf(projectOfInit(context, command).layout)])[0];
}

function projectOfInit({ paths }: CommandContext, command: Command): ProjectSummary {
  const options = command.opts<InitOptions>();
  const request = { ...options, files: command.args, profiles: options.profile, envFiles: options.envFile };
  return selectProject({ paths, notice: () => undefined }, request).project;
}

const inputsOfProject = ({ composeFiles, inputs, layout }: ProjectSummary): string[] => [
  ...composeFiles,
  ...inputs,
  ...ignoreFilesOf(layout.folder, layout),
];

/** The command in the container reports a wrong file, in its own words. */
function unlessWrong<T>(list: () => T[]): T[] {
  try {
    return list();
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}
