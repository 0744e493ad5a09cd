// Plays windows of a replay that is longer than the work, the roughest first.

import { planOf } from '@netreel/schedules';
import type { Strategy } from './strategy.js';

export function history(): Strategy {
  let played = 0;
  return {
    learn({ schedules }) {
      played += schedules.filter(({ strategy }) => strategy === 'history').length;
    },
    planner({ windows, interleaving }) {
      const before = played;
      // A fine interleaving moves the work, and the windows would not follow it.
      return ({ numberInGeneration }) =>
        windows === undefined || interleaving !== undefined || numberInGeneration === undefined
          ? undefined
          : planOf(windows.stepsOf(windows.ofTurn(before + numberInGeneration)));
    },
  };
}
