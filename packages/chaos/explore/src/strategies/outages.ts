// Takes each server away from its clients in the three plainest ways. A search begins with these.

import { outagePlans } from '@netreel/schedules';
import type { Strategy } from './strategy.js';

export const outages = (): Strategy => ({
  planner({ budget }) {
    const plans = outagePlans(budget);
    return ({ number }) => (number === undefined ? undefined : plans[number]);
  },
});
