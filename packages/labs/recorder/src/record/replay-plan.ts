// The scenario of a replay: a clone of the first state, then every change at its real time.

import {
  type Adjustments,
  type Cluster,
  type Host,
  HostSetup,
  type Item,
  Setup,
  type Step,
  clusterOf,
  docker,
  merged,
  scenarioText,
} from '@netreel/clone';
import { UNSEEN_BY_API } from '@netreel/reach';
import type { Cidr } from '@netreel/wire';
import type { Difference } from '../story/differences.js';
import { withFirstBackend } from './backend-switches.js';
import { outagesOf } from './outages.js';
import type { State, Stretch } from './stretch.js';
import { timelineOf } from './timeline.js';

/** Task starts and failure detection take a random time, so a change may show this much earlier or later. */
export const TOLERANCE_MS = 5_000;

export interface PlanParts {
  readonly stretch: Stretch;
  readonly differences: readonly Difference[];
  readonly adjustments: Adjustments;
  readonly subnets: readonly Cidr[];
  readonly beganMs: number;
  /** Each load of rules has its whole text, and needs no earlier step. */
  readonly hasWholeRules?: boolean;
}

export function planReplay({ stretch, differences, adjustments, subnets, beganMs, hasWholeRules }: PlanParts) {
  const startMs = stretch.states[0]!.atMs;
  const states = stretch.states.map((state) => ({ ...state, cluster: adjustments.apply(state.cluster) }));
  const cluster = everyItem(states);
  const outages = outagesOf(
    { ...stretch, states },
    cluster.hosts.map(({ name }) => name),
  );
  const setup = new Setup(states[0]!.cluster);
  const whole = HostSetup.of(
    { ...cluster, hosts: cluster.hosts.map((host) => withAllLinks(host, states)) },
    subnets,
    adjustments.hosts,
  );
  const setups = states.flatMap(
    (state, place) =>
      whole?.at(
        place === 0 ? merged([{ hosts: cluster.hosts }, state.cluster]) : state.cluster,
        adjustments.hosts.inState(place),
        state.hasInsides,
      ) ?? [],
  );
  const firsts = setups.filter((_, place) => states[place]!.hasInsides !== states[place - 1]?.hasInsides);
  const unseen = setups.length === 0 ? UNSEEN_BY_API : [...new Set(firsts.flatMap((each) => each.unseen()))];
  const { timeline, beginningsMs } = timelineOf(states, outages, setup.files, setups, hasWholeRules);
  const timed = [
    { atMs: startMs, step: { phase: 'recording' } },
    ...timeline,
    { atMs: stretch.endMs, step: { title: 'End of the recording', wait: `${TOLERANCE_MS / 1000}s` } },
  ];
  const scenario = scenarioText({
    name: 'incident',
    cluster: { ...cluster, hosts: cluster.hosts.map((host) => withFirstBackend(host, states)) },
    adjustments,
    beganMs,
    subnets,
    hostSetup: setups[0],
    unseen,
    changes: differences
      .map(({ text }, place) => ({ fromMs: beginningsMs[place]!, atMs: states[place]!.atMs, text }))
      .filter(({ text }) => text !== ''),
    steps: [
      ...laterPulls(states[0]!.cluster, cluster),
      ...(setups[0]?.around(setup.steps) ?? setup.steps),
      ...timed.map(({ atMs, step }) => ({ at: `${Math.round(Math.max(atMs, startMs) - beganMs) / 1000}s`, ...step })),
    ],
  });
  return { scenario, states, setups, cluster, outages, timeline, unseen };
}

/** The last version of every item that existed at some time. */
function everyItem(states: readonly State[]): Cluster {
  return clusterOf((kind) => {
    const items = new Map<string, Item>();
    for (const all of new Set(states.map(({ cluster }) => cluster[kind])))
      for (const item of all) items.set(item.id, item);
    return [...items.values()];
  });
}

/** A lab has its NICs from its start, so the underlay needs each link as it first worked, and every gateway. */
function withAllLinks(host: Host, states: readonly State[]): Host {
  const machines = [
    ...new Set(states.flatMap(({ cluster }) => cluster.hosts.find(({ name }) => name === host.name)?.machine ?? [])),
  ];
  if (machines.length === 0) return host;
  const all = machines.flatMap(({ links }) => links);
  const working = all.filter(({ hasCarrier, addresses }) => hasCarrier && addresses.some((each) => each.includes('.')));
  const links = new Map([...all, ...working.reverse()].map((link) => [link.name, link]));
  const routes = new Map(machines.flatMap((each) => each.routes).map((route) => [JSON.stringify(route), route]));
  const tunnels = machines.flatMap((each) => each.tunnels);
  return { ...host, machine: { ...machines[0]!, links: [...links.values()], routes: [...routes.values()], tunnels } };
}

/** A pull in the middle of the timeline would delay the steps after it. */
function laterPulls(first: Cluster, all: Cluster): Step[] {
  const pulls = new Map(
    all.containers.map(({ host, image }) => [`${host} ${image}`, docker(host, 'pull', '-q', image)]),
  );
  for (const { host, image } of first.containers) pulls.delete(`${host} ${image}`);
  return [...pulls.values()];
}
