// Explains the periods in which a host did not answer or the swarm called it down. The API never states the cause, so
// it is inferred from what the manager saw and from whether the host's containers survived.

import { type Cluster, isUp } from '../cluster.js';
import { outageOf, powerOff } from '../plan/setup.js';
import { type TimedStep, changesOf } from './changes.js';
import { type State, type Stretch, clockTime } from './stretch.js';

/** A manager calls a node down after three missed heartbeats of 5 s, counted from the last one that arrived. */
const DETECTION_MS = 14_000;
/** A host boots a moment before its first container starts. */
const BOOT_MS = 500;

export interface Outage {
  readonly host: string;
  readonly steps: readonly TimedStep[];
  readonly note: string;
  /** The state that first shows the host after it has booted again. */
  readonly rebootedIn?: State | undefined;
}

const contactOf = ({ hosts }: Cluster, host: string): string | undefined =>
  hosts.find(({ name }) => name === host)?.contact;
const isDown = ({ nodes }: Cluster, host: string): boolean => nodes.some((node) => node.name === host && node.isDown);

export function outagesOf(stretch: Stretch, hosts: readonly string[]): Outage[] {
  return hosts.flatMap((host) => {
    const away = stretch.states.map(({ cluster }) => contactOf(cluster, host) === 'lost' || isDown(cluster, host));
    return away.flatMap((isAway, first) => {
      if (!isAway || away[first - 1] === true) return [];
      const next = away.indexOf(false, first);
      return [explain(stretch, host, first, next < 0 ? away.length : next, hosts)];
    });
  });
}

function explain({ states, endMs }: Stretch, host: string, first: number, next: number, hosts: readonly string[]):
  Outage {
  const [start, end, during] = [states[first]!, states[next], states.slice(first, next)];
  const lost = during.filter(({ cluster }) => contactOf(cluster, host) === 'lost');
  const down = during.find(({ cluster }) => isDown(cluster, host));
  const back = lost.length === 0 ? undefined : states[states.indexOf(lost.at(-1)!) + 1];
  const fromMs = start === down ? start.atMs - DETECTION_MS : start.atMs;
  const period = `${host} ${lost.length > 0 ? 'did not answer' : 'was down in the swarm'} `
    + `from ${clockTime(start.atMs)} to ${end === undefined ? 'the end' : clockTime(end.atMs)}`;
  const restartsMs = back === undefined ? [] : restartTimes(start.cluster, back.cluster, host);
  const wasWatched = start.cluster.nodes.some(({ name }) => name === host) && endMs - start.atMs > 3 * DETECTION_MS
    && start.cluster.nodes.some(({ name, role }) => role === 'manager' && contactOf(during.at(-1)!.cluster,
      name) === 'read');
  const hasSurvived = back !== undefined ? restartsMs.length === 0
    : lost.length > 0 ? wasWatched && down === undefined : contactOf(start.cluster, host) === 'read';
  if (hasSurvived && down === undefined) {
    return { host, steps: [], note: `${period} but kept running; only the net change is replayed` };
  }
  const others = hosts.filter((each) => each !== host);
  const fault = hasSurvived && others.length > 0 ? { fault: { partition: [[host], others], id: outageOf(host) } }
    : powerOff(host);
  const untilMs = hasSurvived ? end?.atMs ?? Infinity : Math.min((back ?? end)?.atMs ?? Infinity,
    ...restartsMs) - BOOT_MS;
  return { host, note: `${period}; replayed as ${hasSurvived ? 'a partition' : 'a power loss'}`,
    rebootedIn: hasSurvived ? undefined : back,
    // The setup has already powered off a node that is down at the start.
    steps: [...(down === states[0] ? [] : [{ atMs: fromMs, step: { title: `${host} goes down`, ...fault } }]),
      ...(untilMs === Infinity ? [] : [{ atMs: Math.max(fromMs, untilMs), step: { lift: outageOf(host) } }])] };
}

/** If no container of the host has kept running: when each was started again (Infinity for not at all). */
function restartTimes(before: Cluster, after: Cluster, host: string): number[] {
  const offsetMs = after.hosts.find(({ name }) => name === host)?.clockOffsetMs ?? 0;
  const ran = before.containers.filter((each) => each.host === host && isUp(each));
  const { kept, removed } = changesOf(ran, after.containers);
  const timesMs = [...removed.map(() => Infinity), ...kept.flatMap(([old, now]) =>
    (now.startedMs !== old.startedMs ? [now.startedMs - offsetMs] : isUp(now) ? [] : [Infinity]))];
  return timesMs.length === ran.length ? timesMs : [];
}
