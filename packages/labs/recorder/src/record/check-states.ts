// Reads a replay back at every recorded state. What differs is a gap, and the next trial marks it as unknown.

import {
  BackReader,
  type HostSetup,
  type Inside,
  byOwner,
  clockTime,
  compareTenants,
  isSameInside,
  ownerKey,
} from '@netreel/clone';
import type { OpenedRun } from '@netreel/lab';
import { PastHost } from '@netreel/views';
import { type Moment, visitMoments } from './moments.js';
import { SAME_TIME_MS, type State } from './stretch.js';

export interface StateCheck {
  readonly facts: number;
  readonly gaps: readonly string[];
  /** A difference has no mark in this run. */
  readonly isUnmarked: boolean;
}

/** A container is read again only if its real tables have changed, or if it has differed. */
export async function checkStates(
  opened: OpenedRun,
  states: readonly State[],
  setups: readonly HostSetup[],
  moments: readonly Moment[],
): Promise<StateCheck> {
  const periods: { readonly text: string; readonly first: number; last: number }[] = [];
  let [facts, isUnmarked] = [0, false];
  let earlier = new Map<string, Inside>();
  let open: typeof periods = [];
  const readers = new Map(opened.lab.nodes.map(({ name }) => [name, new BackReader()]));
  await visitMoments(
    opened,
    moments.filter(({ lateNs }) => lateNs === 0),
    ({ place, at }, fold) => {
      const setup = setups[place]!;
      const { cluster } = setup;
      const known = cluster.hosts.filter(({ contact, blindness }) => contact === 'read' && blindness === undefined);
      const twins = fold
        .hosts()
        .filter(({ name, tables }) => tables.kernel.netns.size > 0 && known.some((host) => host.name === name))
        .map(({ node, tables }) => new PastHost(opened.lab, node, tables, fold, at));
      const insides = setup.insides();
      const changed = insides.filter((each) => !isSameInside(each, earlier.get(ownerKey(each))));
      const tables = twins.flatMap((twin) => readers.get(twin.name)!.facts(setup, twin, changed));
      const found = [...compareTenants(cluster, twins), ...tables];
      const unequal = found.filter(({ real, clone }) => real !== clone);
      facts += found.length;
      isUnmarked = setup.adjustments.learnDifferences(unequal) || isUnmarked;
      earlier = byOwner(insides);
      for (const fact of unequal) earlier.delete(ownerKey(fact));
      const places = new Map(
        unequal.map(({ aspect, owner, host }) => [aspect, `the ${aspect} in ${owner || host}`] as const).reverse(),
      );
      open = [...places.values()].map((text) => {
        const period =
          open.find((each) => each.text === text) ?? periods[periods.push({ text, first: place, last: place }) - 1]!;
        return Object.assign(period, { last: place });
      });
    },
    ({ node, record }) => readers.get(opened.lab.nodes[node]!.name)!.observe(record),
  );
  const isLasting = ({ first, last }: (typeof periods)[number]): boolean =>
    (states[last + 1]?.atMs ?? Infinity) - states[first]!.atMs >= SAME_TIME_MS;
  const gaps = periods.filter(isLasting).map(({ text, first, last }) => {
    const end = states[last + 1] === undefined ? 'the end' : clockTime(states[last + 1]!.atMs);
    return `from ${clockTime(states[first]!.atMs)} to ${end} the replay differs in ${text}`;
  });
  return { facts, gaps, isUnmarked };
}
