// What one source of requests adds to a new scenario.

import type { Endpoint } from './requests.js';

/** For how long a new scenario sends its requests. */
export const LASTING = '30s';

/** The keys of a workload, without `for`. */
export interface WrittenWorkload {
  readonly name: string;
  readonly [key: string]: unknown;
}

export interface Traffic {
  /** Stands above its workloads. */
  readonly comment: string;
  /** Steps before all workloads, which the cells of a drill share. */
  readonly setUp: readonly object[];
  readonly workloads: readonly WrittenWorkload[];
  /** Steps that have to succeed after every fault. */
  readonly checks: readonly object[];
  /** Where it sends to. These endpoints get no bare connections. */
  readonly endpoints: readonly Endpoint[];
  /** The values of its workloads' `secrets`. */
  readonly secrets: ReadonlyMap<string, string>;
  /** What the user has to know or do. */
  readonly notes: readonly string[];
  /** The notes say what has to be mended before a drill. */
  readonly isBroken?: true;
}

export const NO_TRAFFIC: Traffic = {
  comment: '',
  setUp: [],
  workloads: [],
  checks: [],
  endpoints: [],
  secrets: new Map(),
  notes: [],
};
