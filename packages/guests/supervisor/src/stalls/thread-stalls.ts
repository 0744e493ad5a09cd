// The fault `stall`: decides when one thread loses the processor, and for how long. Rare call sites stall more often
// than common ones, and short stalls are more common than long ones.

import type { SimTime } from '@netreel/sim';
import type { GuestContainer } from '../process/container.js';
import { REGISTER, type Registers } from '../real/registers.js';
import type { Site } from './sites.js';
import type { Stop, Walk } from './walk.js';

/** The nth pass of a site stalls one time in `first + n`, and at least one time in `most`. */
const ONE_IN = { first: 3, most: 16 } as const;
/** While one thread stalls, the others do so this many times less, so that they overtake it. */
const OVERTAKING = 8;
/** A stall has the fault's length, halved fewer than so many times. */
const HALVINGS = 8;
/**
 * A token bucket keeps a thread from stalling for more than this share of its time, after a burst of so many longest
 * stalls. All sites of a starting program are new, and its clients would otherwise time out.
 */
const BUCKET = { share: 3 / 4, burst: 4 } as const;
/** Stacks are aligned to this at least, so the rest of the stack pointer tells the callers of one wrapper apart. */
const STACK_ALIGNMENT = 0x800;
const HASH_FACTOR = 0x9e37_79b1;

export class ThreadStalls {
  /** What the thread is to do after its present call. */
  private next: { readonly site: Site; readonly stalls: boolean } | undefined = undefined;
  private lastCall = 0;
  /** When the bucket is full again. */
  private fullAt: SimTime = 0;

  constructor(private readonly container: GuestContainer) {}

  get walksAfterCall(): boolean {
    return this.next !== undefined;
  }

  /** The thread has stopped at a call. Returns whether it stalls before it. */
  atCall(number: number, registers: Registers, longestNs: number): boolean {
    const { draws, clock, sites } = this.container;
    const call = mix(mix(registers.get(REGISTER.PC), registers.get(REGISTER.SP) % STACK_ALIGNMENT), number);
    const site = sites.pass(mix(call, this.lastCall));
    this.lastCall = call;
    const oneIn = Math.min(ONE_IN.first + site.passes, ONE_IN.most) * (sites.stalledUntil > clock.now ? OVERTAKING : 1);
    const stalls = (this.fullAt - clock.now) * BUCKET.share < BUCKET.burst * longestNs && draws.chance(1, oneIn);
    const isBefore = stalls && draws.chance(1, site.places.length === 0 ? 2 : 4);
    this.next =
      stalls && !isBefore ? { site, stalls } : sites.wantsExploring(site) ? { site, stalls: false } : undefined;
    return isBefore;
  }

  /** Moves the thread on from its last call. Undefined if it has neither reached a stop nor the place of a stall. */
  afterCall(walk: Walk): Stop | 'stalls' | undefined {
    const { site, stalls } = this.next!;
    const { sites } = this.container;
    this.next = undefined;
    if (stalls) return sites.advance(site, walk) ?? 'stalls';
    // Another thread may have explored the site while this one waited in its call.
    return sites.wantsExploring(site) ? sites.explore(site, walk) : undefined;
  }

  /** Draws the length of a stall that begins now. */
  begin(longestNs: number): number {
    const { draws, clock, sites } = this.container;
    const ns = Math.ceil(longestNs / 2 ** draws.below(HALVINGS));
    this.fullAt = Math.max(this.fullAt, clock.now) + ns / BUCKET.share;
    sites.stalledUntil = Math.max(sites.stalledUntil, clock.now + ns);
    return ns;
  }
}

function mix(hash: number, value: number): number {
  const product = Math.imul(Math.imul(hash, HASH_FACTOR) ^ value, HASH_FACTOR);
  return (product ^ (product >>> 16)) >>> 0;
}
