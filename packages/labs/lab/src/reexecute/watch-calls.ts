// The calls between the services of a recorded run. No history holds them, so the run is executed again.

import { type CallSink, CallWatch } from '@netreel/host';
import type { Journal } from '@netreel/runtime';
import { isOutcome } from '../outcome.js';
import { readReplayPlan } from './recorded-inputs.js';
import { Reexecution } from './reexecution.js';

export async function watchCalls(journal: Journal, run: string, sinks: readonly CallSink[]): Promise<void> {
  const summary = await journal.summary(run);
  const reexecution = new Reexecution(await readReplayPlan(journal, run));
  const { maker, world } = reexecution;
  try {
    const watch = CallWatch.add(maker, world.machines, sinks);
    reexecution.runUntil(Infinity);
    watch.end(Math.max(world.until, isOutcome(summary) ? summary.virtualNs : 0));
  } finally {
    maker.close();
  }
}
