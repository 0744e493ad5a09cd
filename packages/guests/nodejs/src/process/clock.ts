// What a program sees of time. None passes while it computes, so that one which watches the clock until it shows
// another time would wait for ever: after many looks at one moment each further one takes time, which the program then
// spends.

import { epochSeconds, type SimTime } from '@netreel/sim';
import type { Sys } from '@netreel/process';
import type { Work } from './work.js';

const LOOKS_FREE = 10_000;
/** What a look takes, and by which part of all that was spent it is longer: loops of a minute end as soon as ones of a
 * second, nearly. */
const LOOK_NS = 1000;
const GROWTH = 4096;

export class Clock {
  readonly startedAt: SimTime;
  /** Time that was spent looking, and has not passed yet. */
  aheadNs = 0;
  /** That of the thread which runs, where computing is measured. It then moves the clock, and looks do not. */
  work: Work | undefined = undefined;
  private looks = 0;
  private lookedAt: SimTime = -1;

  /** `looked` hears of each look. */
  constructor(
    private readonly sys: Sys,
    private readonly looked: () => void,
  ) {
    this.startedAt = sys.now();
  }

  now(): SimTime {
    const now = this.sys.now();
    if (this.work !== undefined) return this.work.timeAt(now + this.aheadNs);
    if (now !== this.lookedAt) {
      this.lookedAt = now;
      this.looks = 0;
    }
    if (++this.looks > LOOKS_FREE) {
      this.aheadNs += LOOK_NS + Math.floor(this.aheadNs / GROWTH);
      this.looked();
    }
    return now + this.aheadNs;
  }

  /** The program stands still for so long, and lets nothing of its own happen meanwhile. */
  sleep(ms: number): void {
    this.aheadNs += Math.round(ms * 1e6);
    this.looked();
  }

  /** Since the program began, in whole milliseconds: libuv's clock. */
  get loopMs(): number {
    return Math.floor((this.now() - this.startedAt) / 1e6);
  }

  /** When a wait for that time of {@link loopMs} ends if it begins now. libuv waits for whole milliseconds. */
  wakeUpFor(loopMs: number): SimTime {
    return this.startedAt + loopMs * 1e6 + ((this.sys.now() - this.startedAt) % 1e6);
  }

  /** {@link loopMs} with its fractions. */
  get preciseMs(): number {
    return (this.now() - this.startedAt) / 1e6;
  }

  /** Seconds since 1970 at a moment. */
  epochAt(at: SimTime): number {
    return epochSeconds() + this.sys.wallTime(at) / 1e9;
  }

  /** `Date.now()`. */
  get epochMs(): number {
    return epochSeconds() * 1000 + Math.floor(this.sys.wallTime(this.now()) / 1e6);
  }
}
