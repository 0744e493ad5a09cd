// The strategies of a search, and whose turn each run is.

import { type Budget, hasFaults } from '@netreel/schedules';
import { RandomStream } from '@netreel/sim';
import type { ProbeOrders } from '@netreel/trials';
import type { Outcome, Proposal } from '../series.js';
import { aimed, crashes } from './aimed.js';
import { OPENING_MIXES, calm } from './calm.js';
import { long } from './long.js';
import { mutated } from './mutated.js';
import { random } from './random.js';
import type { Setting, Strategy } from './strategy.js';

const STRATEGIES = { calm, long, crashes, aimed, mutated, random };

type Name = keyof typeof STRATEGIES;

const ROUND = 4;

export class Strategies {
  private readonly all: readonly (readonly [Name, Strategy])[];

  constructor(private readonly isGuided: boolean) {
    this.all = Object.entries(STRATEGIES)
      .filter(([name]) => isGuided || name === 'random')
      .map(([name, make]) => [name as Name, make()]);
  }

  /** A search of real programs opens with so many calm runs, whose moments are then aimed at. */
  openingRunsOf({ application }: Budget): number {
    return application?.hasRealPrograms === true && application.variations !== undefined ? OPENING_MIXES.length : 0;
  }

  probes(setting: Setting): ProbeOrders {
    return this.all.reduce((orders, [, strategy]) => ({ ...orders, ...strategy.probes?.(setting) }), {});
  }

  learn(outcome: Outcome): void {
    for (const [, strategy] of this.all) strategy.learn?.(outcome);
  }

  planner(setting: Setting, firstSeed: number, isSeries: boolean): (seed: number, isFirst: boolean) => Proposal {
    const planners = new Map(this.all.map(([name, strategy]) => [name, strategy.planner(setting)]));
    return (seed, isFirst) => {
      for (const [strategy, number] of this.candidatesOf(setting.budget, seed, seed - firstSeed, isSeries)) {
        const plan = planners.get(strategy)!({ seed, isFirst, ...(number !== undefined && { number }) });
        if (plan !== undefined) return { plan, strategy };
      }
      return { plan: planners.get('random')!({ seed, isFirst })!, strategy: 'random' };
    };
  }

  private candidatesOf(budget: Budget, seed: number, run: number, isSeries: boolean): [Name, number?][] {
    const { application } = budget;
    if (!this.isGuided) return [];
    const hasTargets = application?.hasPrograms === true && application.targets.length > 0;
    if (!hasTargets && application?.variations === undefined) return [['mutated']];
    const opening = this.openingRunsOf(budget);
    const isCalm = hasTargets ? run % ROUND === 1 : run % ROUND !== 3;
    if (run < opening || (opening > 0 && isCalm) || !hasFaults(budget)) return [['calm', run]];
    const stream = new RandomStream(seed, 'explore/parent');
    const [isAimed, isCrash] = [stream.chance(1, 2) || isSeries, stream.chance(opening > 0 && run < 32 ? 6 : 1, 8)];
    const candidates: [Name, number?][] = [];
    if (run % ROUND === 3) candidates.push(['long', Math.floor(run / ROUND)]);
    if (isCrash) candidates.push(['crashes']);
    if (isAimed) candidates.push(['aimed']);
    return candidates;
  }
}
