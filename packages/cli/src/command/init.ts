// netreel init: from a compose file to a scenario that run, drill and explore take.

import { existsSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { netreelLine } from '@netreel/lab';
import { composeFileIn, surveyProject } from '@netreel/scenario';
import { githubJob } from '../init/github-job.js';
import { planImages } from '../init/images.js';
import { reportText } from '../init/report.js';
import { endpointsOf, guessedAnswers, requestsOf, Senders } from '../init/requests.js';
import { scenarioText } from '../init/scenario-text.js';
import { type Setting, tryProject } from '../init/trial.js';
import type { CommandContext } from './context.js';

/** The options of the command. */
export interface InitOptions {
  readonly profile?: readonly string[];
  readonly envFile?: readonly string[];
  readonly images: 'real' | 'simulated';
  readonly trial: boolean;
  readonly ci?: 'github';
}

const FILE = 'netreel.yaml';
const WORKFLOW = '.github/workflows/netreel.yml';
/** The engine that new scenarios name. */
const ENGINE = '28';

/** `files`: compose files as with `-f`, or one folder. */
export async function initCommand(context: CommandContext, files: readonly string[], options: InitOptions):
  Promise<void> {
  const top = repositoryOf(process.cwd());
  const workflow = options.ci === undefined ? undefined : relative('.', join(top, WORKFLOW));
  const isKept = exists(FILE) && workflow !== undefined;
  const written = [isKept ? undefined : FILE, workflow].filter((file) => file !== undefined);
  const taken = written.find(exists);
  if (taken !== undefined) throw new UserError(EXIT.wrong, `${taken} exists, and init overwrites nothing`);
  const compose = composeKey(files, options);
  const survey = surveyProject(compose, '.', process.env);
  if (survey.services.length === 0) throw new UserError(EXIT.wrong, 'no service would start; choose a --profile');
  const writeJob = (file: string): void =>
    create(file, githubJob(survey, relative(top, process.cwd()), composeOptions(files, options), isLocked(top)));
  if (isKept) {
    writeJob(workflow);
    return context.out(`Wrote ${workflow}. ${FILE} is as it was.\n`);
  }
  context.err(`Read ${survey.name} from ${survey.files.join(' and ')}\n`);
  const images = await planImages(context, survey, options.images === 'real');
  // Networks and built images are named after the project, so its name must not follow that of another checkout.
  const setting: Setting = { name: survey.name, compose: { ...compose, project: survey.name }, images: images.key,
    engine: ENGINE };
  const endpoints = endpointsOf(survey);
  if (options.trial) context.err('Starting it once, to see what answers (--no-trial skips this)\n');
  const trial = !options.trial ? undefined
    : await tryProject(context, FILE, setting, new Senders(survey, endpoints), endpoints);
  const requests = requestsOf(trial !== undefined && trial.failure === undefined ? trial.answers
    : new Map(endpoints.map((endpoint) => [endpoint, guessedAnswers(endpoint)])));
  create(FILE, scenarioText(survey, setting, new Senders(survey, requests.map(({ endpoint }) => endpoint)), requests));
  if (workflow !== undefined) writeJob(workflow);
  context.out(`\n${reportText({ survey, images, trial, requests }, written)}`);
}

function composeKey(files: readonly string[], { profile, envFile }: InitOptions): object {
  const found = files.length > 0 ? undefined : composeFileIn('.');
  if (files.length === 0 && found === undefined) {
    throw new UserError(EXIT.missing, 'this folder has no compose.yaml or docker-compose.yml; name the file, as in: '
      + netreelLine('init', 'deploy/compose.yaml'));
  }
  // With the folder, Compose's own rules apply, such as COMPOSE_FILE in .env.
  return { files: files.length > 1 ? files : files[0] ?? '.', ...(profile && { profiles: profile }),
    ...(envFile && { 'env-file': envFile }) };
}

/** The same choice as global options of `docker compose`, each followed by a space. */
function composeOptions(files: readonly string[], { profile = [], envFile = [] }: InitOptions): string {
  const quoted = (word: string): string => (/^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
  return [...files.map((file) => [composeFileIn(file) === undefined ? '-f' : '--project-directory', file]),
    ...profile.map((name) => ['--profile', name]), ...envFile.map((file) => ['--env-file', file])]
    .map(([option, value]) => `${option} ${quoted(value!)} `).join('');
}

/** The top of the Git repository that has a folder, else the folder. */
function repositoryOf(folder: string): string {
  for (let top = resolve(folder); top !== dirname(top); top = dirname(top)) {
    if (existsSync(join(top, '.git'))) return top;
  }
  return folder;
}

/** Whether the nearest lock file of npm, from the working folder up to `top`, has Netreel. */
function isLocked(top: string, folder = process.cwd()): boolean {
  const file = join(folder, 'package-lock.json');
  if (existsSync(file)) return readFileSync(file, 'utf8').includes('"node_modules/netreel"');
  return folder !== top && isLocked(top, dirname(folder));
}

/** A symbolic link counts, also one that leads nowhere. */
const exists = (file: string): boolean => lstatSync(file, { throwIfNoEntry: false }) !== undefined;

function create(file: string, text: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { flag: 'wx' });
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}
