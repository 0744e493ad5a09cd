// Cuts a span of time from both ends while a trial with it goes on failing.

import type { TimeSpan } from '@netreel/host';
import type { Shrinking } from './shrink.js';

/** Cutting one end can let the other be cut further. */
const ROUNDS_MAX = 4;

export function* shortestSpan<Candidate>(
  first: TimeSpan,
  grainNs: number,
  having: (span: TimeSpan) => Candidate,
  roundsMax = ROUNDS_MAX,
): Shrinking<TimeSpan, Candidate> {
  const cuts = [
    ({ fromNs, untilNs }: TimeSpan, ns: number): TimeSpan => ({ fromNs, untilNs: untilNs - ns }),
    ({ fromNs, untilNs }: TimeSpan, ns: number): TimeSpan => ({ fromNs: fromNs + ns, untilNs }),
  ];
  let best = first;
  for (let round = 0, before: TimeSpan | undefined; round < roundsMax && best !== before; round++) {
    before = best;
    for (const cut of cuts) {
      // Cuts of falling powers of two are a bisection, which also passes over a length that happens not to fail.
      const grains = (): number => (best.untilNs - best.fromNs) / grainNs;
      let size = 1;
      while (2 * size <= grains()) size *= 2;
      for (; size >= 1; size /= 2) {
        const shorter = cut(best, size * grainNs);
        if (size < grains() && (yield [having(shorter)]) === 0) best = shorter;
      }
    }
  }
  return best;
}
