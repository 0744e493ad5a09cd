// How much load a search may add to a checked workload, without breaking its assumptions or overtaxing its checker.

import { DATA_TYPES } from '@netreel/checkers';
import { type ClientsPlan, usesPlaceholder } from '@netreel/load';
import type { LoadBounds, WorkloadCheck } from '@netreel/world';
import { shapeBoundsOf } from './shape-bounds.js';

/** A burst has a multiple of the workload's own operations, so that its cost follows that of the scenario. */
interface Burst {
  readonly factor: number;
  readonly most: number;
}

const SURGE: Burst = { factor: 4, most: 1000 };
const SURGE_WITH_GROWING_READS: Burst = { ...SURGE, most: 500 };
/** Maintenance also has to meet itself, with no change in between. */
const MAINTENANCE: Burst = { factor: 8, most: 3000 };
/** Each command starts a process. */
const COMMANDS_MAX = 100;
/** The search for a linearization grows exponentially with the operations that overlap. */
const CLIENTS_MAX = { usual: 10, linearizable: 4 } as const;
/** A cycle of transactions needs several lists. */
const HOT_KEYS = { usual: [1, 2], lists: [2, 5] } as const;

/** `createsLists`: its transactions make any list that they append to. */
export function loadBoundsOf(plan: ClientsPlan, check: WorkloadCheck, createsLists: boolean): LoadBounds {
  const { operations, maintenance, clients, group, data, feed } = plan;
  const own = clients * Math.ceil(plan.forNs / plan.roundNs);
  const boundOf = (all: typeof operations, { factor, most }: Burst): number =>
    Math.min(factor * own, all.some(({ transport }) => transport.kind === 'command') ? COMMANDS_MAX : most);
  // A lone client may rely on being alone, and numbered ones on their accounts or files.
  const takesClients =
    (clients > 1 || group !== undefined)
    && plan.pause === undefined
    && !operations.some((each) => usesPlaceholder(each, 'client'))
    && !/\$\{?client\b/.test(JSON.stringify(plan.session ?? ''));
  const hasLists = DATA_TYPES[data].operationsPerKey !== undefined;
  const hasGrowingReads = hasLists
    ? !createsLists
    : (data === 'set' || data === 'list') && operations.some(({ type, weight }) => type === 'read' && weight > 0);
  const hasHotKeys = hasLists ? createsLists : plan.keys.length > 1;
  const shape = shapeBoundsOf(plan, check, group ? 2 * own : own);
  return {
    clients: takesClients ? CLIENTS_MAX[check.name === 'linearizable' ? check.name : 'usual'] : 0,
    operations: boundOf(operations, hasGrowingReads || feed ? SURGE_WITH_GROWING_READS : SURGE),
    ...(hasHotKeys && { keys: HOT_KEYS[hasLists ? 'lists' : 'usual'] }),
    maintenance: maintenance === undefined ? 0 : boundOf(maintenance, MAINTENANCE),
    ...(feed && { feed: { readers: feed.readers, deletes: feed.deletesPpm > 0, trimEveryNs: feed.trimEveryNs } }),
    ...(shape && { shape }),
  };
}
