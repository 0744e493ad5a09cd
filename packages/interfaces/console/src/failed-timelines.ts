// Inside the packet thread: what a failed request has waited for.

import { CallWatch } from '@netreel/host';
import { Reexecution, type ReplayPlan } from '@netreel/lab';
import type { SimTime } from '@netreel/sim';
import { Timelines, type WatchedTimeline } from '@netreel/views';
import { STRETCH_NS } from './trace-packets.js';

/** Re-executes the run until a request that was due at that moment has failed. */
export function failedTimelines(plan: ReplayPlan, dueAt: SimTime): WatchedTimeline[] {
  const timelines = new Timelines([dueAt], 0);
  const found = () => timelines.all().filter(({ failure }) => failure !== undefined);
  const copy = new Reexecution(plan);
  try {
    CallWatch.add(copy.maker, copy.world.machines, [timelines]);
    for (let until = dueAt; copy.runUntil(until) && found().length === 0; until += STRETCH_NS);
    return found();
  } finally {
    copy.maker.close();
  }
}
