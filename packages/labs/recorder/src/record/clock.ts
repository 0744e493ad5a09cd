// The time of a recording runs steadily, whatever is done to the wall clock. So frames stay in order, and an outage
// keeps its length. A recording notes how far the wall clock is from that time, and a replay adds the difference.

import { uptime } from 'node:os';

export interface ClockSetting {
  /** How far the wall clock is ahead of the recording's time. */
  readonly offsetMs: number;
  /** When it was set, in the recording's time. */
  readonly sinceMs: number;
  /** It was set back between two recorders, perhaps by more than the offset shows. */
  readonly isLowerBound?: boolean;
}

export interface SystemClocks {
  wallMs(): number;
  /** Stands still while the machine is suspended. */
  monotonicMs(): number;
  /** Goes on while the machine is suspended, but is coarse and costs more to read. */
  uptimeMs(): number;
}

/** Smaller steps add up until they reach this. */
const STEP_MS_MIN = 2_000;

const SYSTEM: SystemClocks = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  uptimeMs: () => uptime() * 1000,
};

export class RecorderClock {
  /** Undefined while the wall clock has never been set. */
  setting: ClockSetting | undefined;
  private baseMs: number;
  private suspendedMs: number;

  /** `past` is the end of the folder's recording, in the recording's time. */
  constructor(
    past: { readonly atMs: number | undefined; readonly clock: ClockSetting | undefined },
    private readonly onStep: (byMs: number) => void,
    private readonly system = SYSTEM,
  ) {
    const wallMs = system.wallMs();
    const expectedMs = wallMs - (past.clock?.offsetMs ?? 0);
    const startMs = Math.max(expectedMs, (past.atMs ?? -Infinity) + 1);
    this.setting =
      startMs - expectedMs < STEP_MS_MIN
        ? past.clock
        : { offsetMs: wallMs - startMs, sinceMs: startMs, isLowerBound: true };
    this.baseMs = startMs - system.monotonicMs();
    this.suspendedMs = system.uptimeMs() - system.monotonicMs();
  }

  readonly now = (): number => {
    const { system } = this;
    const steadyMs = (): number => Math.round(this.baseMs + system.monotonicMs());
    const stepMs = (): number => system.wallMs() - steadyMs() - (this.setting?.offsetMs ?? 0);
    if (Math.abs(stepMs()) < STEP_MS_MIN) return steadyMs();
    // The time of a suspension has really passed.
    const sleptMs = system.uptimeMs() - system.monotonicMs() - this.suspendedMs;
    if (sleptMs >= STEP_MS_MIN / 2)
      [this.baseMs, this.suspendedMs] = [this.baseMs + sleptMs, this.suspendedMs + sleptMs];
    const byMs = stepMs();
    if (Math.abs(byMs) >= STEP_MS_MIN) {
      this.setting = { offsetMs: (this.setting?.offsetMs ?? 0) + byMs, sinceMs: steadyMs() };
      this.onStep(byMs);
    }
    return steadyMs();
  };
}

/** `set back by 60 s`. */
export const stepText = (byMs: number, isLowerBound = false): string =>
  `set ${byMs < 0 ? 'back' : 'forward'} by ${isLowerBound ? 'at least ' : ''}${Math.round(Math.abs(byMs) / 1000)} s`;
