// The check `mutual-exclusion`: no two clients hold a lock at the same time.

import { type Anomaly, anomalyOf, byKey } from './anomaly.js';
import { type ClientOperation, DECLINED } from './history.js';

/** A time in which a client certainly took itself for the holder of a lock. */
export interface Hold {
  /** The hold begins at its end. */
  readonly acquire: ClientOperation;
  readonly release: ClientOperation;
  /** The start of the release, or the end of the lease if that came first. */
  readonly until: number;
}

/** `leaseNs`: how long a holder trusts its lock, from the start of its acquire. Undefined if nothing is wrong. */
export function findTwoHolders(history: readonly ClientOperation[], leaseNs?: number): Anomaly | undefined {
  const locks = byKey(history).map((operations) => holdsOf(operations, leaseNs));
  if (locks.every((holds) => holds.length === 0) && history.some(isAcquired)) {
    const detail = 'no client held the lock for any time, since each lease was over before its acquire was answered';
    return { kind: 'nothing succeeded', detail, operations: [] };
  }
  for (const holds of locks) {
    // Up to the first overlap, the holds follow each other.
    const second = holds.findIndex(({ acquire }, index) => index > 0 && acquire.end < holds[index - 1]!.until);
    if (second > 0) return twoHolders(holds[second - 1]!, holds[second]!);
  }
  return undefined;
}

/** The holds of one lock, in the order of their beginnings. */
export function holdsOf(operations: readonly ClientOperation[], leaseNs = Infinity): Hold[] {
  const holds: Hold[] = [];
  const acquires = new Map<number, ClientOperation>();
  for (const operation of operations) {
    const acquire = acquires.get(operation.client);
    if (acquire !== undefined && operation.type === 'release') {
      holds.push({ acquire, release: operation, until: Math.min(operation.start, acquire.start + leaseNs) });
    }
    if (isAcquired(operation)) acquires.set(operation.client, operation);
    else acquires.delete(operation.client);
  }
  return holds.filter(({ acquire, until }) => acquire.end < until).sort((a, b) => a.acquire.end - b.acquire.end);
}

/** How many of a lock's holds met an acquire of another client that the lock declined, or made wait. */
export function contendedOf(holds: readonly Hold[], operations: readonly ClientOperation[]): number {
  const rivals = operations
    .filter((each) => isAcquired(each) || (each.type === 'acquire' && each.reason === DECLINED))
    .sort((a, b) => a.end - b.end);
  const longestNs = rivals.reduce((longest, { start, end }) => Math.max(longest, end - start), 0);
  let first = 0;
  return holds.filter(({ acquire, until }) => {
    while (first < rivals.length && rivals[first]!.end < acquire.start) first++;
    for (let index = first; index < rivals.length && rivals[index]!.end < until + longestNs; index++) {
      const { client, start, end, outcome } = rivals[index]!;
      // The acquire of an earlier holder is no rival.
      if (client !== acquire.client && start < until && (outcome !== 'ok' || end > acquire.end)) return true;
    }
    return false;
  }).length;
}

/** Whether acquires began early in a hold, and each of them succeeded well before that hold's end. */
export function isNeverExclusive(history: readonly ClientOperation[], leaseNs?: number): boolean {
  const wereLetIn = byKey(history).flatMap((operations) => {
    const holds = holdsOf(operations, leaseNs);
    return holds.slice(1).flatMap(({ acquire }, index) => {
      const { acquire: earlier, until } = holds[index]!;
      // A lock that expires lets others in only towards the end of a hold.
      return acquire.start < (earlier.end + until) / 2 ? [acquire.end < (earlier.end + 3 * until) / 4] : [];
    });
  });
  return wereLetIn.length > 0 && !wereLetIn.includes(false);
}

const isAcquired = ({ type, outcome }: ClientOperation): boolean => type === 'acquire' && outcome === 'ok';

function twoHolders(first: Hold, second: Hold): Anomaly {
  const { key } = first.acquire;
  const times = [first, second].map(
    ({ acquire, until }) => `client ${acquire.client} from ${inSeconds(acquire.end)} to ${inSeconds(until)}`,
  );
  const detail = `${key === undefined ? 'the lock' : `lock ${key}`} was held by ${times.join(', and by ')}`;
  return anomalyOf('two holders', detail, second.acquire, [first.acquire, first.release, second.release]);
}

const inSeconds = (ns: number): string => `${(Math.floor(ns / 1000) / 1_000_000).toFixed(6)}s`;
