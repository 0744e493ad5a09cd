// Policy routing of IPv4: the rules of ip-rule(8), and the routes that a namespace's plain list cannot hold.

import type { Ipv4 } from '@netreel/wire';
import type { RouteRow } from '../tables.js';

/** The numbers of the tables that have names. */
export const ROUTE_TABLES = { default: 253, main: 254, local: 255 } as const;

/** The kinds of route and rule that end a packet's way. */
export type Barrier = 'blackhole' | 'unreachable' | 'prohibit';

/** A route of another table than main, or a barrier, whose `link` is 0. */
export interface PolicyRouteRow extends RouteRow {
  readonly table: number;
  /** `throw` ends the lookup in its table, so that the next rule applies. */
  readonly kind: 'unicast' | 'throw' | Barrier;
}

/** A line of `ip rule`. A prefix or mask of 0 selects every packet. */
export interface RoutingRuleRow {
  readonly priority: number;
  /** The rule is for the packets that its selectors do not match. */
  readonly not: boolean;
  readonly source: Ipv4;
  readonly sourcePrefix: number;
  readonly target: Ipv4;
  readonly targetPrefix: number;
  /** `lo` for the namespace's own packets; empty for all. */
  readonly inLink: string;
  readonly mark: number;
  readonly markMask: number;
  readonly action: 'lookup' | Barrier;
  readonly table: number;
  /** Routes with a shorter prefix do not count: one more than `suppress_prefixlength`. */
  readonly leastPrefix: number;
}

/** The policy of one namespace. */
export interface PolicyRow {
  /** By priority, then by age. */
  readonly rules: readonly RoutingRuleRow[];
  /** Longest prefix first, then lowest metric, then age. */
  readonly routes: readonly PolicyRouteRow[];
}

/** A rule without selectors. */
export const FOR_ALL: RoutingRuleRow = {
  priority: 0,
  not: false,
  source: 0,
  sourcePrefix: 0,
  target: 0,
  targetPrefix: 0,
  inLink: '',
  mark: 0,
  markMask: 0,
  action: 'lookup',
  table: ROUTE_TABLES.main,
  leastPrefix: 0,
};

/** What every namespace begins with. */
export const FIRST_POLICY: PolicyRow = {
  routes: [],
  rules: [
    { ...FOR_ALL, table: ROUTE_TABLES.local },
    { ...FOR_ALL, priority: 32_766 },
    { ...FOR_ALL, priority: 32_767, table: ROUTE_TABLES.default },
  ],
};

/** Whether `row` has the value of every field that `wanted` has. */
export function agrees<Row extends object>(row: Row, wanted: Partial<Row>): boolean {
  return (Object.keys(row) as (keyof Row)[]).every((key) => wanted[key] === undefined || wanted[key] === row[key]);
}
