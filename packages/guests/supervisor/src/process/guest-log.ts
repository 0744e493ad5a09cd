// The digest of a process's system calls, which the history gets now and then.

import { CallLog, type CallTrail } from '@netreel/process';
import { NEVER, SECOND, type SimTime } from '@netreel/sim';
import { callName } from '../abi/call-numbers.js';
import type { GuestThread } from './guest-thread.js';

/** What is counted like a call, in the place of its number. */
export const STOP = { spin: -1, instruction: -2, fault: -3, stall: -4 } as const;

const STOP_NAMES: readonly string[] = ['a spin', 'an instruction that reads the machine', 'a fault', 'a stall'];
const MARK_INTERVAL_NS = SECOND;
const TRAIL_CALLS_MAX = 8192;
const TRAIL_NAMES_MAX = 256;

/** Each mark also has a trail of the single calls. */
export class GuestLog extends CallLog {
  private earliestMark: SimTime = 0;
  private checks: number[] = [];
  /** The places of call numbers among the trail's names. */
  private readonly places = new Map<number, number>();

  /** When the calls so far are to be marked. */
  get markAt(): SimTime {
    return this.checks.length === 0 ? NEVER : this.earliestMark;
  }

  /** Adds who made which call, when, and with which result. Other registers are left out: they may hold what CPUID
   * said about the real core. */
  call(thread: GuestThread, number: number, result: number): void {
    const { places, checks } = this;
    this.moment(thread.container.clock.now);
    this.moment(result);
    this.number((thread.tid << 10) ^ number);
    let place = places.get(number);
    if (place === undefined) places.set(number, (place = places.size));
    checks.push(place, this.value & 0xff);
    if (checks.length === 2 * TRAIL_CALLS_MAX || places.size === TRAIL_NAMES_MAX) this.markNow();
  }

  /** Adds bytes that the present call writes. */
  content(bytes: Uint8Array): void {
    this.bytes(bytes);
    this.calls--;
  }

  /** Changes the digest when a call begins to wait. Records of charges and limits name a stop by the digest before it,
   * which would otherwise also be that of the next thread's stop. */
  waits(): void {
    this.stepEnded();
  }

  markAtIntervals(now: SimTime): void {
    if (now < this.markAt) return;
    this.earliestMark = now + MARK_INTERVAL_NS;
    this.markNow();
  }

  protected override takeTrail(): CallTrail {
    const names = [...this.places.keys()].map((number) => STOP_NAMES[~number] ?? callName(number));
    const trail = { callNames: names.join(), callChecks: new Uint8Array(this.checks) };
    this.checks = [];
    this.places.clear();
    return trail;
  }
}
