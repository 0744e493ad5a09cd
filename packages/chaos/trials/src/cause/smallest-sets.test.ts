import { type Repeating, smallestSets } from './smallest-sets.js';

function setsWhere(fails: (kept: string) => boolean): string[] {
  // oxlint-disable-next-line require-yield -- the answer needs no repetition
  function* failsWith(some: readonly string[]): Repeating<boolean> {
    return fails(some.join(''));
  }
  const sets = smallestSets([...'abcde'], failsWith).next().value as string[][];
  return sets.map((set) => set.join(''));
}

it.each([[['c']], [['bd']], [['a', 'e']], [['d', 'ab']], [['ab', 'ac']], [['b', 'c', 'de']]])(
  'finds the sets %j',
  (planted) => {
    const found = setsWhere((kept) => planted.some((set) => [...set].every((each) => kept.includes(each))));
    expect(found.toSorted()).toEqual(planted.toSorted());
    expect(found[0]).toHaveLength(planted[0]!.length);
  },
);
