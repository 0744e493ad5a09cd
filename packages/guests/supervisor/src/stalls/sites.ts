// What a container has learnt of its programs' code under the fault `stall`: how often each call site was passed, and
// which instructions follow it. A walk steps through one function and over those that it calls. Later walks reach
// these by a breakpoint, so the distance from the system call costs nothing.

import type { RandomStream, SimTime } from '@netreel/sim';
import type { Place, Stop, Walk } from './walk.js';

/** A system call in its context. */
export class Site {
  passes = 0;
  /** The single steps that were spent on it. */
  steps = 0;
  /** The pass after which a walk next begins at the call itself, and may find other branches. */
  restartsAt: number = RESTART.firstPass;
  /** Where threads may stall, in the order of discovery. */
  readonly places: Place[] = [];
  /** Where no walk has gone on yet. */
  readonly frontier: Place[] = [];
  /** The last instructions before generated code, which only single steps can enter. */
  readonly exits: Place[] = [];
  readonly visited = new Set<number>();
}

const SITES = 0x1_0000;
/** Steps are not spent on code that runs only once. */
const RESTART = { firstPass: 3, growth: 8 } as const;
/** A walk ends after so many steps, or after so many in a row in known code. */
const WALK_STEPS = { most: 256, known: 24 } as const;
/** One instruction in so many becomes a place. Single steps reach those in between. */
const PLACE_ONE_IN = 8;
/**
 * A step costs about as much as a system call. A container earns steps by calls, which bounds their share of a run.
 * A site gets `ofSite` times the square root of its passes.
 */
const STEPS = { first: 16_384, perCall: 1 / 4, ofSite: 48 } as const;

export class Sites {
  /** When the last of the container's stalls ends. */
  stalledUntil: SimTime = 0;
  private readonly sites = new Map<number, Site>();
  private stepsLeft: number = STEPS.first;

  constructor(private readonly draws: RandomStream) {}

  /** Counts a pass of the site with this hash. */
  pass(hash: number): Site {
    let site = this.sites.get(hash % SITES);
    if (site === undefined) this.sites.set(hash % SITES, (site = new Site()));
    site.passes++;
    this.stepsLeft += STEPS.perCall;
    return site;
  }

  wantsExploring({ passes, steps, restartsAt, frontier }: Site): boolean {
    return this.stepsLeft > 0 && (passes >= restartsAt || frontier.length > 0) && (steps / STEPS.ofSite) ** 2 < passes;
  }

  /** Moves a thread from the site to a drawn instruction. Returns the stop that came first, if one did. */
  advance({ places, exits }: Site, walk: Walk): Stop | undefined {
    const leavesFiles = exits.length > 0 && this.stepsLeft > 0 && this.draws.chance(1, 2);
    const starts = leavesFiles ? exits : places;
    let stop = starts.length === 0 ? undefined : walk.runTo(starts[this.drawEarly(starts.length)]!);
    const steps = this.draws.below(leavesFiles ? WALK_STEPS.most : PLACE_ONE_IN);
    if (leavesFiles) this.stepsLeft -= steps;
    for (let left = steps; left > 0 && stop === undefined; left--) stop = walk.step();
    return stop;
  }

  /** Finds further places. Returns the stop that ended the walk, if one did. */
  explore(site: Site, walk: Walk): Stop | undefined {
    const { places, frontier, visited } = site;
    const [start] = site.passes >= site.restartsAt ? [] : frontier.splice(this.drawEarly(frontier.length), 1);
    if (start === undefined) site.restartsAt = site.passes * RESTART.growth;
    const keep = (list: Place[]): void => {
      const place = visited.has(walk.address) ? undefined : walk.place();
      if (place !== undefined && list.every(({ address }) => address !== place.address)) list.push(place);
    };
    let stop = start && walk.runTo(start);
    for (let steps = 0, known = 0; steps < WALK_STEPS.most && stop === undefined; steps++) {
      known = visited.has(walk.address) ? known + 1 : 0;
      if (start !== undefined && known > WALK_STEPS.known) break;
      if (visited.size % PLACE_ONE_IN === 0) keep(places);
      visited.add(walk.address);
      site.steps++;
      this.stepsLeft--;
      const from = walk.address;
      stop = walk.step(() => keep(frontier));
      if (stop !== undefined || walk.isInFile()) continue;
      const exit = walk.place(from);
      if (exit !== undefined && known === 0) site.exits.push(exit);
      break;
    }
    if (stop === undefined) keep(frontier);
    return stop;
  }

  /** What was found early lies in outer functions, where a stall covers all that they call. */
  private drawEarly(count: number): number {
    return Math.min(this.draws.below(count), this.draws.below(count));
  }
}
