// Wrong clocks of a host.

import { type Machine, type Ticket, recordOf, writeDuration } from '@netreel/sim';
import { hostEvents } from '../../records.js';
import type { Declarations } from './declaration.js';
import { percent, signed } from './spelling.js';

export type ClockEffect =
  /** Its clock shows `ratePpm` millionths of the time that passes. */
  | { readonly kind: 'clock'; readonly ratePpm: number }
  /** Its wall clock is ahead by `stepNs`, or behind if that is negative. */
  | { readonly kind: 'date'; readonly stepNs: number }
  /** Its wall clock is wrong by `stepNs` for `periodNs`, then right for as long, and so on. */
  | { readonly kind: 'strobe'; readonly stepNs: number; readonly periodNs: number };

export const CLOCK_EFFECTS: Declarations<ClockEffect> = {
  clock: {
    words: ({ ratePpm }) => `clock at ${percent(ratePpm)}`,
    size: ({ ratePpm }) => percent(ratePpm),
    written: ({ ratePpm }) => ({ clock: percent(ratePpm) }),
    isHostWide: ({ ratePpm }) => ratePpm !== 1_000_000,
    isBearable: true,
    canSilence: true,
  },
  date: {
    words: ({ stepNs }) => `date ${offsetText(stepNs)}`,
    size: ({ stepNs }) => signed(stepNs),
    written: ({ stepNs }) => ({ date: signed(stepNs) }),
    begin({ stepNs }, { machine }) {
      stepWallClock(machine, stepNs);
      return () => stepWallClock(machine, -stepNs);
    },
    isHostWide: ({ stepNs }) => stepNs !== 0,
    isBearable: true,
    canSilence: true,
  },
  strobe: {
    words: ({ stepNs, periodNs }) => `date ${offsetText(stepNs)} and right in turn, ${writeDuration(periodNs)} each`,
    size: ({ stepNs }) => signed(stepNs),
    written: ({ stepNs, periodNs }) => ({ strobe: signed(stepNs), period: writeDuration(periodNs) }),
    begin({ stepNs, periodNs }, { machine }) {
      let isWrong = false;
      let next: Ticket;
      const jump = (): void => {
        isWrong = !isWrong;
        stepWallClock(machine, isWrong ? stepNs : -stepNs);
        next = machine.schedule(machine.trueNow() + periodNs, { outside: true, fire: jump }, undefined);
      };
      jump();
      return () => {
        machine.cancel(next);
        if (isWrong) stepWallClock(machine, -stepNs);
      };
    },
    isHostWide: true,
    isBearable: true,
    canSilence: true,
  },
};

const offsetText = (stepNs: number): string => `${writeDuration(Math.abs(stepNs))} ${stepNs < 0 ? 'behind' : 'ahead'}`;

function stepWallClock(machine: Machine, stepNs: number): void {
  machine.emit(recordOf(hostEvents, { type: 'WallClockStepped', byNs: Math.abs(stepNs), back: stepNs < 0 }));
}
