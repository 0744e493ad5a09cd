// The outages that Docker itself reports. They need no copy.

import { hasLeft, isLeaderless, lacksMajority } from '../record/membership.js';
import { type Cluster, type Service, labelOf, valuesOf } from '@netreel/clone';
import type { State } from '../record/stretch.js';
import type { CrashLoops } from './crash-loops.js';
import { type Period, START_MS, lengthMs } from './periods.js';

/** What is wrong in one state. */
interface Fact {
  readonly text: string;
  /** The names that it is about. */
  readonly ends: readonly string[];
  /** The label of the container or service. */
  readonly server?: string;
  /** A program fails, and the lab runs only a stand-in for it. */
  readonly isOfProgram?: boolean;
  /** Docker notices late what this shows at once. */
  readonly wasComing?: (earlier: Cluster) => boolean;
  /** A new service needs a moment for its first task. */
  readonly isStart?: boolean;
}

export function recordedOutages(states: readonly State[], loops: CrashLoops): Period[] {
  const periods: { period: Period; fact: Fact }[] = [];
  const open = new Map<string, Period>();
  const hasRun = new Set<string>();
  for (const [place, { atMs, cluster }] of states.entries()) {
    const facts = factsOf(cluster, hasRun, loops);
    for (const [text, period] of open) {
      if (facts.some((fact) => fact.text === text) || awaitsCheck(states, place, period)) continue;
      open.delete(text);
      period.end = { ...period.start, atMs, place, sight: isWell(cluster, period.start.ends) ? 'success' : undefined };
    }
    for (const fact of facts.filter(({ text }) => !open.has(text))) {
      let first = place;
      while (first > 0 && fact.wasComing?.(states[first - 1]!.cluster)) first--;
      const start = { atMs: states[first]!.atMs, place: first, ends: fact.ends };
      const causes = [{ atMs: start.atMs, text: fact.text, isReproduced: !fact.isOfProgram }];
      const period: Period = { kind: 'broken', label: '', server: fact.server, start, seenMs: atMs, causes };
      open.set(fact.text, period);
      periods.push({ period, fact });
    }
    for (const { id, tasks } of cluster.services) if (tasks.length > 0) hasRun.add(id);
  }
  return periods
    .filter(({ period, fact }) => !fact.isStart || lengthMs(period) >= START_MS)
    .map(({ period }) => period);
}

/** A restart resets a health check, and only the check's next success shows a repair. */
function awaitsCheck(states: readonly State[], from: number, { server }: Period): boolean {
  for (let place = from; (states[place]?.atMs ?? Infinity) - states[from]!.atMs < START_MS; place++) {
    const own = states[place]!.cluster.containers.find((each) => labelOf(each) === server && each.status === 'running');
    if (own) return own.health === 'starting' || (place > from && own.health !== '');
  }
  return false;
}

/** A leader, a ready node and a passed check are successes. A task that runs, or a new container, may not serve. */
const isWell = ({ nodes, containers }: Cluster, names: readonly string[]): boolean =>
  names.every((name) =>
    [...nodes.filter(({ isDown }) => !isDown), ...containers.filter(({ health }) => health === 'healthy')].some(
      (each) => each.name === name,
    ),
  );

function factsOf(cluster: Cluster, hasRun: ReadonlySet<string>, loops: CrashLoops): Fact[] {
  const { hosts, nodes, services, containers } = cluster;
  const isLost = (name: string) => (state: Cluster) =>
    state.hosts.some((host) => host.name === name && host.contact === 'lost');
  return [
    ...(isLeaderless(cluster) ? [{ text: 'the swarm has no leader', ends: [], wasComing: lacksMajority }] : []),
    ...nodes
      .filter(({ name, isDown, availability }) => isDown && availability !== 'drain' && !hasLeft(cluster, name))
      .map(({ name }) => ({ text: `the node ${name} is down`, ends: [name], wasComing: isLost(name) })),
    ...services
      .filter((each) => lacksTasks(each) || loops.has(each))
      .map(({ id, name }) => ({
        text: `the service ${name} has no running task`,
        ends: [name],
        server: name,
        isStart: !hasRun.has(id),
      })),
    ...containers
      .filter(({ status, health }) => status === 'running' && health === 'unhealthy')
      .map((each) => ({
        text: `the health check of ${hosts.length > 1 ? labelOf(each) : each.name} fails`,
        ends: [each.name],
        server: labelOf(each),
        isOfProgram: true,
      })),
  ];
}

/** A global service may have no node that suits it. */
function lacksTasks(service: Service): boolean {
  const { tasks, endedTasks, completedTasks = 0 } = service;
  return tasks.length === 0 && Number(valuesOf(service, 'replicas')[0] ?? endedTasks.length) > completedTasks;
}
