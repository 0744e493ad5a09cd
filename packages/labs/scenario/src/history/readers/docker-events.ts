// The output of `docker events`, plain or as JSON, as the downtimes of containers and of a swarm's nodes.

import { type Downtime, type NetworkHistory, serviceNamesOf } from '@netreel/host';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { z } from 'zod';
import { readDate } from '../../date.js';
import { TableError, type Text } from '../../links/table.js';
import { forEachLine } from '../input.js';
import { type Attributes, ContainerRuns, type Gap } from './container-runs.js';
import { DowntimeLog } from './downtime-log.js';
import { checkedLength } from './timing.js';

const PLAIN = /(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) ([a-z]+) ([a-z_-]+)(?::.*?)? (\S+)(?: \((.*)\))?\s*$/;
/** Only these attributes are kept. */
const ATTRIBUTE = /^(?:name|exitCode|signal|execDuration|state\.new|com\.docker\.(?:compose|swarm)\.[\w.-]+)$/;
const ADVICE = 'record with docker events --format json > events.json';
const PROJECT = 'com.docker.compose.project';
const TASK = 'com.docker.swarm.task.name';

const eventShape = z.object({
  Type: z.string(),
  Action: z.string(),
  Actor: z.object({ ID: z.string(), Attributes: z.record(z.string(), z.string()).nullish() }),
  time: z.number(),
  timeNano: z.number().optional(),
});

interface DockerEvent {
  readonly ms: number;
  readonly type: string;
  readonly action: string;
  readonly id: string;
  readonly attributes: () => Attributes;
}

export const isDockerEvents = (head: string): boolean =>
  /^\s*(?:\S+T\S+ (?:container|network|node|service|image|volume|daemon) [a-z_]+\b|.*"Actor" *: *\{)/m.test(head);

/** Throws a TableError. */
export function readDockerEvents(text: Text): NetworkHistory {
  const containers = new Map<string, { names: Attributes; runs: ContainerRuns }>();
  const nodes: { ms: number; host: string; isUp: boolean }[] = [];
  let [firstMs, lastMs] = [Infinity, -Infinity];
  forEachEvent(text, ({ ms, type, action, id, attributes }, line) => {
    if (ms < lastMs - 60_000) throw new TableError('the time falls; keep the events of one engine, oldest first', line);
    [firstMs, lastMs] = [Math.min(firstMs, ms), Math.max(lastMs, ms)];
    if (type !== 'node' && (type !== 'container' || !ContainerRuns.ACTIONS.includes(action))) return;
    const names = attributes();
    const { name = id.slice(0, 12), 'state.new': state } = names;
    if (type === 'node' && (state === 'down' || state === 'ready')) nodes.push({ ms: lastMs, host: name, isUp: state === 'ready' });
    if (type === 'node' || names['com.docker.compose.oneoff'] === 'True') return;
    const key = `${names[PROJECT]} ${serviceNamesOf(names).at(-1) ?? name}`;
    if (!containers.has(key)) containers.set(key, { names: { ...names, name }, runs: new ContainerRuns(TASK in names) });
    containers.get(key)!.runs.take(lastMs, action, id, names);
  });
  if (firstMs > lastMs) throw new TableError(`expected one event of Docker in each line; ${ADVICE}`);
  const nsOf = (ms: number): number => Math.round(ms - firstMs) * MILLISECOND;
  const lengthNs = checkedLength(nsOf(lastMs) + SECOND);
  const hosts = new DowntimeLog();
  for (const { ms, host, isUp } of nodes) hosts.note(nsOf(ms), host, '', isUp ? 'up' : 'killed');
  const all = [...containers.values()];
  const nameOf = namer(all.map(({ names }) => names));
  const downtimeOf = (container: string, { state, fromMs, untilMs }: Gap): Downtime =>
    ({ host: '', container, state, fromNs: nsOf(fromMs), untilNs: Math.min(lengthNs, Math.max(nsOf(untilMs), nsOf(fromMs) + 1)) });
  const downtimes = [
    ...hosts.until(lengthNs),
    ...all.flatMap(({ names, runs }) => runs.end().map((gap) => downtimeOf(nameOf(names), gap))),
  ].sort((one, other) => one.fromNs - other.fromNs);
  const ended = all.filter(({ runs }) => runs.hasEndedOnPurpose).length;
  const leftOut = `${counted(ended, 'container')} that finished a job, or did not return after a removal or as a swarm's task`;
  if (downtimes.length === 0)
    throw new TableError(`no container or node goes down in these events${ended > 0 ? `, except ${leftOut}` : ''}; ${ADVICE}`);
  const notes = [
    'The events show when containers ran, and not when they answered.',
    ended > 0 && `Left out: ${leftOut}.`,
    nodes.length > 0 && 'A swarm does not know why a node is down, so the node counts as one that has lost its power.',
  ].filter((note) => note !== false);
  return { format: 'docker events', beganAtMs: Math.round(firstMs), lengthNs, paths: [], downtimes, notes, caveats: [] };
}

/** The name by which a fault finds such a container in a lab. */
function namer(all: readonly Attributes[]): (names: Attributes) => string {
  const byService = new Map<string | undefined, Attributes[]>();
  for (const names of all) {
    const [service] = serviceNamesOf(names);
    (byService.get(service) ?? byService.set(service, []).get(service)!).push(names);
  }
  return (names) => {
    const [service, replica = service] = serviceNamesOf(names);
    const peers = byService.get(service)!;
    if (service === undefined || peers.some((peer) => peer[PROJECT] !== names[PROJECT])) return names['name']!;
    // The task of a global service has its node's id in place of a slot.
    if (TASK in names) return /\.\d+$/.test(replica!) ? replica! : service;
    return peers.length === 1 && replica!.endsWith('.1') ? service : replica!;
  };
}

function forEachEvent(text: Text, take: (event: DockerEvent, line: number) => void): void {
  let damaged: number | undefined;
  forEachLine(text, (line, number) => {
    const isJson = line.trimStart().startsWith('{');
    const event = isJson ? jsonEvent(line) : plainEvent(line);
    // Only the last line may be cut off.
    if (damaged !== undefined && (isJson || event !== undefined))
      throw new TableError(`expected one event of Docker in each line; ${ADVICE}`, damaged);
    if (event !== undefined) take(event, number);
    else if (isJson) damaged = number;
  });
}

const kept = (entries: readonly (readonly [string, string])[]): Attributes =>
  Object.fromEntries(entries.filter(([name]) => ATTRIBUTE.test(name)));

function jsonEvent(line: string): DockerEvent | undefined {
  try {
    const { Type: type, Action: action, Actor: actor, time, timeNano } = eventShape.parse(JSON.parse(line));
    const ms = timeNano === undefined ? time * 1000 : timeNano / MILLISECOND;
    return { ms, type, action, id: actor.ID, attributes: () => kept(Object.entries(actor.Attributes ?? {})) };
  } catch {
    return undefined;
  }
}

function plainEvent(line: string): DockerEvent | undefined {
  const [, date = '', type, action, id, list] = PLAIN.exec(line) ?? [];
  const ms = readDate(date, 'Z');
  if (ms === undefined || (list === undefined && line.includes('('))) return undefined;
  const pairs = () => [...(list ?? '').matchAll(/(?:^|, )([\w.-]+)=([^,]*)/g)];
  return { ms, type: type!, action: action!, id: id!, attributes: () => kept(pairs().map(([, a, b]) => [a!, b!])) };
}
