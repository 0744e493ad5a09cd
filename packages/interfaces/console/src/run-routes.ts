// Routes that read a run, recorded or live.

import { readTarget } from '@netreel/reach';
import { outputMask } from '@netreel/share';
import { QUIET_KINDS, RECORD_KINDS, type StateFact, factDifferences, tableFacts } from '@netreel/views';
import type { WebSocket } from 'ws';
import type { EventLines, Flows, Packets, Trace } from './api.js';
import { captureOf } from './capture.js';
import { causesFor } from './causes.js';
import { differenceOf } from './differences.js';
import { maskedScenario } from './export/scenario.js';
import { PACKET_LAG_NS } from './live-packets.js';
import type { PacketList } from './packets.js';
import { type ApiRequest, HttpError, type Parameters, type Route } from './route.js';
import type { ServedRun } from './runs.js';
import { TABLES, balancerAt, namespacesAt, shellAt, tableAt } from './tables.js';

const LINES_MAX = 500;
const PACKETS_MAX = 2_000;
const PARTS_MAX = 4_000;
/** A client with more unsent updates is disconnected, and starts over. */
const UNSENT_BYTES_MAX = 64 * 1024 * 1024;

const SPAN = { from: 'start of the span (default 0)', to: 'end of the span (default: the end of the run)' };
const LINE = '{ at, node, sequence, kind, text }';
const listed = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');

/** The fields of answers that are no texts for people. */
const KEYWORD_FIELDS = ['networkId', 'base64'];

const ofRun =
  (answer: (run: ServedRun, request: ApiRequest) => object | Promise<object>) =>
  async (request: ApiRequest): Promise<object> =>
    outputMask.mask(await answer(await runIn('RUN', request), request), KEYWORD_FIELDS);

async function runIn(parameter: string, { runs, parameters }: ApiRequest): Promise<ServedRun> {
  const run = await runs.get(parameters.text(parameter));
  // A follower is told when there is more; any other client expects all that is recorded.
  if (!run.feed.isFollowed) await run.feed.update();
  return run;
}

