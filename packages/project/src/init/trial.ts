// Deploys a project once, and asks each of its endpoints what it answers.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Flow } from '@netreel/drill';
import { type FailureKind, type Outcome, runAndRecord } from '@netreel/lab';
import { NEWEST_GENERATION, composeElsewhere, readScenarioFile } from '@netreel/scenario';
import { ReportRedaction, sharing } from '@netreel/share';
import { type CaveatGroup, readLoad, standInsOf } from '@netreel/views';
import type { Deployment, StepResult } from '@netreel/world';
import { type ProjectContext, SCENARIO_FILE } from '../context.js';
import { RECORDED_WORKLOAD, type Recording, VISIT_SECONDS } from './har/recording.js';
import { missedNamesIn } from './outside-stubs.js';
import { type Load, Probes, firstFailure, resultOf, waitCommand } from './probes.js';
import { FlowWatch } from './reach.js';
import { type Answers, type Clients, type Endpoint, publishKey } from './requests.js';
import type { LabKeys } from './scenario-text.js';
import type { StartMeter } from './start-times.js';
import type { Traffic } from './traffic.js';
import { type LabScript, TrialLab } from './trial-lab.js';

export interface Trial {
  readonly run: string;
  /** Why the project did not start. `output` is that of Compose. */
  readonly failure: { readonly kind: FailureKind; readonly service: string | undefined; readonly output: string }
    | undefined;
  /** Empty after a failure. */
  readonly answers: ReadonlyMap<Endpoint, Answers>;
  /** What came of the requests of a HAR file. */
  readonly recorded: { readonly load: Load | undefined; readonly failure: string | undefined } | undefined;
  readonly traffic: readonly Traffic[];
  readonly flows: readonly Flow[];
  /** The services for which a stand-in ran. */
  readonly standIns: readonly string[];
  readonly caveats: readonly CaveatGroup[];
  /** The names that were looked up, and that nothing in the lab has. */
  readonly missedNames: readonly string[];
  /** Of the services with real images. Empty after a failure. */
  readonly startTimesNs: ReadonlyMap<string, number>;
}

/** `imageOptions`: values of `--images`. The run is recorded. */
export async function tryProject(context: ProjectContext, keys: LabKeys, imageOptions: readonly string[],
  clients: Clients, endpoints: readonly Endpoint[], meter: StartMeter, recording?: Recording): Promise<Trial> {
  const probes = new Probes(endpoints);
  const watch = new FlowWatch();
  const waits = endpoints.map((endpoint) => clients.step(endpoint, waitCommand(endpoint, endpoints)));
  const steps = [...clients.setUp(), ...(waits.length === 0 ? [] : [{ together: waits }]),
    ...(recording ? recordedSteps(recording) : []), ...probes.steps()];
  mkdirSync(context.paths.home, { recursive: true });
  const folder = mkdtempSync(join(context.paths.home, 'init-'));
  try {
    const file = join(folder, 'trial.yaml');
    const { settings, cluster, ...shared } = keys;
    const project = composeElsewhere({ ...settings, ...publishKey(endpoints) }, SCENARIO_FILE, file);
    writeFileSync(file, JSON.stringify({ ...shared, name: `${keys.name}-init`, defaults: NEWEST_GENERATION, steps,
      ...(cluster ? { ...cluster, stack: project } : { hosts: clients.hostCount, compose: project }) }));
    const environment = { ...process.env, ...Object.fromEntries(recording?.secrets ?? []) };
    const { scenario, text } = readScenarioFile(file, undefined, sharing(context), { environment },
      imageOptions.length > 0 ? imageOptions : undefined);
    const redaction = new ReportRedaction(scenario);
    const lab = new TrialLab(scenario, text, new Map());
    const { results } = lab;
    const traffic: Traffic[] = [];
    const script = (function* (): LabScript<void> {
      yield* lab.run(...meter.steps());
    })();
    const missedNames: string[] = [];
    const outcome = await runAndRecord(context, lab.scenario, text,
      { notice: redaction.before(context.notice), computed: meter.computed, began: watch.began,
        committed: (commit) => { missedNames.push(...missedNamesIn(commit)); },
        result: (result) => lab.advance(script, result) });
    const { run, caveats = [] } = redaction.mask(outcome, ['name']);
    const deployment = scenario.compose!;
    const failure = redaction.mask(failureOf(deployment, outcome, results));
    const answers = [...failure === undefined ? probes.answers(results) : []]
      .map(([endpoint, each]) => [endpoint, { ...each, failure: redaction.mask(each.failure) }] as const);
    const standIns = deployment.services.filter(({ name, containers }) =>
      standInsOf(caveats, [...containers, ...tasksIn(caveats, `${deployment.project}_${name}`)]).length > 0);
    return { run, traffic, caveats, failure, missedNames, standIns: standIns.map(({ name }) => name),
      startTimesNs: failure === undefined ? meter.times(results) : new Map(),
      answers: new Map(answers),
      recorded: redaction.mask(recordedOf(results)), flows: watch.flows() };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const tasksIn = (caveats: readonly CaveatGroup[], service: string) =>
  caveats.flatMap(({ containers = [] }) => containers).filter(({ name }) => name.startsWith(`${service}.`));

/** The second visit shows whether the requests can be repeated. */
const recordedSteps = ({ workload }: Recording): object[] =>
  [{ workload: { ...workload, rate: '30/m', for: '4s' } }, { wait: `${VISIT_SECONDS}s` }];

function recordedOf(results: readonly StepResult[]): Trial['recorded'] {
  const result = resultOf(results, RECORDED_WORKLOAD);
  if (result === undefined) return undefined;
  const load = readLoad(result.stdout);
  return { load, failure: load === undefined ? result.stderr.trim() : firstFailure(load) };
}

function failureOf({ stepCount, services }: Deployment, { checks }: Outcome, results: readonly StepResult[]):
  Trial['failure'] {
  const failed = checks.find(({ step = Infinity }) => step <= stepCount);
  if (failed === undefined) return undefined;
  const { stdout, stderr } = results.find(({ index }) => index + 1 === failed.step)!;
  const service = services.find(({ containers }) => containers.some(({ name }) => name === failed.container));
  return { kind: failed.kind!, service: service?.name, output: stdout + stderr };
}
