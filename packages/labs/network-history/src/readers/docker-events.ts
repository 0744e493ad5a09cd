// The output of `docker events`, plain or as JSON, as the downtimes of containers and of a swarm's nodes.

import { type Downtime, type NetworkHistory, serviceNamesOf } from '@netreel/host';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { TableError, type Text } from '../table.js';
import { Account } from './account.js';
import { type Attributes, ContainerRuns, type DownSpan } from './container-runs.js';
import { DowntimeLog } from './downtime-log.js';
import { forEachEvent } from './event-lines.js';
import { checkedLength } from './timing.js';

const ADVICE = 'record with docker events --format json > events.json';
const PROJECT = 'com.docker.compose.project';
const TASK = 'com.docker.swarm.task.name';

interface Events {
  readonly containers: readonly { readonly names: Attributes; readonly runs: ContainerRuns }[];
  readonly nodes: { readonly ms: number; readonly host: string; readonly isUp: boolean }[];
  readonly firstMs: number;
  readonly lastMs: number;
}

export const isDockerEvents = (head: string): boolean =>
  /^\s*(?:\S+T\S+ (?:container|network|node|service|image|volume|daemon) [a-z_]+\b|.*"Actor" *: *\{)/m.test(head);

/** Throws a TableError. */
export function readDockerEvents(text: Text): NetworkHistory {
  const containers = new Map<string, Events['containers'][number]>();
  const nodes: Events['nodes'] = [];
  let [firstMs, lastMs] = [Infinity, -Infinity];
  const seen = new Set<string>();
  const account = new Account(ADVICE);
  forEachEvent(text, account, ({ ms, type, action, detail, id, attributes }, line) => {
    const isChange = type === 'node' || (type === 'container' && ContainerRuns.ACTIONS.includes(action));
    // The output of a later command may repeat events, as with --since.
    if (isChange && seen.size === seen.add(`${ms} ${action} ${id}`).size) return;
    if (isChange && ms < lastMs - 60_000)
      throw new TableError('the time falls; keep the events of one engine, oldest first', line);
    [firstMs, lastMs] = [Math.min(firstMs, ms), Math.max(lastMs, ms)];
    const isAlive = type === 'container' && (/^exec_(?:create|start)$/.test(action) || detail === 'healthy');
    if (!isChange && !(isAlive && ms === lastMs)) return;
    const names = attributes();
    const { name = id.slice(0, 12), 'state.new': state } = names;
    if (type === 'node' && (state === 'down' || state === 'ready'))
      nodes.push({ ms: lastMs, host: name, isUp: state === 'ready' });
    if (type === 'node' || names['com.docker.compose.oneoff'] === 'True') return;
    const key = `${names[PROJECT]} ${serviceNamesOf(names).at(-1) ?? name}`;
    if (!containers.has(key))
      containers.set(key, { names: { ...names, name }, runs: new ContainerRuns(TASK in names) });
    containers.get(key)!.runs.take(lastMs, action, id, names, line);
  });
  return account.close(() => historyOf({ containers: [...containers.values()], nodes, firstMs, lastMs }));
}

function historyOf({ containers: all, nodes, firstMs, lastMs }: Events): NetworkHistory {
  if (firstMs > lastMs) throw new TableError(`the file has no event of Docker; ${ADVICE}`);
  const nsOf = (ms: number): number => Math.round(ms - firstMs) * MILLISECOND;
  const lengthNs = checkedLength(nsOf(lastMs) + SECOND);
  const hosts = new DowntimeLog();
  for (const { ms, host, isUp } of nodes) hosts.note(nsOf(ms), host, '', isUp ? 'up' : 'killed');
  const nameOf = namer(all.map(({ names }) => names));
  const downtimeOf = (container: string, { state, fromMs, untilMs }: DownSpan): Downtime => ({
    host: '',
    container,
    state,
    fromNs: nsOf(fromMs),
    untilNs: Math.min(lengthNs, Math.max(nsOf(untilMs), nsOf(fromMs) + 1)),
  });
  const downtimes = [
    ...hosts.until(lengthNs),
    ...all.flatMap(({ names, runs }) => runs.end().map((gap) => downtimeOf(nameOf(names), gap))),
  ].sort((one, other) => one.fromNs - other.fromNs);
  const ended = all.filter(({ runs }) => runs.hasEndedOnPurpose).length;
  const leftOut = `${counted(ended, 'container')} that finished a job, or did not return as a task or after removal`;
  if (downtimes.length === 0)
    throw new TableError(
      `no container or node goes down in these events${ended > 0 ? `, except ${leftOut}` : ''}; ${ADVICE}`,
    );
  const notes = [
    'The events show when containers ran, and not when they answered.',
    ended > 0 && `Left out: ${leftOut}.`,
    nodes.length > 0 && 'A swarm does not know why a node is down, so the node counts as one that has lost its power.',
  ].filter((note) => note !== false);
  const missed = all.flatMap(({ runs }) => runs.missed).sort((one, other) => one - other);
  const lacking =
    `lacks ${counted(missed.length, 'event')} of a container's start or end (first before line ${missed[0]}); `
    + 'a downtime without a start lasts until the next sign of life, and one without an end is left out';
  return {
    format: 'docker events',
    beganAtMs: Math.round(firstMs),
    lengthNs,
    paths: [],
    downtimes,
    notes,
    caveats: missed.length > 0 ? [lacking] : [],
  };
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
