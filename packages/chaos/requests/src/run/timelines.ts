// What the slowest and the failed requests of a recorded run have waited for.

import { type Outcome, watchCalls } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { Timelines, conclusionOf, namedTimelines, suspectedStarts } from '@netreel/views';
import type { Scenario } from '@netreel/world';

/** Whether a failed check may be about a latency. */
export const failsInTime = ({ availability = [] }: Scenario, { checks }: Outcome): boolean =>
  conclusionOf(checks).failed.some(
    ({ kind }) =>
      kind === 'measure'
      || (kind === 'availability' && availability.some(({ mostNs }) => Object.keys(mostNs).length > 0)),
  );

/** Executes the run once more, if it has a workload. The scenario's steps name the workloads. */
export async function withTimelines(journal: Journal, outcome: Outcome, scenario?: Scenario): Promise<Outcome> {
  if (outcome.workloads === undefined) return outcome;
  const steps = [...(scenario?.steps ?? []), ...(scenario?.meanwhile ?? [])];
  const timelines = new Timelines(suspectedStarts(outcome.checks));
  await watchCalls(journal, outcome.run, [timelines]);
  return { ...outcome, timelines: namedTimelines(timelines.all(), steps) };
}
