// What a namespace does with a new flow when it tracks as many as nf_conntrack_max allows.

import { PROTOCOL } from '@netreel/wire';
import type { KernelCore } from '../contract.js';
import { FLOW_LIMIT_SYSCTL } from '../tunables.js';
import type { FlowRow } from './tables.js';

/** net.netfilter.nf_conntrack_buckets. */
const BUCKETS = 65_536;
/** Linux looks for a flow to give up in so many buckets. Each flow is in two, one for each direction. */
const SEARCHED_BUCKETS = 8;

/** What `conntrack -S` shows. */
export interface FlowCounters {
  dropped: number;
  earlyDropped: number;
}

/** A flow that has had traffic both ways for long enough never makes room for another. */
export function isAssured({ original, state, replied }: FlowRow): boolean {
  return original.protocol === PROTOCOL.tcp ? replied && !state.startsWith('SYN') : state === 'STREAM';
}

export function isFull({ tables }: KernelCore, netns: string, count: number): boolean {
  const limit = tables.netns.get(netns)?.tunables[FLOW_LIMIT_SYSCTL] ?? 0;
  return limit > 0 && count >= limit;
}

/** The early drop: an unassured flow among those that a few buckets of the hash table would hold. */
export function findEvictable<Flow>(
  { port }: KernelCore,
  netns: string,
  flows: readonly Flow[],
  rowOf: (flow: Flow) => FlowRow,
): Flow | undefined {
  const random = port.random(`conntrack/${netns}`);
  for (let left = 2 * SEARCHED_BUCKETS * flows.length; left > 0; left -= BUCKETS) {
    if (left < BUCKETS && !random.chance(left, BUCKETS)) break;
    const flow = flows[random.below(flows.length)]!;
    if (!isAssured(rowOf(flow))) return flow;
  }
  return undefined;
}
