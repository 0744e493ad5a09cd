// Changes the plans that have reached rare features, such as a pair of Docker's events or a difference between hosts.

import { type Plan, mutatePlan, pick } from '@netreel/schedules';
import { RandomStream } from '@netreel/sim';
import { FEATURE_KINDS, type Features, type ProbeOrders, decodeFeatures } from '@netreel/trials';
import type { Outcome } from '../series.js';
import type { Planner, Setting, Strategy } from './strategy.js';

/** One feature: how many runs reached it, and the shortest plan that did. */
interface Entry {
  hits: number;
  plan: Plan;
}

/** The rarest of this many random features supplies a parent. */
const TOURNAMENT = 8;

export const mutated = (): Strategy => new Corpus();

class Corpus implements Strategy {
  private readonly entries = { eventPairs: new Map<number, Entry>(), tableDifferences: new Map<number, Entry>() };

  probes(): ProbeOrders {
    return { features: true };
  }

  learn({ schedules, verdict: { features = [] } }: Outcome): void {
    features.forEach((each, index) => this.cover(schedules[index]!.plan, each));
  }

  planner({ budget }: Setting): Planner {
    const groups = FEATURE_KINDS.map((kind) => [...this.entries[kind].values()]).filter((group) => group.length > 0);
    return ({ seed }) => {
      const stream = new RandomStream(seed, 'explore/parent');
      if (groups.length === 0) return undefined;
      const parent = (): Plan => {
        const group = pick(stream, groups);
        return Array.from({ length: TOURNAMENT }, () => pick(stream, group)).reduce((rarest, each) =>
          each.hits < rarest.hits ? each : rarest,
        ).plan;
      };
      return mutatePlan(budget, parent(), parent(), seed);
    };
  }

  private cover(plan: Plan, features: Features): void {
    for (const kind of FEATURE_KINDS) {
      for (const feature of decodeFeatures(features[kind])) {
        const entry = this.entries[kind].get(feature) ?? { hits: 0, plan };
        if (entry.hits++ === 0) this.entries[kind].set(feature, entry);
        if (plan.length <= entry.plan.length) entry.plan = plan;
      }
    }
  }
}