export const RUN_ROUTES: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/runs',
    about: 'Recorded runs, oldest first, and live labs.',
    returns:
      '`{ runs: [{ run, createdAt, verdict, undecided, seed, variables, forkOf }], live: [{ run, name, hosts }] }`',
    answer: ({ runs }) => runs.list(),
  },
  {
    method: 'WebSocket',
    path: '/follow/RUN',
    about: 'The map and the faults of a run, and then each change to them.',
    returns:
      '`{ run, nodes, checks, measures, workloadFigures }` once, then '
      + '`{ end, lastWindow, records, changes, faults, workloads, isRead, isLive, trouble }` for each update',
    connect: follow,
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/density',
    about: 'Record counts over time.',
    takes: { ...SPAN, parts: `number of equal buckets (default 600, at most ${PARTS_MAX})` },
    returns: 'a list of counts for each lane of the timeline',
    answer: ofRun((run, { parameters }) =>
      run.feed.index.overview.density.read(
        ...spanOf(run, parameters),
        Math.max(1, parameters.number('parts', 600, PARTS_MAX)),
      ),
    ),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/events',
    about: 'Records around a moment, one line of text each.',
    takes: {
      at: 'the moment',
      before: `lines up to it (default 100, at most ${LINES_MAX})`,
      after: 'lines after it',
      kinds: `comma-separated, of ${listed(RECORD_KINDS)} (default: all but ${listed(QUIET_KINDS)})`,
      text: 'only lines that contain it, ignoring case',
      node: 'only this node',
    },
    returns: `\`{ lines: [${LINE}], isFirst, isLast, from, to }\`; \`from\` and \`to\` bound what was searched`,
    answer: ofRun(eventsAround),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/causes',
    about: 'The causes of a record, back to a command or a fault.',
    takes: { node: "the record's node", sequence: 'its number on that node' },
    returns: `\`[${LINE}]\`, the record itself first`,
    answer: ofRun((run, { parameters }) => causesFor(run, nodeOf(run, parameters), parameters.number('sequence', 0))),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/flows',
    about: 'Packet counts by sender, receiver and reason of loss.',
    takes: SPAN,
    returns: '`{ flows: [{ from, to, count, lost, isLate }], knownUntil, trouble }`',
    answer: ofRun(flowsBetween),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/links',
    about:
      'What each link carried, in the order of `topology.links` in the first message of `/follow/RUN`. '
      + 'Ask again while `loads` is null and `trouble` is empty.',
    takes: SPAN,
    returns: '`{ loads: { from, to, links: [{ bitsPerSecond, drops, totalDrops, queue, peakQueue }] }, trouble }`',
    answer: ofRun((run, { parameters }) => run.links(...spanOf(run, parameters))),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/calls',
    about:
      'Who called whom, by the calls that ended in the span. Ask again while `edges` is null and `trouble` is empty.',
    takes: SPAN,
    returns: '`{ edges: [{ from, to, callsPerSecond, failedShare, p99Seconds }], trouble }`; each end has a `name`',
    answer: ofRun((run, { parameters }) => run.calls(...spanOf(run, parameters))),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/timelines',
    about: "What a workload's failed request has waited for. The run is re-executed up to it.",
    takes: { at: 'when it was due, as `workloads[].failed` of `/follow/RUN` says' },
    returns: '`[{ request, dueAt, latencyNs, failure, calls, parts }]`',
    answer: ofRun((run, { parameters, signal }) => run.timelines(parameters.number('at', 0, run.feed.end), signal)),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/packets',
    about:
      'Packets with their hops. The past is re-executed for them: ask again while `knownUntil` is before '
      + '`to` and `trouble` is empty.',
    takes: {
      ...SPAN,
      text: 'only packets whose tcpdump line contains it',
      lost: '`1`: only lost packets',
      most: `keep the last so many (default 400, at most ${PACKETS_MAX})`,
    },
    returns: '`{ packets: [{ at, from, to, text, lost, isLate, hops, cause }], isCut, knownUntil, trouble }`',
    answer: ofRun(packetsBetween),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/capture',
    about: 'The frames that crossed the underlay, as pcapng.',
    takes: SPAN,
    returns: '`{ name, base64 }`',
    answer: ofRun(async (run, { source, parameters }) => {
      const found = await captureOf(run, source, ...spanOf(run, parameters));
      if (found !== undefined) return found;
      throw new HttpError(413, 'the capture is too large: choose a shorter span, or use netreel export --pcapng');
    }),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/table',
    about: 'A table of a host, a container or a namespace at a moment.',
    takes: {
      at: 'the moment',
      host: "a host's name",
      container: 'a container on it (default: the host itself)',
      namespace: 'the `id` of any network namespace on it',
      name: listed(TABLES),
    },
    returns: '`{ isOk, text }`',
    answer: ofRun(async ({ opened }, { parameters }) => {
      const name = parameters.text('name');
      const found = await tableAt(opened, parameters.number('at', 0), name, {
        host: parameters.text('host'),
        container: parameters.text('container'),
        namespace: parameters.text('namespace'),
      });
      if (found === undefined) throw new HttpError(404, `no table ${name}; there are ${TABLES.join(', ')}`);
      return found;
    }),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/namespaces',
    about: 'The network namespaces of a host at a moment.',
    takes: { at: 'the moment', host: "a host's name" },
    returns: '`[{ id, owner }]`',
    answer: ofRun(({ opened }, { parameters }) =>
      namespacesAt(opened, parameters.number('at', 0), parameters.text('host')),
    ),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/balancer',
    about: "Why a host's balancer lacks running tasks of a service, as `netreel trace` says.",
    takes: { at: 'the moment', host: "a host's name", service: "the service's name" },
    returns: '`{ missing }`: a sentence, or null',
    answer: ofRun(({ opened }, { parameters }) =>
      balancerAt(opened, parameters.number('at', 0), parameters.text('host'), parameters.text('service')),
    ),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/reach',
    about: 'Who reaches which listening port at a moment.',
    takes: { at: 'the moment (default: the end of the run)' },
    returns: '`{ at, parties, cells }`, as `netreel reach --json` prints',
    answer: ofRun((run, { parameters, signal }) => run.reach(parameters.number('at', run.feed.end), signal)),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/trace',
    about: 'The path of one connection at a moment, and why it fails.',
    takes: {
      from: 'the sender: a container, a service or a host',
      target: 'such as `db:5432`, a URL, or a name alone for a ping',
      at: 'the moment (default, and at most: the end of the run)',
    },
    returns: '`{ from, target, at, state, cause, path, since, fixes, caveats }`, as `netreel trace --json` prints',
    answer: ofRun(trace),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/difference',
    about: 'Where the histories of two runs first differ.',
    takes: { other: 'a run with the same nodes' },
    returns:
      '`{ first: { at, node, sequence }, change: { run, at, node, sequence }, outcomes, limits }`; `first` is null for '
      + 'equal histories. `change` is the first fault or change that only `run` has at any time, or null. '
      + '`outcomes` has the checks, commands and answers that `netreel diff` lists, as `[{ part, count, entries }]`',
    answer: ofRun(async ({ opened }, request) => differenceOf(opened, (await runIn('other', request)).opened)),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/changes',
    about: "The faults and Docker's objects in which two moments differ, as `netreel diff` compares them.",
    takes: {
      at: 'the moment (default: the end of the run)',
      other: 'the run to compare with (default: this one)',
      since: 'the moment of that run (default: `at`)',
    },
    returns: '`[{ host, container, name, was, is }]`; `was` or `is` is absent where that moment lacks the item',
    answer: ofRun(async (run, request) => {
      const { parameters } = request;
      const at = parameters.number('at', run.feed.end);
      const other = parameters.text('other') === '' ? run : await runIn('other', request);
      return factDifferences(await factsAt(other, parameters.number('since', at)), await factsAt(run, at));
    }),
  },
  {
    method: 'GET',
    path: '/api/runs/RUN/scenario',
    about: 'A scenario file that repeats the run, with masked secrets.',
    takes: { to: SPAN.to },
    returns: '`{ text, warnings }`',
    answer: ofRun((run, { source, parameters }) =>
      maskedScenario(source.journal, run.head.run, spanOf(run, parameters)[1]),
    ),
  },
  {
    method: 'POST',
    path: '/api/runs/RUN/shell',
    about: 'What a read-only command would have printed on a simulated host at a moment.',
    takes: { at: 'the moment', host: "a host's name", line: 'such as `docker ps`' },
    returns: '`{ isOk, text }`',
    answer: ofRun(({ opened }, { body: { at, host, line } }) => {
      if (typeof at !== 'number' || typeof host !== 'string' || typeof line !== 'string') {
        throw new HttpError(400, 'expected { "at": nanoseconds, "host": name, "line": text }');
      }
      return shellAt(opened, at, host, line);
    }),
  },
];

