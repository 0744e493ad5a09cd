// A token bucket, kept as the moment at which it is full again.

import { MICROSECOND, SECOND, type SimTime } from '@netreel/sim';
import type { Allowance } from './tables.js';

/** The kernel's scheduler takes and reports times in these ticks. */
export const TICK_NS = 64;

const down = (ns: number, unitNs: number): number => Math.floor(ns / unitNs) * unitNs;

/** tc hands a burst to the kernel as whole microseconds, in ticks. */
export function allowanceOf(bytesPerSecond: number, burstBytes: number): Allowance {
  return { bytesPerSecond, depthNs: down(down((burstBytes * SECOND) / bytesPerSecond, MICROSECOND), TICK_NS) };
}

/** The burst that tc derives from a depth, which may be less than what was typed. */
export function burstOf({ bytesPerSecond, depthNs }: Allowance): number {
  return Math.floor((bytesPerSecond * down(depthNs, MICROSECOND)) / SECOND);
}

/** It starts full. */
export class Bucket {
  private fullAt: SimTime = 0;

  constructor(public allowance: Allowance) {}

  /** From this moment on it is not in debt. */
  get solventAt(): SimTime {
    return this.fullAt - this.allowance.depthNs;
  }

  /** Negative in debt. */
  tokensNs(now: SimTime): number {
    return Math.min(this.allowance.depthNs, now - this.solventAt);
  }

  /** Pays for a frame, if need be by a debt. */
  charge(sizeBytes: number, now: SimTime): void {
    this.fullAt = Math.max(this.fullAt, now) + this.costNs(sizeBytes);
  }

  /** Pays for a frame only if it holds enough, as a policer does. */
  admits(sizeBytes: number, now: SimTime): boolean {
    if (this.tokensNs(now) < this.costNs(sizeBytes)) return false;
    this.charge(sizeBytes, now);
    return true;
  }

  private costNs(sizeBytes: number): number {
    return Math.floor((sizeBytes * SECOND) / this.allowance.bytesPerSecond);
  }
}
