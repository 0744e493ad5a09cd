// The mix of schedules in a search of programs: the sweep, aimed and random faults, and runs with only variations.

import { RandomStream } from '@netreel/sim';
import { type Budget, type Mix, type Plan, drawPlan, drawVariations, hasFaults, pick, sweepPlan } from '@netreel/world';
import type { Aims } from './aims.js';

/** `isFirst`: the schedule is the first in its lab, so it can repeat the past of another. */
export type Planner = (seed: number, isFirst: boolean) => Plan;

export interface PlannerState {
  readonly firstSeed: number;
  /** Absent if no moments are known for such runs. */
  readonly aims: Aims | undefined;
  /** Whether several schedules share a lab. */
  readonly isSeries: boolean;
}

/** Schedules take turns in rounds of four. Until the sweep is done, it has the last place of each. */
const ROUND = 4;
const PLACE = { calm: 1, sweep: 3 } as const;
const OPENING_MIXES: readonly Mix[] = ['all', 'load', 'stalls'];
const CALM_MIXES: readonly Mix[] = ['load', 'load', 'stalls', 'stalls', 'stalls', 'half'];
/** The chance of a crash aimed at syncs, in eight. A program has few sorts of such moments, so they are tried early. */
const CRASHES = { earlyRuns: 32, early: 6, usual: 1 } as const;

/**
 * A stopped server has no races, so a search of real programs has calm runs, with variations and no fault. It opens
 * with this many, whose moments are then aimed at.
 */
export const openingRunsOf = ({ application }: Budget): number =>
  application?.hasRealPrograms === true && application.variations !== undefined ? OPENING_MIXES.length : 0;

export function programPlanner(budget: Budget, { firstSeed, aims, isSeries }: PlannerState): Planner {
  const aimed = aims?.planner(budget);
  const crashing = budget.application?.aimsCrashes === true ? aims?.planner(budget, true) : undefined;
  const opening = openingRunsOf(budget);
  // Without a target, only faults of the hosts' network are left.
  const isCalm = (place: number): boolean =>
    budget.application!.targets.length > 0 ? place === PLACE.calm : place !== PLACE.sweep;
  const crashesOf = (run: number): number => (opening > 0 && run < CRASHES.earlyRuns ? CRASHES.early : CRASHES.usual);
  return (seed, isFirst) => {
    const run = seed - firstSeed;
    if (run < opening || (opening > 0 && isCalm(run % ROUND)) || !hasFaults(budget)) return calmPlan(budget, seed, run);
    const swept = run % ROUND === PLACE.sweep ? sweepPlan(budget, Math.floor(run / ROUND), seed) : undefined;
    if (swept !== undefined) return swept;
    const stream = new RandomStream(seed, 'explore/parent');
    const [isAimed, isCrash] = [stream.chance(1, 2) || isSeries, stream.chance(crashesOf(run), 8)];
    // An aimed schedule has the variations of its parent.
    const child = !isFirst
      ? undefined
      : ((isCrash ? crashing?.(seed) : undefined) ?? (isAimed ? aimed?.(seed) : undefined));
    return child ?? randomPlan(budget, seed);
  };
}

function calmPlan(budget: Budget, seed: number, run: number): Plan {
  const mix = OPENING_MIXES[run] ?? pick(new RandomStream(seed, 'explore/mix'), CALM_MIXES);
  const plan = drawVariations(budget, seed, mix);
  return plan.length > 0 ? plan : drawVariations(budget, seed, 'all');
}

export const randomPlan = (budget: Budget, seed: number): Plan => [
  ...drawVariations(budget, seed, 'few'),
  ...drawPlan(budget, seed),
];
