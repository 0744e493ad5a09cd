// Processes that only sleep and then end, as those of thousands of containers do. What one is made of goes until
// somebody turns to it: all of that follows from what it was started with.

import type { SimTime, Ticket } from '@netreel/sim';
import type { ProcessOrigin } from './contract.js';
import type { Process } from './process.js';

export class Resting {
  /** Once somebody turned to it. */
  process: Process | undefined = undefined;
  /** None: it sleeps for ever. */
  alarm: Ticket | undefined = undefined;

  constructor(readonly pid: number, readonly pidns: string, readonly origin: ProcessOrigin,
    readonly startedAt: SimTime) {}
}
