// From a Compose project in the working folder to a scenario that `run`, `drill` and `explore` take.

import { lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { withPinnedImages } from '@netreel/images';
import { netreelLine, realImagesObstacle } from '@netreel/lab';
import { type ProjectSummary, composeFileIn, summariseProject } from '@netreel/scenario';
import type { LabImages } from '@netreel/sim';
import { type ProjectContext, SCENARIO_FILE } from '../context.js';
import { imitationOptions, missingOf } from '../images/require.js';
import { type ResolvedService, resolveServices } from '../images/resolve.js';
import { Clients, type Requests, endpointsOf, guessedAnswers, requestsOf } from './requests.js';
import { type LabKeys, scenarioText } from './scenario-text.js';
import { StartMeter } from './start-times.js';
import { type Trial, tryProject } from './trial.js';
import { githubWorkflow, workflowPath } from './workflow.js';

export interface InitRequest {
  /** Compose files as with `-f`, or one folder. */
  readonly files: readonly string[];
  readonly profiles?: readonly string[] | undefined;
  readonly envFiles?: readonly string[] | undefined;
  readonly images: 'real' | 'simulated';
  readonly trial: boolean;
  /** The project is spread over so many; by default it has one. */
  readonly hosts?: number | undefined;
  readonly ci?: 'github' | undefined;
}

/** What `init` has found out about a project. */
export interface Inspection {
  readonly project: ProjectSummary;
  readonly services: readonly ResolvedService[];
  /** Why real images, which the scenario asks for, cannot run on this machine. */
  readonly obstacle: string | undefined;
  readonly trial: Trial | undefined;
  readonly requests: readonly Requests[];
}

export interface InitResult {
  readonly written: readonly string[];
  /** Undefined if the scenario was there already. */
  readonly inspection: Inspection | undefined;
  /** What the user has to do or know before the workflow runs. */
  readonly workflowNotes: readonly string[];
}

/** The engine that new scenarios name. */
const ENGINE = '28';
const HOSTS_MAX = 50;
const REAL_IMAGES: LabImages = { any: false, described: {}, real: true, lookup: 'engine-first' };

export async function initProject(context: ProjectContext, request: InitRequest): Promise<InitResult> {
  const keepsScenario = request.ci !== undefined && exists(SCENARIO_FILE);
  const written = keepsScenario ? [] : [SCENARIO_FILE];
  const taken = [...written, ...(request.ci === undefined ? [] : [workflowPath()])].find(exists);
  if (taken !== undefined) throw new UserError(EXIT.wrong, `${taken} exists, and init overwrites nothing`);
  if (keepsScenario && (request.files.length > 0 || (request.profiles ?? request.envFiles) !== undefined)) {
    context.notice(`the workflow takes the project of ${SCENARIO_FILE}; files and profiles named here have no effect`);
  }
  const inspection = keepsScenario ? undefined : await withPinnedImages(() => writeScenario(context, request));
  if (request.ci === undefined) return { written, inspection, workflowNotes: [] };
  const { files, notes } = await githubWorkflow();
  for (const [path, content] of files) create(path, content);
  return { written: [...written, ...files.keys()], inspection, workflowNotes: notes };
}

async function writeScenario(context: ProjectContext, request: InitRequest): Promise<Inspection> {
  const { hosts = 1 } = request;
  if (!Number.isInteger(hosts) || hosts < 1 || hosts > HOSTS_MAX) {
    throw new UserError(EXIT.wrong, `expected 1 to ${HOSTS_MAX} hosts, not ${hosts}`);
  }
  const compose = composeKey(request);
  const project = summariseProject(compose, '.', process.env, hosts);
  if (project.services.length === 0) throw new UserError(EXIT.wrong, 'no service would start; choose a --profile');
  context.progress?.(`Read ${project.name} from ${project.files.join(' and ')}`);
  const wantsReal = request.images === 'real';
  const obstacle = wantsReal ? realImagesObstacle() : undefined;
  const images = wantsReal && obstacle === undefined ? REAL_IMAGES : undefined;
  const services = await resolveServices(context, project.services, images);
  // Networks and built images are named after the project, so its name must not follow that of another checkout.
  const keys: LabKeys = { 'name': project.name, 'engine': ENGINE, 'images': wantsReal ? 'real' : 'any',
    'began': { earliest: new Date().toISOString().split('T')[0]! }, 'share-owner': projectOwner(),
    'image-lookup': 'engine-first', 'compose': { ...compose, project: project.name } };
  const endpoints = endpointsOf(project);
  let trial: Trial | undefined;
  if (request.trial) {
    context.progress?.('Starting it, to see what answers and how long each start takes (--no-trial skips this)');
    const imitated = imitationOptions(project, images === undefined ? services : missingOf(services));
    const meter = new StartMeter(services.filter(({ status }) => ['found', 'buildable'].includes(status.kind)));
    trial = await tryProject(context, keys, imitated, new Clients(project, endpoints), endpoints, meter);
  }
  const requests = requestsOf(new Map(endpoints.map((endpoint) => {
    // A stand-in answers every path, which says nothing about the real program.
    const isGuessed = wantsReal && trial?.standIns.includes(endpoint.service) === true;
    return [endpoint, (isGuessed ? undefined : trial?.answers.get(endpoint)) ?? guessedAnswers(endpoint)];
  })));
  const clients = new Clients(project, requests.map(({ endpoint }) => endpoint));
  create(SCENARIO_FILE, scenarioText(project, keys, clients, requests, trial?.startTimesNs));
  return { project, services: services.map((service) => afterTrial(service, trial)), obstacle, trial, requests };
}

/** Outside Linux, Docker's virtual machine hides the owner, so that of a usual Linux checkout is taken. */
function projectOwner(): string {
  const { uid, gid } = lstatSync('.');
  return process.platform === 'linux' ? `${uid}:${gid}` : '1000:1000';
}

/** After one failed build, the user's engine had better build all images. */
function afterTrial(service: ResolvedService, trial: Trial | undefined): ResolvedService {
  if (service.status.kind !== 'buildable' || trial?.failure?.kind !== 'no-image') return service;
  const reason = trial.failure.service === service.name ? 'the lab cannot build it' : 'your engine has not built it';
  return { ...service, status: { kind: 'missing', reason } };
}

function composeKey({ files, profiles, envFiles }: InitRequest): object {
  const isNamed = files.length > 0 || envFiles !== undefined || exists('.env') || 'COMPOSE_FILE' in process.env;
  if (!isNamed && composeFileIn('.') === undefined) {
    throw new UserError(EXIT.missing, 'this folder has no compose.yaml or docker-compose.yml; name the file, as in: '
      + netreelLine('init', 'deploy/compose.yaml'));
  }
  // With the folder, Compose's own rules apply, such as COMPOSE_FILE in .env.
  return { files: files.length > 1 ? files : files[0] ?? '.', ...(profiles && { profiles }),
    ...(envFiles && { 'env-file': envFiles }) };
}

/** A symbolic link counts, also one that leads nowhere. */
const exists = (file: string): boolean => lstatSync(file, { throwIfNoEntry: false }) !== undefined;

function create(file: string, content: string | Uint8Array): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content, { flag: 'wx' });
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}
