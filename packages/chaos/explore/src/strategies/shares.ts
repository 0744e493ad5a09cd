// The table of strategies, and their shares of a search's runs.

import { type Budget, hasFaults } from '@netreel/schedules';
import { aimed, unsynced } from './aimed.js';
import { calm } from './calm.js';
import { chase } from './chase.js';
import { crashPoints } from './crash-points.js';
import { history } from './history.js';
import { long } from './long.js';
import { mutated } from './mutated.js';
import { outages } from './outages.js';
import { random } from './random.js';
import { setUps } from './set-ups.js';

export const STRATEGIES = {
  calm,
  outages,
  long,
  'crash-points': crashPoints,
  unsynced,
  aimed,
  chase,
  'set-ups': setUps,
  mutated,
  random,
  history,
};

export type StrategyName = keyof typeof STRATEGIES;
export type Shares = { readonly [name in StrategyName]?: number };

/**
 * By the kind of search. A program has few sorts of syncs, so crashes at them come early. A run of `crash-points`
 * costs as much as five others.
 */
export const SHARES = {
  cluster: { mutated: 16, random: 16 },
  programs: { 'long': 8, 'crash-points': 1, 'unsynced': 2, 'aimed': 6, 'chase': 10, 'set-ups': 2, 'random': 3 },
  /** Of the schedules that share a lab, only the first can be aimed. */
  series: { 'long': 8, 'crash-points': 1, 'unsynced': 2, 'aimed': 14, 'chase': 4, 'set-ups': 2, 'random': 1 },
  realEarly: {
    'calm': 7,
    'long': 8,
    'crash-points': 4,
    'unsynced': 7,
    'aimed': 1,
    'chase': 3,
    'set-ups': 1,
    'random': 1,
  },
  real: { 'calm': 7, 'long': 7, 'crash-points': 3, 'unsynced': 2, 'aimed': 4, 'chase': 4, 'set-ups': 1, 'random': 4 },
  /** Only faults of the hosts' network are left. */
  realWithoutTargets: { 'calm': 22, 'long': 8, 'set-ups': 2 },
  withoutFaults: { 'calm': 28, 'set-ups': 4 },
} satisfies Readonly<Record<string, Shares>>;

/** These take the turns that others leave, by their shares. `random` never leaves one. */
export const STAND_INS: readonly StrategyName[] = ['unsynced', 'aimed', 'random'];

export const EARLY_RUNS = 32;

/** Real programs have races, which need no fault. */
export const hasRaces = ({ application }: Budget): boolean =>
  application?.hasRealPrograms === true && application.variations !== undefined;

/** Beside other faults, a long replay gets half of the runs. */
export const withHistory = (shares: Shares, hasWindows: boolean): Shares =>
  hasWindows ? { history: Object.values(shares).reduce((sum, share) => sum + share, 0), ...shares } : shares;

/** `run` counts from 0. */
export function sharesOf(budget: Budget, run: number, isSeries: boolean): Shares {
  const { application } = budget;
  const hasTargets = application?.hasPrograms === true && application.targets.length > 0;
  if (application !== undefined && !hasFaults(budget)) return SHARES.withoutFaults;
  if (!hasTargets && application?.variations === undefined) return SHARES.cluster;
  if (!hasRaces(budget)) return isSeries ? SHARES.series : SHARES.programs;
  if (!hasTargets) return SHARES.realWithoutTargets;
  return run < EARLY_RUNS ? SHARES.realEarly : SHARES.real;
}
