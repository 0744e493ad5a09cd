// A strategy is one way to choose the next schedule of a search. `shares.ts` says how often each has its turn.

import type { Plan } from '@netreel/schedules';
import type { ProbeOrders } from '@netreel/trials';
import type { Branching, Outcome, Series } from '../series.js';

/** What a generation's schedules have in common. */
export type Setting = Pick<Series, 'budget' | 'interleaving'> & Partial<Pick<Series, 'windows'>>;

export interface Turn {
  readonly seed: number;
  /** The number of the strategy's own turns before this one. Absent if it stands in for another strategy. */
  readonly number?: number;
  /** The same within its generation. */
  readonly numberInGeneration?: number;
  /** The schedule is the first in its lab, so it can repeat the past of another. */
  readonly isFirst: boolean;
}

/** Undefined leaves the turn to another strategy. */
export type Planner = (turn: Turn) => Plan | undefined;

export interface Strategy {
  /** What all runs must observe for it. */
  probes?(setting: Setting): ProbeOrders;
  /** Called between generations, with the runs of all strategies in the order of their seeds. */
  learn?(outcome: Outcome): void;
  /** Valid until the next `learn`. Its plans depend on nothing but the turn, so workers change no result. */
  planner(setting: Setting): Planner;
  /** For a strategy that continues each of its runs in several ways. It is as valid as a planner. */
  brancher?(setting: Setting): (turn: Turn, plan: Plan) => Branching;
}
