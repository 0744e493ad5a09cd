// Draws the set-up anew, for what programs choose when they start. A new set-up first runs without faults, which shows
// how long it takes. Later turns add random faults to it.

import { GRAIN_NS, type ScheduleStep, laterBudget, pick, planOf, scheduleOf } from '@netreel/schedules';
import { RandomStream, type SimTime } from '@netreel/sim';
import type { Outcome } from '../series.js';
import { randomPlan } from './random.js';
import type { Planner, Setting, Strategy } from './strategy.js';

interface SetUp {
  readonly seed: number;
  readonly endedAt: SimTime;
}

const KEPT_MAX = 16;

export const setUps = (): Strategy => new SetUps();

const seedStep = (at: SimTime, seed: number): ScheduleStep => ({ type: 'seed', at, seed });

class SetUps implements Strategy {
  /** The latest ones that have passed. */
  private known: readonly SetUp[] = [];

  learn({ schedules: [first], verdict: { setUp, failures } }: Outcome): void {
    const isNew = first!.steps.length === 1 && first!.steps[0]!.at === 0;
    if (isNew && setUp?.endedAt !== undefined && !setUp.hasFailed && failures.length === 0)
      this.known = [...this.known, { seed: first!.seed, endedAt: setUp.endedAt }].slice(-KEPT_MAX);
  }

  planner({ budget, interleaving }: Setting): Planner {
    const { known } = this;
    const endsAt = budget.application?.setUpEndsAt;
    return ({ seed, number = 0, isFirst }) => {
      if (endsAt === undefined || interleaving !== undefined || !isFirst) return undefined;
      if (known.length === 0 || number % 2 === 0) return planOf([seedStep(0, seed)]);
      const setUp = pick(new RandomStream(seed, 'explore/set-up'), known);
      const later = laterBudget(budget, Math.ceil((setUp.endedAt - endsAt) / GRAIN_NS) * GRAIN_NS);
      const seeds = [seedStep(0, setUp.seed), seedStep(later.application!.workAt, seed)];
      return planOf([...seeds, ...scheduleOf(later, randomPlan(later, seed))]);
    };
  }
}
