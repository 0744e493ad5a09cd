// Finds the real program that keeps the processor busy while virtual time hardly moves.

import type { RunObserver } from '@netreel/lab';
import { MILLISECOND, type SimTime, formatTime } from '@netreel/sim';

type CpuSample = Parameters<NonNullable<RunObserver['computed']>>[1];

/** A program is busy once it has used this much more CPU time than `SLOWDOWN` times the virtual time. */
const EXCESS_MS = 1000;
const SLOWDOWN = 5;

export class BusyPrograms {
  private readonly uses = new Map<string, { readonly since: SimTime; cpuMs: number }>();

  /** Returns a progress line if the sample's program is busy. */
  add(container: string, { at, program, cpuMs }: CpuSample): string | undefined {
    const name = `${container}'s program ${program}`;
    const use = this.uses.get(name) ?? { since: at, cpuMs: 0 };
    use.cpuMs += cpuMs;
    const virtualMs = (at - use.since) / MILLISECOND;
    const excessMs = use.cpuMs - SLOWDOWN * virtualMs;
    this.uses.set(name, excessMs < 0 ? { since: at, cpuMs } : use);
    if (excessMs < EXCESS_MS) return undefined;
    return `${formatTime(at)}  ${name} is busy: ${Math.floor(use.cpuMs / 1000)} s of CPU in ${
      Math.round(virtualMs)} virtual ms`;
  }
}
