// The random streams of a workload's clients. They share one seed, which changes with the lab's.

import { RandomStream } from '@netreel/sim';

/** Makes the stream of a key. Streams with equal keys draw alike. */
export type Streams = (key: string) => RandomStream;

/** They draw from `seed` while `labSeed` returns `firstLabSeed`, and otherwise from a mix of both seeds. */
export function streamsOf(seed: number, labSeed: () => number, firstLabSeed = labSeed()): Streams {
  const seedUnder = (current: number): number =>
    current === firstLabSeed ? seed : new RandomStream(current, `clients/${seed}`).word();
  return (key) => new FollowingStream(key, labSeed, seedUnder);
}

class FollowingStream extends RandomStream {
  private followed: number;

  constructor(
    key: string,
    private readonly labSeed: () => number,
    private readonly seedUnder: (labSeed: number) => number,
  ) {
    super(seedUnder(labSeed()), key);
    this.followed = labSeed();
  }

  override at(number: number): number {
    const current = this.labSeed();
    if (current !== this.followed) this.follow(this.seedUnder(current));
    this.followed = current;
    return super.at(number);
  }
}
