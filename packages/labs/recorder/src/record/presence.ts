// The moments at which a recording's hosts and containers went down and came back.

import { type Cluster, isUp } from '@netreel/clone';
import { outagesOf } from './outages.js';
import { type State, readStretch } from './stretch.js';

export interface PresenceChange {
  /** By the wall clock. */
  readonly atMs: number;
  readonly host: string;
  /** A container's name. For a task it is `SERVICE.SLOT`, or the name of a global service. */
  readonly container?: string;
  readonly isUp: boolean;
}

interface Runner {
  readonly host: string;
  readonly container: string;
  /** By its host's clock. A task's is unknown. */
  readonly startedMs?: number;
}

/** Oldest first. A host is down while a replay has it without power; one that was only cut off stays up. */
export function readPresenceChanges(folder: string, fromMs = 0, toMs = Infinity): PresenceChange[] {
  const stretch = readStretch(folder, fromMs, toMs, undefined, presenceOf);
  const { states } = stretch;
  const names = new Set(states.flatMap(({ cluster }) => cluster.hosts.map(({ name }) => name)));
  const ofHosts = outagesOf(stretch, [...names]).flatMap(({ host, off }) => [
    ...(off === undefined ? [] : [{ atMs: Math.max(off.fromMs, states[0]!.atMs), host, isUp: false }]),
    ...(off?.untilMs === undefined ? [] : [{ atMs: Math.max(off.untilMs, states[0]!.atMs), host, isUp: true }]),
  ]);
  const ofContainers = states.slice(1).flatMap((state, place) => changesBetween(states[place]!, state));
  return [...ofHosts, ...ofContainers].sort((a, b) => a.atMs - b.atMs);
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
  ]);

/** By a key that is new for each start. */
function runnersOf({ containers, services }: Cluster): Map<string, Runner> {
  const running = containers.filter((each) => isUp(each) && each.status !== 'restarting');
  return new Map<string, Runner>([
    ...running.map(
      ({ id, host, name, startedMs }) => [`${id} ${startedMs}`, { host, container: name, startedMs }] as const,
    ),
    ...services.flatMap(({ name, tasks }) =>
      tasks.map(({ id, host, slot }) => [id, { host, container: slot ? `${name}.${slot}` : name }] as const),
    ),
  ]);
}

function changesBetween(earlier: State, { atMs, cluster }: State): PresenceChange[] {
  const [before, after] = [runnersOf(earlier.cluster), runnersOf(cluster)];
  const only = (some: typeof before, others: typeof before): Runner[] =>
    [...some].flatMap(([key, runner]) => (others.has(key) ? [] : runner));
  // The engine's own times also date what happened while it was not read.
  const dated = (host: string, hostMs: number | undefined): number => {
    const ownMs = (hostMs ?? NaN) - (cluster.hosts.find(({ name }) => name === host)?.clockOffsetMs ?? 0);
    return ownMs > earlier.atMs && ownMs < atMs ? ownMs : atMs;
  };
  const starts = only(after, before).map(({ startedMs, ...runner }) => ({
    atMs: dated(runner.host, startedMs),
    ...runner,
    isUp: true,
  }));
  const ends = only(before, after).map(({ host, container }) => {
    const ended = cluster.containers.find((each) => each.host === host && each.name === container);
    const next = starts.find((each) => each.host === host && each.container === container);
    return { atMs: Math.min(dated(host, ended?.finishedMs), next?.atMs ?? atMs), host, container, isUp: false };
  });
  return [...ends, ...starts];
}