async function factsAt({ opened: { lab, seeker } }: ServedRun, at: number): Promise<StateFact[]> {
  return tableFacts((await seeker.tablesAt(at, [...lab.nodes.keys()])).fold);
}

function trace({ tracer, feed }: ServedRun, { parameters, signal }: ApiRequest): Promise<Trace> {
  const [from, target] = [parameters.text('from'), readTarget(parameters.text('target'))];
  if (from === '') throw new HttpError(400, 'from: expected the name of a container, a service or a host');
  if (typeof target === 'string') throw new HttpError(400, `target: ${target}`);
  return tracer.trace({ at: parameters.number('at', feed.end, feed.end), from, target }, signal);
}

async function follow(socket: WebSocket, { runs, parameters, signal }: ApiRequest): Promise<void> {
  const run = await runs.get(parameters.text('RUN'));
  if (signal.aborted) return;
  const send = (value: object): void => socket.send(JSON.stringify(outputMask.mask(value, KEYWORD_FIELDS)));
  send(run.head);
  socket.on(
    'close',
    run.feed.follow((growth) => {
      // A lab traces packets only as long as it is asked, and a page in the background hardly asks.
      if (growth.isLive) run.packets(growth.end, growth.end).catch(() => undefined);
      if (socket.bufferedAmount > UNSENT_BYTES_MAX) socket.close(1013, 'too slow');
      else send(growth);
    }),
  );
}

function eventsAround(run: ServedRun, { parameters }: ApiRequest): Promise<EventLines> {
  const kinds = parameters.get('kinds')?.split(',') ?? RECORD_KINDS.filter((kind) => !QUIET_KINDS.includes(kind));
  return run.lines.around({
    at: parameters.number('at', 0),
    before: parameters.number('before', 100, LINES_MAX),
    after: parameters.number('after', 100, LINES_MAX),
    kinds: new Set(kinds),
    text: parameters.text('text'),
    ...(parameters.text('node') === '' ? {} : { node: nodeOf(run, parameters) }),
  });
}

async function flowsBetween(run: ServedRun, { parameters }: ApiRequest): Promise<Flows> {
  const packets = await run.packets(...spanOf(run, parameters));
  const { knownUntil, trouble } = packets;
  const [from, to] = packetSpanOf(run, packets, parameters);
  const known = packets.flowsBetween(from, to);
  // What is not known yet, or no longer, is told from the frames that crossed the underlay.
  const flows = known.length > 0 || knownUntil >= to ? known : run.crossings.between(from, to);
  return { flows, knownUntil: finite(knownUntil), trouble };
}

async function packetsBetween(run: ServedRun, { parameters }: ApiRequest): Promise<Packets> {
  const packets = await run.packets(...spanOf(run, parameters));
  const text = parameters.text('text').toLowerCase();
  const isLost = parameters.text('lost') === '1';
  const found = packets.between(
    ...packetSpanOf(run, packets, parameters),
    Math.max(1, parameters.number('most', 400, PACKETS_MAX)),
    (packet) => (!isLost || packet.lost !== '') && packet.text.toLowerCase().includes(text),
  );
  return { ...found, knownUntil: finite(found.knownUntil) };
}

function nodeOf({ opened: { lab } }: ServedRun, parameters: Parameters): number {
  const node = parameters.number('node', 0);
  if (node < lab.nodes.length) return node;
  throw new HttpError(404, `no node ${node}: the run has ${lab.nodes.length}`);
}

const spanOf = ({ feed }: ServedRun, parameters: Parameters): [from: number, to: number] => [
  parameters.number('from', 0),
  parameters.number('to', feed.end),
];

/** A span at the very end of a live run moves back to the newest packets that are known. */
function packetSpanOf(run: ServedRun, { knownUntil }: PacketList, parameters: Parameters): [from: number, to: number] {
  const [from, to] = spanOf(run, parameters);
  const lagNs = to - knownUntil;
  return run.feed.isLive && lagNs > 0 && lagNs < PACKET_LAG_NS ? [from - lagNs, to - lagNs] : [from, to];
}

/** JSON has no infinity. */
const finite = (at: number): number => Math.min(at, Number.MAX_SAFE_INTEGER);
