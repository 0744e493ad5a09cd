// Seeded names that mean something to a shell, to YAML, to Compose, to nft or to docker's options.

import { RandomStream } from '@netreel/sim';

const WORDS = 'no On null ~ y 1:2 0x1f 1e3 1_0 .5 2024-01-02 *a &a !a # -x -- =ls a=b A=b,c drop 1a a;date'.split(' ');
const PIECES = [...' \'"`\\$;&|<>(){}[]*?!#~%@,:=-/.é', '${task}', '$(date)', '$$', ': ', ' #', 'a', 'B', '7', 'no'];

/** All odd words in a random order, each followed by a name of random pieces. */
export function oddNames(seed: number, morePieces: readonly string[] = []): string[] {
  const random = new RandomStream(seed, 'odd names');
  const pieces = [...PIECES, ...morePieces];
  const drawn = () => Array.from({ length: 2 + random.below(5) }, () => pieces[random.below(pieces.length)]).join('');
  return random.shuffled(WORDS).flatMap((word) => [word, drawn()]);
}
