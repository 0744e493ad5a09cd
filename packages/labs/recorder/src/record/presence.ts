// The moments at which a recording's hosts and containers went down and came back.

import { type Cluster, type Container, isUp } from '@netreel/clone';
import type { EndCause, Instance } from '../history/container-gaps.js';
import { outagesOf } from './outages.js';
import { type State, readStretch } from './stretch.js';

export interface PresenceChange {
  /** By the wall clock. */
  readonly atMs: number;
  readonly host: string;
  readonly isUp: boolean;
  /** Absent for the host itself. */
  readonly instance?: Instance;
  readonly end?: { readonly cause: EndCause; readonly state: 'killed' | 'stopped' };
}

export interface Presence {
  readonly fromMs: number;
  readonly untilMs: number;
  /** Oldest first. They begin with the starts of what ran at `fromMs`. */
  readonly changes: readonly PresenceChange[];
  /** Of the containers that are gone in the end. */
  readonly removedIds: ReadonlySet<string>;
}

interface Runner {
  readonly instance: Instance;
  /** By its host's clock. A task's is unknown. */
  readonly startedMs?: number;
}

/** The statuses after SIGKILL and SIGTERM. */
const [KILLED, TERMINATED] = [137, 143];

/** A host is down while a replay has it without power; one that was only cut off stays up. */
export function readPresence(folder: string): Presence {
  const stretch = readStretch(folder, 0, Infinity, undefined, presenceOf);
  const { states } = stretch;
  const { atMs: fromMs, cluster: first } = states[0]!;
  const names = new Set(states.flatMap(({ cluster }) => cluster.hosts.map(({ name }) => name)));
  const ofHosts = outagesOf(stretch, [...names]).flatMap(({ host, off }) => [
    ...(off === undefined ? [] : [{ atMs: Math.max(off.fromMs, fromMs), host, isUp: false }]),
    ...(off?.untilMs === undefined ? [] : [{ atMs: Math.max(off.untilMs, fromMs), host, isUp: true }]),
  ]);
  const atFirst = [...runnersOf(first).values()].map(({ instance, startedMs = 0 }) => ({
    atMs: Math.min(startedMs, fromMs - 1),
    host: instance.host,
    isUp: true,
    instance,
  }));
  const lasting = states.flatMap(({ cluster }) => cluster.services).filter((each) => each.completedTasks === undefined);
  const failedTasks = new Set(lasting.flatMap(({ endedTasks }) => endedTasks));
  const later = states.slice(1).flatMap((state, place) => changesBetween(states[place]!, state, failedTasks));
  const keptIds = new Set(states.at(-1)!.cluster.containers.map(({ id }) => id));
  return {
    fromMs,
    untilMs: stretch.endMs,
    changes: [...atFirst, ...ofHosts, ...later].sort((a, b) => a.atMs - b.atMs),
    removedIds: new Set(later.map(({ instance }) => instance!.id).filter((id) => !keptIds.has(id))),
  };
}

/** All that decides on the changes. */
const presenceOf = (cluster: Cluster): string =>
  JSON.stringify([
    cluster.hosts.map(({ name, contact, blindness, isEngineDown, swarmState, seesSwarm, machine }) => [
      [name, contact, blindness, isEngineDown, swarmState, seesSwarm, machine?.bootId],
    ]),
    cluster.nodes.map(({ name, isDown }) => [name, isDown]),
    cluster.namespaces.map(({ id }) => id),
    [...runnersOf(cluster)],
    cluster.containers.map(({ id, lastExit }) => [id, lastExit]),
    cluster.services.map(({ endedTasks }) => endedTasks),
  ]);

/** By a key that is new for each start. */
function runnersOf({ containers, services }: Cluster): Map<string, Runner> {
  const running = containers.filter((each) => isUp(each) && each.status !== 'restarting');
  return new Map<string, Runner>([
    ...running.map(
      ({ id, host, name, startedMs }) =>
        [`${id} ${startedMs}`, { instance: { id, host, container: name, kind: 'container' }, startedMs }] as const,
    ),
    ...services.flatMap(({ name, tasks }) =>
      tasks.map(({ id, host, slot }): [string, Runner] => [
        id,
        { instance: { id, host, container: slot ? `${name}.${slot}` : name, kind: slot ? 'replica' : 'global' } },
      ]),
    ),
  ]);
}

function changesBetween(earlier: State, { atMs, cluster }: State, failedTasks: ReadonlySet<string>): PresenceChange[] {
  const [before, after] = [runnersOf(earlier.cluster), runnersOf(cluster)];
  const only = (some: typeof before, others: typeof before): Runner[] =>
    [...some].flatMap(([key, runner]) => (others.has(key) ? [] : runner));
  // The engine's own times also date what happened while it was not read.
  const dated = (host: string, hostMs: number | undefined): number => {
    const ownMs = (hostMs ?? NaN) - (cluster.hosts.find(({ name }) => name === host)?.clockOffsetMs ?? 0);
    return ownMs > earlier.atMs && ownMs < atMs ? ownMs : atMs;
  };
  const starts = only(after, before).map(({ startedMs, instance }) => ({
    atMs: dated(instance.host, startedMs),
    host: instance.host,
    isUp: true,
    instance,
  }));
  const ends = only(before, after).map(({ instance }) => {
    const { id, host, container } = instance;
    const ended = cluster.containers.find((each) => each.id === id);
    const next = starts.find((each) => each.host === host && each.instance.container === container);
    const end = failedTasks.has(id) ? FAILURE : endOf(ended);
    return { atMs: Math.min(dated(host, ended?.finishedMs), next?.atMs ?? atMs), host, isUp: false, instance, end };
  });
  return [...ends, ...starts];
}

const FAILURE = { cause: 'failed', state: 'killed' } as const;

/** Without `ended`, it was removed at once. */
function endOf(ended: Container | undefined): NonNullable<PresenceChange['end']> {
  const code = ended?.lastExit?.code ?? (ended && !isUp(ended) ? ended.exitCode : undefined) ?? TERMINATED;
  if (ended?.lastExit?.isOutOfMemory || ![0, KILLED, TERMINATED].includes(code)) return FAILURE;
  return { cause: code === 0 ? 'finished' : 'asked', state: code === KILLED ? 'killed' : 'stopped' };
}
