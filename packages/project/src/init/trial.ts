// Deploys a project once, and asks each of its endpoints what it answers.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type FailureKind, type Outcome, runAndRecord } from '@netreel/lab';
import { composeElsewhere, readScenarioFile } from '@netreel/scenario';
import { sharing } from '@netreel/share';
import { type CaveatGroup, readLoad, standInsOf } from '@netreel/views';
import type { Deployment, StepResult } from '@netreel/world';
import { type ProjectContext, SCENARIO_FILE } from '../context.js';
import { type Answers, type Clients, type Endpoint, pathsToTry, publishKey, targetKeys, urlOf } from './requests.js';
import type { LabKeys } from './scenario-text.js';
import type { StartMeter } from './start-times.js';

export interface Trial {
  readonly run: string;
  /** Why the project did not start. `output` is that of Compose. */
  readonly failure: { readonly kind: FailureKind; readonly service: string | undefined; readonly output: string }
    | undefined;
  /** Empty after a failure. */
  readonly answers: ReadonlyMap<Endpoint, Answers>;
  /** The services for which a stand-in ran. */
  readonly standIns: readonly string[];
  readonly caveats: readonly CaveatGroup[];
  /** Of the services with real images. Empty after a failure. */
  readonly startTimesNs: ReadonlyMap<string, number>;
}

/** One request, as a workload of this name. Without a path it only connects. */
interface Probe {
  readonly name: string;
  readonly endpoint: Endpoint;
  readonly path: string | undefined;
}

/** A server without a health check gets this many seconds to listen, and as many again to stop answering 5xx. */
const PATIENCE_SECONDS = 60;
const PROBE_TIMEOUT = '5s';

/** `imageOptions`: values of `--images`. The run is recorded. */
export async function tryProject(context: ProjectContext, keys: LabKeys, imageOptions: readonly string[],
  clients: Clients, endpoints: readonly Endpoint[], meter: StartMeter): Promise<Trial> {
  const probes = endpoints.flatMap((endpoint) => [undefined, ...pathsToTry(endpoint)]
    .map((path) => ({ endpoint, path }))).map((probe, index): Probe => ({ ...probe, name: `probe-${index + 1}` }));
  const waits = endpoints.map((endpoint) => clients.step(endpoint, waitCommand(endpoint)));
  const steps = [...clients.setUp(), ...(waits.length === 0 ? [] : [{ together: waits }]), ...probes.map(stepOf),
    { wait: PROBE_TIMEOUT }, ...meter.steps()];
  mkdirSync(context.paths.home, { recursive: true });
  const folder = mkdtempSync(join(context.paths.home, 'init-'));
  try {
    const file = join(folder, 'trial.yaml');
    const { settings, cluster, ...shared } = keys;
    const project = composeElsewhere({ ...settings, ...publishKey(endpoints) }, SCENARIO_FILE, file);
    writeFileSync(file, JSON.stringify({ ...shared, 'name': `${keys.name}-init`, 'start-times': {}, steps,
      ...(cluster ? { ...cluster, stack: project } : { hosts: clients.hostCount, compose: project }) }));
    const { scenario, text } = readScenarioFile(file, undefined, sharing(context), {},
      imageOptions.length > 0 ? imageOptions : undefined);
    const results: StepResult[] = [];
    const outcome = await runAndRecord(context, scenario, text,
      { notice: context.notice, computed: meter.computed, result: (result) => { results.push(result); } });
    const { run, caveats = [] } = outcome;
    const deployment = scenario.compose!;
    const failure = failureOf(deployment, outcome, results);
    const standIns = deployment.services.filter(({ name, containers }) =>
      standInsOf(caveats, [...containers, ...tasksIn(caveats, `${deployment.project}_${name}`)]).length > 0);
    return { run, caveats, failure, standIns: standIns.map(({ name }) => name),
      startTimesNs: failure === undefined ? meter.times(results) : new Map(),
      answers: answersOf(failure === undefined ? probes : [], results) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const tasksIn = (caveats: readonly CaveatGroup[], service: string) =>
  caveats.flatMap(({ containers = [] }) => containers).filter(({ name }) => name.startsWith(`${service}.`));

/** Ends when the endpoint is ready, or has had its time. */
function waitCommand(endpoint: Endpoint): string {
  const { port, isHttp } = endpoint;
  const host = endpoint.via?.[0] ?? endpoint.host;
  const retried = (times: number, test: string): string => `for try in $(seq ${times}); do ${test}; sleep 1; done`;
  const connects = `nc -z -w 1 ${host} ${port}`;
  const status = `$(curl -s -m 5 -o /dev/null -w %{http_code} ${urlOf({ ...endpoint, host }, '/')})`;
  const answers = retried(isHttp === true ? PATIENCE_SECONDS : 2, `case ${status} in [1-4]*) break;; esac`);
  const lines = [retried(PATIENCE_SECONDS, `${connects} && break`),
    ...(isHttp === false ? [] : [`${connects} && ${answers}`]), 'exit 0'];
  return `sh -c '${lines.join('; ')}'`;
}

const stepOf = ({ name, endpoint, path }: Probe): object =>
  ({ workload: { name, ...targetKeys(endpoint, path), rate: '1/s', for: '1s', timeout: PROBE_TIMEOUT } });

function answersOf(probes: readonly Probe[], results: readonly StepResult[]): ReadonlyMap<Endpoint, Answers> {
  const answered = probes.filter(({ name }) => {
    const result = results.find(({ step }) => step.kind === 'command' && step.workload?.name === name);
    return readLoad(result?.stdout ?? '')?.requests.some((latency) => latency >= 0);
  });
  return new Map(probes.map(({ endpoint }) => {
    const own = answered.filter((probe) => probe.endpoint === endpoint);
    return [endpoint, { accepts: own.length > 0, paths: own.flatMap(({ path }) => path ?? []) }];
  }));
}

function failureOf({ stepCount, services }: Deployment, { checks }: Outcome, results: readonly StepResult[]):
  Trial['failure'] {
  const failed = checks.find(({ step = Infinity }) => step <= stepCount);
  if (failed === undefined) return undefined;
  const { stdout, stderr } = results.find(({ index }) => index + 1 === failed.step)!;
  const service = services.find(({ containers }) => containers.some(({ name }) => name === failed.container));
  return { kind: failed.kind!, service: service?.name, output: stdout + stderr };
}
