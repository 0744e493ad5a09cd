// The steps around Docker's own that bring a replay's addresses, kernels and sockets to each recorded state.

import { isDeepStrictEqual } from 'node:util';
import {
  type HostSetup,
  type Inside,
  RulePieces,
  type Step,
  type Tenant,
  byOwner,
  insideSteps,
  isSameInside,
  ownerKey,
  reserveSteps,
  tenantsOf,
} from '@netreel/clone';
import type { State } from './stretch.js';

/** A simulated swarm may create a task this much earlier or later than the real one was first seen to run. */
const NEAR_MS = 120_000;

export class Restoration {
  /** For each state, the containers and tasks that have started or got other addresses. */
  private readonly arrivals: Tenant[][] = [];
  private readonly written = new Map<string, Step>();
  private readonly pieces = new Map<string, RulePieces>();
  /** For each host, the last state that its steps have restored. */
  private readonly restored = new Map<string, HostSetup>();
  private readonly insides: Map<string, Inside>;

  /** `setups` has one for each state, or none if no host was read. */
  constructor(
    private readonly states: readonly State[],
    private readonly setups: readonly HostSetup[],
    private readonly hasWholeRules = false,
  ) {
    let before = byOwner(tenantsOf(states[0]!.cluster));
    for (const { cluster } of states) {
      const [known, now] = [before, tenantsOf(cluster)];
      const isSame = (one: Tenant, other?: Tenant): boolean =>
        one.life === other?.life && isDeepStrictEqual(one.addresses, other.addresses);
      this.arrivals.push(now.filter((each) => !isSame(each, known.get(ownerKey(each)))));
      before = byOwner(now);
    }
    this.insides = byOwner(setups[0]?.insides() ?? []);
  }

  /** Reserves what starts next: up to the state `until`, and soon after it. */
  reservations(place: number, hosts: readonly string[], until = place): Step[] {
    const { states } = this;
    let [first, last] = [place, until];
    while (states[first - 1] && states[place]!.atMs - states[first - 1]!.atMs < NEAR_MS) first--;
    while (states[last + 1] && states[last + 1]!.atMs - states[until]!.atMs < NEAR_MS) last++;
    const tasks = (from: number, to: number): Tenant[] =>
      this.arrivals
        .slice(from, to)
        .flat()
        .filter(({ isTask }) => isTask);
    // Of one owner's entries the last one counts.
    const tenants = [
      ...tasks(first, place),
      ...tasks(until + 1, last + 1).reverse(),
      ...this.arrivals
        .slice(place, until + 1)
        .flat()
        .reverse(),
    ];
    const latest = new Map(tenants.map((each) => [each.isTask ? each.owner : ownerKey(each), each]));
    return reserveSteps(states[until]!.cluster, [...latest.values()]).filter((step) => {
      const host = hosts.find((name) => name in step);
      return host !== undefined && !isDeepStrictEqual(this.written.get(host), step) && this.written.set(host, step);
    });
  }

  /**
   * `isTouched`: the host's engine has got commands. A simulated host that boots has lost what earlier steps gave
   * it.
   */
  tables(
    place: number,
    name: string,
    { isTouched, hasBooted }: Readonly<Record<'isTouched' | 'hasBooted', boolean>>,
  ): Step[] {
    const setup = this.setups[place];
    const host = setup?.cluster.hosts.find((each) => each.name === name);
    if (setup === undefined || host === undefined) return [];
    const earlier = this.restored.get(name) ?? this.setups[0]!;
    this.restored.set(name, setup);
    const isFirstRead = earlier.cluster.hosts.find((each) => each.name === name)?.machine === undefined;
    if (hasBooted || !this.pieces.has(name)) this.pieces.set(name, new RulePieces(this.hasWholeRules));
    const changed = setup
      .insides()
      .filter(
        (each) => each.host === name && !host.isEngineDown && !isSameInside(each, this.insides.get(ownerKey(each))),
      );
    const inside = changed.flatMap((each) => {
      const before = this.insides.get(ownerKey(each));
      this.insides.set(ownerKey(each), each);
      return insideSteps(each, before?.life === each.life ? before : undefined, true);
    });
    return hasBooted || isFirstRead
      ? [...setup.beforeDocker(host), ...inside, ...setup.afterDocker(host)]
      : [...inside, ...setup.changesSince(earlier, host, isTouched, this.pieces.get(name)!)];
  }
}
