// The trials of `init`. The first lets the visitor explore. Unless that has changed nothing, a
// second one begins with empty volumes again, and proves what the scenario will do.

import type { Reach } from '@netreel/drill';
import { type ProjectContext, isWriting, withTrialReadBack } from '@netreel/project';
import { SECRETS_FILE, readSecrets } from '@netreel/scenario';
import { readLoad } from '@netreel/views';
import { logsOfClosed } from './closed-ports.js';
import { type Recording, VISIT_SECONDS } from './har/recording.js';
import { isWrite } from './har/select.js';
import { NO_STUBS, type Stubs, tryWithStubs } from './outside-stubs.js';
import { tryTests, unlessVacuous, untriedTests } from './own-tests.js';
import { type Load, Probes, firstFailure } from './probes.js';
import {
  type Answers,
  type Endpoint,
  type Requests,
  guessedAnswers,
  requestsOf,
  servedBy,
  speaksHttp,
} from './requests.js';
import { askServers } from './servers/ask-servers.js';
import { StartMeter } from './start-times.js';
import type { Traffic } from './traffic.js';
import { type LabScript, TrialLab } from './trial-lab.js';
import { type TrialPlan, type TrialRun, type TrialView, tryProject } from './trial.js';
import { type Visited, isAccepted } from './visitor/browser.js';
import { type Candidates, candidatesOf } from './visitor/candidates.js';
import { Chooser } from './visitor/choice.js';
import type { Hints } from './visitor/hints.js';
import { unusedHints, visitSites } from './visitor/visitor.js';

export interface SurveyPlan extends Omit<TrialPlan, 'secrets' | 'computed'> {
  readonly recording: Recording | undefined;
  /** Undefined keeps the visitor away. */
  readonly hints: Hints | undefined;
  newMeter(project: TrialPlan['project']): StartMeter;
  /** Begins the first trial. With false, the survey ends there. */
  prepare?(view: TrialView): LabScript<boolean>;
}

export interface Survey extends Omit<TrialRun<unknown>, 'result'>, Findings {
  /** Empty after a failure. */
  readonly answers: ReadonlyMap<Endpoint, Answers>;
  /** Of the services that accepted no connection. */
  readonly logs?: ReadonlyMap<string, readonly string[]> | undefined;
  /** What came of the requests of a HAR file. */
  readonly recorded: RecordingTrial | undefined;
  readonly stubs: Stubs;
}

interface RecordingTrial {
  readonly recording: Recording;
  readonly load: Load | undefined;
  readonly failure: string | undefined;
}

interface Findings {
  readonly requests: readonly Requests[];
  readonly traffic: readonly Traffic[];
  readonly reaches: readonly Reach[];
  /** Of the services with real images. */
  readonly startTimesNs: ReadonlyMap<string, number>;
}

interface Explored extends Pick<Survey, 'answers' | 'logs' | 'recorded'> {
  readonly guesses: readonly Requests[];
  /** Of the guesses, and of the requests of a HAR file. */
  readonly reaches: readonly Reach[];
  readonly candidates: Candidates;
  readonly needs: readonly string[];
  /** The names that only pages asked for which answered all the same. */
  readonly spareNames: readonly string[];
  readonly isChanged: boolean;
}

export async function surveyProject(context: ProjectContext, plan: SurveyPlan): Promise<Survey> {
  const marked = await survey(context, plan);
  if (marked.recorded?.failure === undefined || plan.recording!.unmarked === undefined) return marked;
  context.progress?.('The recorded requests fail with $id in them; trying the text that you typed');
  const unmarked = await survey(context, { ...plan, recording: plan.recording!.unmarked() });
  return unmarked.recorded !== undefined && unmarked.recorded.failure === undefined ? unmarked : marked;
}

