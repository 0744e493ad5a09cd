// The order of a feed's positions. Numbers are compared, and any others take the order in which readers got them.

import type { ClientOperation } from '../history.js';

/** Such as `17`, or `1700000000000-2` of Redis. */
export const isNumeric = (position: string): boolean => /^\d+([-:/_]\d+)*$/.test(position);

export function sortNumerically(positions: readonly string[]): string[] {
  const compare = (one: bigint[], other: bigint[]): number => {
    const index = one.findIndex((part, at) => part !== other[at]);
    return index < 0 ? one.length - other.length : Number(one[index]! - (other[index] ?? -1n));
  };
  return positions
    .map((position) => ({ position, parts: position.split(/\D/).map(BigInt) }))
    .sort((a, b) => compare(a.parts, b.parts))
    .map(({ position }) => position);
}

/** A topological order. Where no reader tells, `positions` keep theirs; a cycle loses its edge with fewest readers. */
export function sortAsReceived(positions: readonly string[], operations: readonly ClientOperation[]): string[] {
  const votes = predecessorsOf(operations);
  const sorted = new Set<string>();
  for (const first of positions) {
    for (const path = [first]; path.length > 0;) {
      const earlier = [...(votes.get(path.at(-1)!)?.keys() ?? [])].find((other) => !sorted.has(other));
      if (earlier === undefined) sorted.add(path.pop()!);
      else if (!path.includes(earlier)) path.push(earlier);
      else {
        const cycle = path.splice(path.indexOf(earlier), Infinity, earlier);
        const edges = cycle.map((position, at) => ({ counts: votes.get(position)!, from: cycle[at + 1] ?? earlier }));
        const weakest = edges.reduce((a, b) => (b.counts.get(b.from)! < a.counts.get(a.from)! ? b : a));
        weakest.counts.delete(weakest.from);
      }
    }
  }
  return [...sorted];
}

/** By position: how many readers first got it right after each other position. */
function predecessorsOf(operations: readonly ClientOperation[]): Map<string, Map<string, number>> {
  const votes = new Map<string, Map<string, number>>();
  const seen = new Set<string>();
  for (const { client, subscription } of operations) {
    if (subscription === undefined) continue;
    let previous = subscription.after;
    seen.add(`${client} ${previous}`);
    for (const [, position] of subscription.events) {
      if (!seen.has(`${client} ${position}`)) {
        const counts = votes.get(position) ?? new Map<string, number>();
        votes.set(position, counts.set(previous, (counts.get(previous) ?? 0) + 1));
      }
      seen.add(`${client} ${position}`);
      previous = position;
    }
  }
  return votes;
}
