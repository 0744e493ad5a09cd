// The virtual time that a thread's clock readings take between two stops.
//
// Computing takes no time, so a program that calibrates a loop against the clock would lengthen it without end. Such a
// program reads the clock many times in a row. Those readings are slow, which satisfies calibrations over microseconds
// at once, and a token bucket bounds what that costs other programs. `calibration.ts` handles longer ones.

import { MILLISECOND, type SimTime } from '@netreel/sim';
import type { GuestProcess } from '../process/guest-process.js';
import { CLOCK_WORD, FIRST_QUICK_READINGS, READING_NS } from '../real/clock-page.js';
import { setLong } from '../real/registers.js';
import { TICK_NS } from './clock.js';

const READINGS_BETWEEN_STOPS = 200;
const BUCKET = { tokens: 2048, refillNs: MILLISECOND } as const;
/**
 * An entropy source that samples the clock's jitter, as Go's does in FIPS mode, refuses equal steps
 * (NIST SP 800-90B, 4.4) and tries again. So in these stops of a thread that does nothing but read
 * the clock, every second reading is a call, which takes another time.
 */
const UNEVEN_STOPS = { from: 32, until: 32 + 1100 } as const;

export class Readings {
  /** When the bucket of slow readings would have been empty, had it only been filled since. */
  private emptyAt: SimTime = -Infinity;
  private tokens = 0;
  private allowed = 0;
  private areAllSlow = false;
  /** The stops in a row before which the thread has used all its readings. */
  private watchingStops = 0;

  /** Prepares the clock page before the thread runs. */
  offer(page: Int32Array, { container, usedNs, family, busyPeriod }: GuestProcess, recorded?: number): void {
    const { now } = container.clock;
    this.emptyAt = Math.max(this.emptyAt, now - BUCKET.tokens * BUCKET.refillNs);
    this.tokens = Math.max(0, Math.floor((now - this.emptyAt) / BUCKET.refillNs));
    setLong(page, CLOCK_WORD.now, now);
    setLong(page, CLOCK_WORD.usedTicks / 2, Math.floor(usedNs / TICK_NS));
    setLong(page, CLOCK_WORD.childrenTicks / 2, Math.floor(family.childrenUsedNs / TICK_NS));
    page[CLOCK_WORD.taken] = 0;
    this.allowed = Math.min(this.limit, busyPeriod.stepsLeft);
    page[CLOCK_WORD.allowed] = recorded ?? this.allowed;
    this.areAllSlow = busyPeriod.hasSlowReadings;
    page[CLOCK_WORD.slow] = this.areAllSlow ? READINGS_BETWEEN_STOPS : this.tokens;
  }

  /** Returns the time that the readings since the offer have taken. */
  settle(page: Int32Array): number {
    const taken = takenReadings(page);
    this.watchingStops = taken < this.allowed ? 0 : this.watchingStops + 1;
    const slow = Math.min(this.areAllSlow ? taken : this.tokens, Math.max(0, taken - FIRST_QUICK_READINGS));
    if (!this.areAllSlow) this.emptyAt += slow * BUCKET.refillNs;
    return slow * READING_NS.slow + (taken - slow) * READING_NS.quick;
  }

  /** Whether the present offer also holds after stops without readings, but for the time and the busy period. */
  get isSteady(): boolean {
    return !this.areAllSlow && this.tokens >= READINGS_BETWEEN_STOPS && this.limit === READINGS_BETWEEN_STOPS;
  }

  private get limit(): number {
    const { from, until } = UNEVEN_STOPS;
    return this.watchingStops >= from && this.watchingStops < until ? 1 : READINGS_BETWEEN_STOPS;
  }
}

/** The guest can write to the page, so the count is bounded. */
export function takenReadings(page: Int32Array): number {
  return Math.min(READINGS_BETWEEN_STOPS, page[CLOCK_WORD.taken]! >>> 0);
}

/** Stands for the clock page at a call that the guest has answered, before which it has read no clock. */
export const UNREAD_PAGE = new Int32Array(CLOCK_WORD.clocks);
