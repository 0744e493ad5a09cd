// How far a container's log has been read. Lines have the times of their host's clock, which can be set back.

import type { Line } from '@netreel/clone';

/** A container's two streams reach the log a little out of order. */
const SKEW_MS = 1_000;

export class LogPosition {
  /** By the host's clock: no unread line is older. */
  private nextMs: number;
  /** The time of the last line that was read, by the host's clock as it was set then. */
  private lastMs: number | undefined;
  /** In the recording's time: no unread line is older, although it has a time from before a step forward. */
  private floorMs = 0;

  /** `readMs` is in the recording's time, and `offsetMs` is how far the host's clock is ahead of that. */
  constructor(
    private readMs: number,
    private offsetMs: number,
  ) {
    this.nextMs = readMs + offsetMs;
  }

  /** The time from which to request lines. That includes the last one read, which shows where the new ones begin. */
  sinceMs(offsetMs: number): number {
    if (offsetMs > this.offsetMs) this.floorMs = this.readMs;
    else this.nextMs += offsetMs - this.offsetMs;
    this.offsetMs = offsetMs;
    return Math.min(this.nextMs, this.lastMs ?? Infinity);
  }

  /** The new ones of `lines`, in the recording's time. */
  advance(lines: readonly Line[], nowMs: number): Line[] {
    const known = lines.map(({ atMs }) => atMs).lastIndexOf(this.lastMs ?? NaN);
    const fresh = lines.slice(known + 1).filter(({ atMs }) => atMs >= this.nextMs);
    const last = fresh.at(-1);
    if (last !== undefined) {
      const near = fresh.map(({ atMs }) => atMs).filter((atMs) => atMs < last.atMs + SKEW_MS);
      [this.lastMs, this.nextMs] = [last.atMs, Math.max(...near) + 1];
    }
    this.readMs = nowMs;
    return fresh.map(({ atMs, text }) => ({
      atMs: Math.min(nowMs, Math.max(this.floorMs, atMs - this.offsetMs)),
      text,
    }));
  }
}
