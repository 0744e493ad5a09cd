// Finds the smallest sets of suspects with which a check fails.

import { type Shrinking, fewest } from '@netreel/schedules';
import type { Repetition } from './repetition.js';
import type { Variant } from './variant.js';

/** Asks for repetitions one at a time. The answer is undefined once the budget is spent. */
export type Repeating<T> = Generator<Variant, T, Repetition | undefined>;

type Test<Candidate> = (candidate: Candidate) => Repeating<boolean>;

/** Further sets are not looked for. */
const SETS_MAX = 4;

/**
 * The check fails with `all`. Another set lacks a member of each that is known, so only such pools are tried. `likely`
 * is tried first.
 */
export function* smallestSets<T>(
  all: readonly T[],
  failsWith: Test<readonly T[]>,
  likely = all,
): Repeating<(readonly T[])[]> {
  const sets: (readonly T[])[] = [];
  const pools = new Map([[String(all), all]]);
  const shrink = (pool: readonly T[]) =>
    follow(
      fewest(pool, (some) => some),
      failsWith,
    );
  sets.push(yield* shrink((yield* failsWith(likely)) ? likely : all));
  for (const pool of pools.values()) {
    if (sets.length === SETS_MAX) break;
    let set = sets.find((known) => known.every((each) => pool.includes(each)));
    if (set === undefined && !(yield* failsWith(pool))) continue;
    if (set === undefined) sets.push((set = yield* shrink(pool)));
    for (const rest of set.map((member) => pool.filter((each) => each !== member))) pools.set(String(rest), rest);
  }
  // A fault can hide another, so a later set may lie within an earlier one.
  return sets
    .filter((set) => !sets.some((other) => other !== set && other.every((each) => set.includes(each))))
    .sort((one, other) => one.length - other.length);
}

/** Answers the candidates of a shrinker. */
export function* follow<T, Candidate>(shrinking: Shrinking<T, Candidate>, fails: Test<Candidate>): Repeating<T> {
  let step = shrinking.next();
  while (step.done !== true) {
    let place = 0;
    while (place < step.value.length && !(yield* fails(step.value[place]!))) place++;
    step = shrinking.next(place < step.value.length ? place : -1);
  }
  return step.value;
}
