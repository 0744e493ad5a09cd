// Gives each run of a search to a strategy, so that their shares are met after few runs already (smooth weighted
// round-robin). Turns are dealt before a generation, so they do not depend on which worker asks first.

import { type Budget, outagePlans, pick } from '@netreel/schedules';
import { RandomStream } from '@netreel/sim';
import type { ProbeOrders } from '@netreel/trials';
import type { Outcome, Proposal } from '../series.js';
import { OPENING_MIXES } from './calm.js';
import { STAND_INS, STRATEGIES, type Shares, type StrategyName, hasRaces, sharesOf, withHistory } from './shares.js';
import type { Setting } from './strategy.js';

interface Dealt {
  readonly shares: Shares;
  readonly name: StrategyName;
  readonly number: number;
  readonly numberInGeneration: number;
}

export class Rota {
  private readonly strategies;
  /** By strategy: how many turns it is owed, and how many it has had. */
  private readonly credits = new Map<StrategyName, number>();
  private readonly turns = new Map<StrategyName, number>();
  private runs = 0;

  /** `chosen` strategies get equal shares, in place of the table's. */
  constructor(private readonly chosen?: readonly StrategyName[]) {
    const names = chosen ? [...new Set([...chosen, 'random' as const])] : (Object.keys(STRATEGIES) as StrategyName[]);
    this.strategies = names.map((name) => ({ name, strategy: STRATEGIES[name]() }));
  }

  /** A search of real programs opens with so many calm runs, whose moments are then aimed at. */
  openingRunsOf(budget: Budget): number {
    return this.chosen === undefined && hasRaces(budget) ? OPENING_MIXES.length : 0;
  }

  probes(setting: Setting): ProbeOrders {
    return this.strategies.reduce((orders, { strategy }) => ({ ...orders, ...strategy.probes?.(setting) }), {});
  }

  learn(outcome: Outcome): void {
    // A changed copy of a window would be a past that never was.
    const isWindow = outcome.schedules[0]!.strategy === 'history';
    for (const { name, strategy } of this.strategies) if (!isWindow || name === 'history') strategy.learn?.(outcome);
  }

  /** Deals the seeds `from` to `until - 1`. `isSeries`: several schedules share a lab. */
  deal(setting: Setting, from: number, until: number, isSeries: boolean): (seed: number, isFirst: boolean) => Proposal {
    const planners = new Map(this.strategies.map(({ name, strategy }) => [name, strategy.planner(setting)]));
    const branchers = new Map(this.strategies.map(({ name, strategy }) => [name, strategy.brancher?.(setting)]));
    const earlier = new Map(this.turns);
    const outages = outagePlans(setting.budget).length;
    const dealt = Array.from({ length: until - from }, () => this.next(setting, isSeries, outages, earlier));
    return (seed, isFirst) => {
      const { shares, name, ...numbers } = dealt[seed - from]!;
      const turn = { seed, isFirst, ...numbers };
      const stream = new RandomStream(seed, 'explore/stand-in');
      let strategy = name;
      let plan = planners.get(name)!(turn);
      let standIns = STAND_INS.flatMap((each) => Array.from({ length: shares[each] ?? 0 }, () => each));
      while (plan === undefined) {
        standIns = standIns.filter((each) => each !== strategy);
        strategy = standIns.length > 0 ? pick(stream, standIns) : 'random';
        plan = planners.get(strategy)!({ seed, isFirst });
      }
      const branching = branchers.get(strategy)?.(turn, plan);
      return { plan, strategy, ...(branching && { branching }) };
    };
  }

  /** `earlier` has the turns of the generations before. */
  private next(
    { budget, windows }: Setting,
    isSeries: boolean,
    outages: number,
    earlier: ReadonlyMap<StrategyName, number>,
  ): Dealt {
    const run = this.runs++;
    const shares = this.chosen
      ? Object.fromEntries(this.chosen.map((name) => [name, 1]))
      : withHistory(sharesOf(budget, run, isSeries), windows !== undefined);
    const calmRuns = this.openingRunsOf(budget);
    const owed = run < calmRuns ? 'calm' : this.mostOwed(shares);
    // The outages take the first turns from their owners, so the later turns are the same with any number of servers.
    const name = this.chosen === undefined && run >= calmRuns && run < calmRuns + outages ? 'outages' : owed;
    const number = this.turns.get(name) ?? 0;
    this.turns.set(name, number + 1);
    return { shares, name, number, numberInGeneration: number - (earlier.get(name) ?? 0) };
  }

  private mostOwed(shares: Shares): StrategyName {
    const { credits } = this;
    const rows = Object.entries(shares) as [StrategyName, number][];
    for (const [name, share] of rows) credits.set(name, (credits.get(name) ?? 0) + share);
    const [name] = rows.reduce((most, each) => (credits.get(each[0])! > credits.get(most[0])! ? each : most));
    credits.set(name, credits.get(name)! - rows.reduce((sum, [, share]) => sum + share, 0));
    return name;
  }
}