async function survey(context: ProjectContext, plan: SurveyPlan): Promise<Survey> {
  const { project, endpoints, keys, recording } = plan;
  const trial = <T>(
    outside: object,
    secrets: TrialPlan['secrets'],
    scriptOf: (view: TrialView, meter: StartMeter) => LabScript<T>,
  ) => {
    const meter = plan.newMeter(project);
    return tryProject(context, { ...plan, keys: { ...keys, outside }, secrets, computed: meter.computed }, (view) =>
      scriptOf(view, meter),
    );
  };
  const first = await tryWithStubs(context, project, endpoints, NO_STUBS, async (outside) => {
    const ran = await trial(outside, recording?.secrets ?? new Map(), function* (view, meter) {
      if (plan.prepare && !(yield* plan.prepare(view))) return undefined;
      const explored = yield* explore(context, plan, view);
      return { ...explored, findings: explored.isChanged ? undefined : yield* conclude(plan, view, explored, meter) };
    });
    const missedNames = ran.missedNames.filter((name) => !ran.result?.spareNames.includes(name));
    // Where the visitor got through, the second trial shows what the chosen requests call.
    const hasWritten = ran.result?.candidates.all.some(({ action }) => action.kind === 'write');
    return { ...ran, missedNames: hasWritten ? [] : missedNames, success: successOf(ran.result) };
  });
  const explored = first.trial.result;
  const unproven = {
    requests: guessesOf(endpoints, new Map()),
    traffic: [untriedTests(project)],
    reaches: [],
    startTimesNs: new Map(),
  };
  if (explored === undefined)
    return { ...first.trial, ...unproven, answers: new Map(), recorded: undefined, stubs: first.stubs };
  const { answers, logs, recorded, findings } = explored;
  if (findings !== undefined) {
    return { ...first.trial, ...findings, answers, logs, recorded, stubs: first.stubs };
  }
  context.progress?.('Starting it anew, to check that the chosen requests can be repeated');
  const second = await tryWithStubs(context, project, endpoints, first.stubs, async (outside) => {
    const ran = await trial(outside, explored.candidates.secrets, (view, meter) =>
      conclude(plan, view, explored, meter),
    );
    return { ...ran, success: ran.result?.reaches.length ?? -1 };
  });
  return { ...second.trial, ...(second.trial.result ?? unproven), answers, logs, recorded, stubs: second.stubs };
}

/** An endpoint without `answers` is taken to answer as its port suggests. */
export function guessesOf(
  endpoints: readonly Endpoint[],
  answers: ReadonlyMap<Endpoint, Answers>,
): readonly Requests[] {
  return requestsOf(
    new Map([...endpoints, ...answers.keys()].map((each) => [each, answers.get(each) ?? guessedAnswers(each)])),
  );
}

function successOf(explored: Explored | undefined): number {
  if (explored === undefined) return -1;
  return (
    [...explored.answers.values()].flatMap(({ paths }) => paths).length
    + Number(explored.recorded?.failure === undefined)
  );
}

