// What a container has learnt of its programs' code under the fault `stall`: how often each call site was passed, and
// which instructions follow it. A breakpoint reaches a known instruction in one stop, and single steps go on from
// there, so each pass can get further from the call than the last.

import type { RandomStream, SimTime } from '@netreel/sim';
import type { Place, Stop, Walk } from './walk.js';

/** A system call in its context. */
export interface Site {
  passes: number;
  /** The pass after which single steps next look for places. */
  exploredAt: number;
  readonly places: Place[];
}

const SITES = 0x1_0000;
/** Steps are not spent on code that runs only once, and ever more seldom on the rest. */
const EXPLORED = { firstPass: 3, growth: 4 } as const;
const WALK_STEPS = 320;
/** One instruction in so many becomes a place. Single steps reach those in between. */
const PLACE_ONE_IN = 8;
/** A step costs about as much as a system call. Steps are earned by calls, which bounds their share of a run. */
const STEPS = { first: 16_384, perCall: 1 / 4 } as const;

export class Sites {
  /** When the last of the container's stalls ends. */
  stalledUntil: SimTime = 0;
  private readonly sites = new Map<number, Site>();
  private stepsLeft: number = STEPS.first;

  constructor(private readonly draws: RandomStream) {}

  /** Counts a pass of the site with this hash. */
  pass(hash: number): Site {
    const key = hash % SITES;
    let site = this.sites.get(key);
    if (site === undefined) this.sites.set(key, (site = { passes: 0, exploredAt: EXPLORED.firstPass, places: [] }));
    site.passes++;
    this.stepsLeft += STEPS.perCall;
    return site;
  }

  wantsExploring({ passes, exploredAt }: Site): boolean {
    return passes >= exploredAt && this.stepsLeft > 0;
  }

  /** Moves a thread from the site to a drawn instruction. Returns the stop that came first, if one did. */
  advance({ places }: Site, walk: Walk): Stop | undefined {
    const place = places[this.draws.below(places.length + 1)];
    let stop = place && walk.runTo(place);
    for (let left = this.draws.below(PLACE_ONE_IN); left > 0 && stop === undefined; left--) stop = walk.step(false);
    return stop;
  }

  /** Finds further places behind the call, the latest place or any other. Returns the stop that ended the walk. */
  explore(site: Site, walk: Walk): Stop | undefined {
    const { draws } = this;
    const { places } = site;
    site.exploredAt = site.passes * EXPLORED.growth;
    const start = draws.chance(1, 2) ? places.at(-1) : places[draws.below(places.length + 1)];
    // Skipping most functions gets far, and entering most reaches their insides.
    const skippedOfFour = places.length === 0 ? 3 : 1 + draws.below(4);
    let stop = start && walk.runTo(start);
    for (let steps = 1; steps <= WALK_STEPS && stop === undefined; steps++) {
      const place = steps % PLACE_ONE_IN === 0 ? walk.place() : undefined;
      if (place !== undefined && places.every(({ address }) => address !== place.address)) places.push(place);
      this.stepsLeft--;
      stop = walk.step(draws.chance(skippedOfFour, 4));
    }
    return stop;
  }
}
