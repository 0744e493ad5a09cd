// Workloads and how well they have to be answered, as a scenario writes them.

import { type ClientsPlan, type RequestPlan, type StreamVisit, type VisitPlan, areInOrder, retriesNs,
  writeCheckpoints, writeRetry, writingRequestOf,
  dataSourceOf, finalReadsNsOf, parseRate } from '@netreel/load';
import { SECOND, type TimeDistribution, meanNsOf, pausedNs, writeDuration } from '@netreel/sim';
import { readRate, singleQuoted } from '@netreel/text';
import { PERCENTILES, type Percentile } from '@netreel/views';
import type { Availability, CommandStep, WorkloadCheck } from '@netreel/world';
import { z } from 'zod';
import { importsOf } from '../checks/check-imports.js';
import type { Path } from '../source/checked.js';
import { clientsKeys, clientsPlanOf, workloadCheckOf } from './clients-plan.js';
import { type Place, commandsKeys, commandsWorkloadOf, hasCommands } from './commands-shape.js';
import { checkGroup } from './group-shape.js';
import { loadBoundsOf } from './load-bounds.js';
import type { ScenarioSource } from '../source/position.js';
import { isCheckFile } from '../checks/own-check.js';
import { pauseShape, pausesOf } from './pause-shape.js';
import { questionKeys, questionOf, wordsOfQuestion } from './question-shape.js';
import { contentKeys } from './read-back-shape.js';
import { type RequestDefaults, requestPlanOf, requestsShape } from './request-shape.js';
import { retryShape } from './retry-shape.js';
import { scriptKeys } from './script-shape.js';
import { SECRETS_FILE, SECRET_PREFIX } from './secrets.js';
import { type Mistake, SessionReader, sessionKeys, viaShape, visitKeys } from './session-plan.js';
import { httpUrlOf, isWebSocketUrl, streamPlanOf, streamShape } from './stream-shape.js';
import { testWorkloadOf } from './test-workload.js';
import { duration, flag, names, share, text, whole, word } from '../values.js';
import { DEFAULT_RATE, type Pace, ownTimingOf, paceKeys, readPace } from './pace.js';

const EXPECTED_TARGET = 'expected a target, such as http://web/ or tcp://redis:6379';
const ADDRESS = /^((?:http|ws)s?:\/\/|tcp:\/\/[^/]+:\d+)/;

const CHECKPOINTS_MAX = 2000;
const TRANSACTIONS_RATE = '100/s';

const latency = duration.optional().describe('Highest allowed latency at this percentile');