function* explore(context: ProjectContext, plan: SurveyPlan, view: TrialView): LabScript<Explored> {
  const { endpoints, recording, keys, hints } = plan;
  const { lab, log, missedNames, mask } = view;
  const recorded = recording && { ...mask(yield* tryRecording(lab, recording)), recording };
  const probes = new Probes(endpoints);
  const probed = [...probes.answers(yield* lab.run(...probes.steps()))];
  const answers = new Map(probed.map(([endpoint, each]) => [endpoint, { ...each, failure: mask(each.failure) }]));
  const logs = yield* logsOfClosed(view, plan.project, answers);
  // A stand-in answers every path, which says nothing about the real program.
  const standIns = view.standIns();
  const real = new Map([...answers].filter(([{ service }]) => !standIns.includes(service)));
  const guesses = guessesOf(endpoints, keys.images === 'real' ? real : answers);
  const spareNames: string[] = [];
  let [knownNames, isChanged] = [missedNames.length, false];
  const onExchange = (exchange: Visited): void => {
    if (isAccepted(exchange) && !isWrite(exchange)) spareNames.push(...missedNames.slice(knownNames));
    knownNames = missedNames.length;
    isChanged ||= isWrite(exchange);
  };
  const tell = (line: string): void => context.progress?.(mask(line));
  const visits = hints
    ? yield* visitSites({ ...plan, lab, log, hints, tell, onExchange }, webSitesOf(real, guesses))
    : [];
  const candidates = candidatesOf(visits, readSecrets(SECRETS_FILE));
  const unvisited = guesses.filter(({ endpoint }) => !candidates.all.some(({ site }) => site.endpoint === endpoint));
  const loads = unvisited.flatMap(({ endpoint, path }) => answers.get(endpoint)?.loads?.get(path) ?? []);
  const reaches = [
    ...loads.map((load) => log.ofWorkload(load, false, 0)),
    ...(recorded?.load ? [log.ofWorkload(recorded.load, isWriting(recording!.workload), 0)] : []),
  ];
  const needs = visits.flatMap(({ browser, needs: own }) =>
    own.map((need) => mask(`${servedBy(browser.site.endpoint)}: ${need}`)),
  );
  if (hints) needs.push(...mask(unusedHints(hints, visits)));
  return {
    answers,
    logs,
    recorded,
    guesses,
    reaches,
    candidates,
    needs,
    spareNames,
    // A lab gets its secrets at its start.
    isChanged: isChanged || candidates.secrets.size > 0,
  };
}

/** The endpoints that speak HTTP. Of the ways to one route of a proxy, only the best counts. */
function webSitesOf(answers: ReadonlyMap<Endpoint, Answers>, guesses: readonly Requests[]): Map<Endpoint, Answers> {
  const isSameRoute = (a: Endpoint, b: Endpoint): boolean =>
    a !== b && a.site !== undefined && a.host === b.host && a.site.path === b.site?.path;
  return new Map(
    [...answers].filter(
      ([endpoint, own]) =>
        speaksHttp(own) && !own.redirectsToHttps && !guesses.some((guess) => isSameRoute(endpoint, guess.endpoint)),
    ),
  );
}

/** The second visit shows whether the requests can be repeated. */
function* tryRecording(lab: TrialLab, { workload }: Recording): LabScript<Omit<RecordingTrial, 'recording'>> {
  const [result] = yield* lab.run(
    { workload: withTrialReadBack({ ...workload, rate: '30/m', for: '4s' }) },
    { wait: `${VISIT_SECONDS}s` },
  );
  const load = readLoad(result!.stdout);
  return { load, failure: load === undefined ? result!.stderr.trim() : firstFailure(load) };
}

function* conclude(
  { project, clients }: SurveyPlan,
  view: TrialView,
  explored: Explored,
  meter: StartMeter,
): LabScript<Findings> {
  const { lab, log, mask, serverSecrets, standIns } = view;
  const choice = yield* new Chooser(lab, log, explored.candidates).choose(explored.guesses);
  const open = [...explored.answers].filter(([{ service }, { accepts }]) => accepts && !standIns().includes(service));
  const pages = choice.requests.filter(({ path }) => path !== undefined);
  const servers = yield* askServers(lab, project, new Map(open), {
    clients,
    secrets: serverSecrets,
    visited: [...pages.map(({ endpoint }) => endpoint), ...choice.traffic.endpoints],
  });
  const traffic = [{ ...choice.traffic, notes: [...explored.needs, ...mask(choice.traffic.notes)] }, servers];
  const asked = traffic.flatMap(({ endpoints }) => endpoints);
  const requests = choice.requests.filter(({ endpoint, path }) =>
    path === undefined
      ? !asked.some(({ service }) => service === endpoint.service)
      : !servers.endpoints.includes(endpoint),
  );
  const tried = yield* tryTests(view, project);
  yield* lab.run(...meter.steps());
  const startTimesNs = meter.times(lab.results);
  const tests = yield* unlessVacuous(view, project, tried);
  return {
    requests,
    traffic: [...traffic, tests],
    reaches: [...explored.reaches, ...choice.reaches, servers.reach].concat(tests.reach ?? []),
    startTimesNs,
  };
}