export const workloadShape = z.strictObject({
  name: z.string().regex(/^[a-zA-Z][\w-]*$/, 'a workload name consists of letters, digits and dashes')
    .describe('Name that availability and results refer to'),
  from: word.describe('The container or host that sends the requests'),
  to: names.refine((all) => all.every((each) => !/[\s'"]/.test(each)), EXPECTED_TARGET).optional()
    .describe('An http://, https://, ws://, wss:// or tcp:// URL; with operations, the values of $target'),
  rate: z.string().transform((given, context) => {
    const rate = readRate(given);
    if (rate !== undefined && parseRate(rate) !== undefined) return rate;
    context.addIssue({ code: 'custom',
      message: `expected a request rate, such as 50/s, 2.5/s or 5/s to 50/s, not ${JSON.stringify(given)}` });
    return z.NEVER;
  }).optional()
    .describe('Requests per second (/s), minute (/m) or hour (/h), or a ramp such as 5/s to 50/s '
      + '(default: 10/s; transactions 100/s; commands 1/s)'),
  ...paceKeys,
  for: duration.refine((ns) => ns > 0, 'expected a positive time, such as 30s').describe('How long requests are sent'),
  timeout: duration.refine((ns) => ns > 0, 'expected a positive time, such as 1s').default(1_000_000_000)
    .describe('How long each request may take (default: 1s); with commands, first and the last one (default: 5m); '
      + 'with a script, a step, a dump or a recovery (default: 30s)'),
  retry: retryShape.optional().describe('How often a failed request is sent again, or settings'),
  send: text.refine((line) => !line.includes('\n'), 'one line, without a line break').optional()
    .describe('For tcp: a line to send; any reply counts as success'),
  ...questionKeys,
  pause: pauseShape.optional().describe('A time without requests, or a list of such times'),
  sparse: z.strictObject({
    'after': duration.describe('Time from the first request in which all are sent'),
    'one-in': whole(2, 1_000_000).describe('One of so many requests is sent'),
  }).optional().describe('Sends fewer requests whenever all have succeeded for 5s'),
  checkpoints: z.array(z.strictObject({
    requests: z.array(duration).min(1).describe('The times of the lab at which a request is sent'),
    at: duration.describe('The time at which the latest writes are read back'),
  })).min(1).max(CHECKPOINTS_MAX).refine(areInOrder, 'expected times in rising order').optional()
    .describe('Sends requests only at these times, and at the rate while they fail'),
  slow: duration.optional().describe('The last byte of each request is sent so much later, which no timeout counts'),
  via: viaShape.optional().describe('Hosts that get the connections in turn, or such hosts for each host of a URL'),
  'keep-alive': flag.optional().describe('Use HTTP connections again (default: false)'),
  requests: requestsShape.optional().describe('Requests that are sent in their order each time (default: GET of to)'),
  test: word.optional().describe('A service among the tests of compose, which runs again and again on the host from'),
  stream: streamShape.optional().describe('A WebSocket or event stream, on which a message must arrive each time'),
  ...commandsKeys,
  ...scriptKeys,
  ...contentKeys,
  ...sessionKeys,
  ...visitKeys,
  ...clientsKeys,
});

export const visitShape = workloadShape.pick({ from: true, to: true, via: true, timeout: true })
  .extend({ requests: requestsShape.or(z.array(z.never()).max(0)).optional()
    .describe('Requests that are sent in their order; [] sends only setup (default: GET of to)'), ...sessionKeys });

export const availabilityShape = z.strictObject({
  of: text.describe('Name of a workload'),
  atLeast: share.default(1_000_000).describe('Share of requests that must succeed (default: 100%)'),
  p50: latency, p90: latency, p95: latency, p99: latency, max: latency,
  during: text.optional().describe('Only while this phase lasts'),
  from: duration.optional().describe('Count only requests from this time on'),
  until: duration.optional().describe('Count only requests before this time'),
});

type Workload = z.output<typeof workloadShape> & RequestDefaults & { readonly recordName?: string | undefined };

/** As many as the program `load` sends at a time. */
const REQUESTS_MAX = 50_000;

/** The step of the workload at `path`, and the plan of its clients. It goes on beside the steps, and has to end. */
export function workloadStep(source: ScenarioSource, path: Path, written: Workload, place: Place):
  Omit<CommandStep, 'line' | 'title'> & { readonly plan?: ClientsPlan | undefined } {
  const mistake: Mistake = (under, problem) => source.error([...path, ...under], problem);
  const [host, container] = place(['from'], written.from);
  const workload = { ...written, readFile: source.textOf.bind(source) };
  const { name, model = '' } = workload;
  const pausesNs = pausedNs(workload.pause && pausesOf(workload.pause));
  const sendsNs = Math.max(workload.for + pausesNs, workload.checkpoints?.at(-1)!.at ?? 0);
  const lastsNs = sendsNs + (workload.slow ?? 0) + retriesNs(workload.retry, workload.timeout);
  const pace = hasOperations(workload) ? undefined : readPace(source, path, workload);
  const intervalNs = intervalOf(workload, mistake, pace?.gaps);
  if (hasCommands(written)) {
    return { kind: 'command', host, background: true, expect: {},
      ...commandsWorkloadOf(written, intervalNs, place, mistake) };
  }
  if (written.test !== undefined) {
    if (container !== '' || host === 'router') throw mistake(['from'], 'tests run on a host, such as host1');
    return { kind: 'command', host, background: true, expect: {},
      ...testWorkloadOf(source, written, intervalNs, mistake) };
  }
  const file = model.replace(/#\w+$/, '');
  const { command, check: read, plan } = pace === undefined
    ? checkedWorkloadOf(workload, intervalNs, isCheckFile(file) ? source.textOf(file) : undefined, mistake)
    : { command: steadyLoad(workload, pace, mistake), check: undefined, plan: undefined };
  const check = read?.model ? { ...read, model: { ...read.model, ...importsOf(file, workload.readFile) } } : read;
  const { to: targets = [], send, exchange, run, 'read-back': readBack } = workload;
  const isBare = targets[0]?.startsWith('tcp:') && (send ?? exchange ?? run) === undefined;
  return { kind: 'command', host, command: container === '' ? command : `docker exec ${container} ${command}`,
    background: true, expect: {}, plan,
    workload: { name, ...(plan?.link && { recordName: plan.link }), lastsNs,
      intervalNs: !check && workload.clients ? 0 : intervalNs, container,
      ...(check ? { check } : isBare && { isBare }),
      ...(readBack && { readBackNs: readBack.for }), ...(readBack?.check && { checksReadBack: true }),
      ...(plan && { finalReadsNs: finalReadsNsOf(plan), source: dataSourceOf(plan, `${host}/${container}`) }),
      ...(plan && { bounds: loadBoundsOf(plan, read, workload.transactions?.client !== undefined) }),
      ...(plan?.calibrates && { calibrates: true }),
      ...(check && targets.length > 0 && { targets }) } };
}

/** The step `visit`: a workload's requests, sent once. The next step waits for it. */
export function visitStep(source: ScenarioSource, path: Path, visit: z.output<typeof visitShape>, host: string,
  container: string): Omit<CommandStep, 'line' | 'title'> {
  const workload = { ...visit, name: `visit-${String(path.at(-2))}`, rate: '1/s', for: SECOND,
    readFile: source.textOf.bind(source) };
  const mistake: Mistake = (under, problem) => source.error([...path, ...under], problem);
  const command = `${steadyLoad(workload, readPace(source, path, workload), mistake)} --once`;
  return { kind: 'command', host, command: container === '' ? command : `docker exec ${container} ${command}`,
    label: `visit ${visit.to![0]!}, from ${visit.from}`, background: false, expect: { exit: 0 } };
}

/** Such a workload also reads and checks at its end. Any other only sends requests. */
export const hasOperations = (workload: object): boolean =>
  firstKeyOf({ ...workload, clients: undefined }, clientsKeys) !== undefined;

const firstKeyOf = (workload: object, keys: object): string | undefined =>
  Object.entries(workload).find(([key, value]) => Object.hasOwn(keys, key) && value !== undefined)?.[0];

/** The values of a workload's secrets. */
export function secretsOf(source: ScenarioSource, path: Path, { secrets = [] }: Pick<Workload, 'secrets'>):
  Record<string, string> {
  return Object.fromEntries(secrets.map((name) => {
    const value = source.textOf(SECRET_PREFIX + name);
    if (value !== undefined) return [name, value];
    throw source.error([...path, 'secrets'], `${name} is neither set in the environment nor in ${SECRETS_FILE}`);
  }));
}

/** A workload with operations, and the command line that runs its plan. */
function checkedWorkloadOf(workload: Workload, intervalNs: number, modelSource: string | undefined,
  mistake: Mistake): { readonly plan: ClientsPlan; readonly check: WorkloadCheck; readonly command: string } {
  for (const key of ['send', 'exchange', 'run', 'local-port', 'slow', 'requests', 'stream', 'test', 'commands',
    'timeline', 'read-back', 'describe-answers', 'quote-answers', 'new-login', 'sparse', 'checkpoints', 'once',
    'id-format', 'retry', 'arrivals', 'think'] as const) {
    if (workload[key] !== undefined) throw mistake([key], `${key} belongs to a workload without operations`);
  }
  const { recordName: link } = workload;
  const plan = { ...clientsPlanOf(workload, intervalNs, mistake), ...(link && { link }) };
  checkGroup(plan, workload.clients, mistake);
  return { plan, check: workloadCheckOf(workload, plan.data, modelSource, mistake),
    command: `load --clients ${singleQuoted(JSON.stringify(plan))}` };
}

/** The mean time from one request to the next. */
function intervalOf(workload: Workload, mistake: Mistake, gaps?: TimeDistribution): number {
  const { rate = workload.transactions ? TRANSACTIONS_RATE : DEFAULT_RATE, for: lastsNs } = workload;
  const { intervalNs: ofRateNs, rampStart } = parseRate(rate)!;
  const steadyKey = hasOperations(workload) ? 'operations' : ownTimingOf(workload);
  if (rampStart !== undefined && steadyKey !== undefined) {
    throw mistake(['rate'], `a workload with ${steadyKey} cannot ramp its rate`);
  }
  const intervalNs = gaps ? Math.max(1, meanNsOf(gaps)) : ofRateNs;
  const requests = Math.floor(lastsNs / intervalNs);
  if (requests <= REQUESTS_MAX || (workload.clients !== undefined && !hasOperations(workload))) return intervalNs;
  const pace = gaps ? `gaps of ${writeDuration(intervalNs)}` : rate.replace('..', ' to ');
  throw mistake([], `${pace} for ${writeDuration(lastsNs)} are ${requests} requests; a workload has ${
    REQUESTS_MAX} at most`);
}

/** The command line of a workload without operations. */
function steadyLoad(workload: Workload, pace: Pace, mistake: Mistake): string {
  const { to: targets, for: lastsNs, timeout, send, pause, via, slow, 'keep-alive': keepsAlive } = workload;
  const { checkpoints, retry } = workload;
  checkPacing(workload, mistake);
  if (checkpoints && (pause ?? workload.sparse)) throw mistake(['checkpoints'], 'checkpoints replace pause and sparse');
  if (targets === undefined) throw mistake(['to'], 'to is missing');
  const [to] = targets as [string];
  if (targets.length > 1) throw mistake(['to'], 'several targets need operations, such as read and write');
  if (!ADDRESS.test(to)) throw mistake(['to'], EXPECTED_TARGET);
  const question = questionOf(workload, to, mistake);
  const httpKey = firstKeyOf({ ...workload, ...(workload.run && { secrets: undefined }) },
    { ...sessionKeys, ...visitKeys, requests: requestsShape, stream: streamShape,
      'read-back': contentKeys['read-back'] });
  const hasStream = workload.stream !== undefined || isWebSocketUrl(to);
  if (hasStream && send !== undefined) throw mistake(['send'], 'a message is written as stream: { send: TEXT }');
  const contentKey = (['read-back', 'describe-answers', 'quote-answers', 'new-login'] as const)
    .find((key) => workload[key]);
  if (contentKey && (hasStream || to.startsWith('tcp:'))) {
    throw mistake([contentKey], `${contentKey} belongs to HTTP without a stream`);
  }
  if (workload['new-login'] !== undefined && workload.login === undefined) {
    throw mistake(['new-login'], 'new-login needs a login');
  }
  if (to.startsWith('tcp:')) {
    if (httpKey !== undefined) throw mistake([httpKey], `${httpKey} belongs to HTTP`);
    if (keepsAlive) throw mistake(['keep-alive'], 'keep-alive belongs to HTTP');
    if (slow && send === undefined) throw mistake(['slow'], 'over tcp, slow needs a line to send');
  }
  return [
    `load --json ${pace.options}`,
    `--for ${writeDuration(lastsNs)} --timeout ${writeDuration(timeout)}`,
    retry && `--retry ${writeRetry(retry)}`,
    send !== undefined && `--send ${singleQuoted(send)}`,
    pause && `--pause ${[pause].flat().map((each) => [each.after, each.for].map(writeDuration).join('+')).join()}`,
    workload.sparse && `--sparse ${writeDuration(workload.sparse.after)}/${workload.sparse['one-in']}`,
    checkpoints && `--checkpoints ${writeCheckpoints(checkpoints)}`,
    via && `--via ${via.join(',')}`,
    keepsAlive && '--keep-alive',
    workload['describe-answers'] && '--describe',
    workload['quote-answers'] && '--quote',
    slow && `--slow ${writeDuration(slow)}`,
    /[&;()<>|$`*?\\#~]/.test(to) ? singleQuoted(httpUrlOf(to)) : httpUrlOf(to),
    (hasStream || httpKey)
      && `--visit ${singleQuoted(JSON.stringify((hasStream ? streamVisitOf : visitPlanOf)(workload, to, mistake)))}`,
    question && wordsOfQuestion(question).map(singleQuoted).join(' '),
  ].filter(Boolean).join(' ');
}

function checkPacing(workload: Workload, mistake: Mistake): void {
  const conflicts = { clients: ['rate', 'pause', 'sparse', 'checkpoints', 'stream', 'run'],
    retry: ['slow', 'read-back', 'stream'] } as const;
  for (const key of ['clients', 'retry'] as const) {
    const other = workload[key] && conflicts[key].find((each) => workload[each] !== undefined);
    if (other) throw mistake([other], `without operations, a workload has either ${key} or ${other}`);
  }
}

function visitPlanOf(workload: Workload, to: string, mistake: Mistake): VisitPlan {
  const { redirects = false, requests = [{ http: to, redirects }] } = workload;
  const sessions = new SessionReader(workload, 'steady', mistake);
  const plan = { ...beforeVisits(workload, sessions), requests: sessions.sequence(['requests'], requests),
    ...(workload['new-login'] !== undefined && { newLoginNs: workload['new-login'] }) };
  const readBack = workload['read-back'];
  if (readBack === undefined) return plan;
  if (writingRequestOf([...plan.once ?? [], ...plan.requests]) === undefined) {
    throw mistake(['read-back'], 'read-back needs a POST, PUT or PATCH with $uuid or $id in its URL or body');
  }
  const reads = sessions.after(plan.requests, ['read-back', 'requests'], readBack.requests ?? []);
  if (reads.some(({ method, ok, save, multipart, upload }) => ['PUT', 'PATCH', 'DELETE'].includes(method)
    || ok.length + Object.keys(save).length > 0 || (multipart ?? upload))) {
    throw mistake(['read-back', 'requests'], 'expected requests that read, without ok, save or files');
  }
  return { ...plan, readBack: { forNs: readBack.for, requests: reads, ...(readBack.fields && { fields: true }) } };
}

function streamVisitOf(workload: Workload, to: string, mistake: Mistake): StreamVisit {
  const sessions = new SessionReader(workload, 'steady', mistake);
  const before = beforeVisits(workload, sessions);
  const requests = sessions.sequence(['requests'], workload.requests ?? []);
  const saved = requests.flatMap(({ save }) => Object.keys(save));
  return { ...before, requests,
    stream: streamPlanOf(workload.stream ?? {}, to, sessions, saved, mistake) };
}

const beforeVisits = ({ name, once, 'id-format': idFormat }: Workload, sessions: SessionReader):
  Omit<VisitPlan, 'requests'> =>
  ({ name, ...sessions.plan, ...(idFormat && { idFormat }), ...(once && { once: sessions.once(once) }) });

/** The requests of a workload that no scenario holds, whose placeholders are not checked. */
export function readRequests(requests: readonly object[]): RequestPlan[] {
  return requests.map((request) => {
    const plan = requestPlanOf(requestsShape.parse(request)[0]!, { redirects: false });
    if (typeof plan === 'string') throw new Error(plan);
    return plan;
  });
}

export function availabilityOf({ of, atLeast, during, from, until, ...given }: z.output<typeof availabilityShape>):
  Availability {
  const mostNs = (Object.keys(PERCENTILES) as Percentile[])
    .flatMap((name) => (given[name] === undefined ? [] : [[name, given[name]] as const]));
  return { of, atLeastPpm: atLeast, mostNs: Object.fromEntries(mostNs), ...(during === undefined ? {} : { during }),
    ...(from === undefined ? {} : { from }), ...(until === undefined ? {} : { until }) };
}
