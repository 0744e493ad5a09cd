// Sends the steady requests for as long as the scenario will, since a rate limit may allow many before it refuses one.

import type { Reach } from '@netreel/drill';
import { readLoad } from '@netreel/views';
import { type Requests, servedBy, targetKeys } from '../project/requests.js';
import { LASTING } from '../project/traffic.js';
import type { LabScript } from '../script/trial-lab.js';
import type { TrialView } from '../start/trial.js';

export interface Paced {
  readonly requests: readonly Requests[];
  /** So many requests also reach the servers that get few of them. */
  readonly reaches: readonly Reach[];
  readonly notes: readonly string[];
}

/** A drill needs a request at least every five seconds. */
const SLOWEST_RATE = '12/m';
const TOO_MANY_REQUESTS = /^HTTP 429\b/;

/** It may use up what a limit allows, so no request of a proof can follow it. */
export function* tryPace({ lab, log }: TrialView, all: readonly Requests[]): LabScript<Paced> {
  const limited = new Set<Requests['endpoint']>();
  const reaches: Reach[] = [];
  for (const { name, endpoint, path, rate } of all.filter((each) => each.path !== undefined)) {
    const workload = { name: `${name}-at-its-pace`, ...targetKeys(endpoint, path), rate, for: LASTING };
    const [result] = yield* lab.run({ workload });
    const load = readLoad(result!.stdout);
    if (load === undefined) continue;
    if (load.reasons.some((reason) => TOO_MANY_REQUESTS.test(reason))) limited.add(endpoint);
    reaches.push(log.ofWorkload(load, false, load.beganAt + 1));
  }
  return {
    requests: all.map((each) => (limited.has(each.endpoint) ? { ...each, rate: SLOWEST_RATE } : each)),
    reaches,
    notes: [...limited].map(
      (endpoint) =>
        `${servedBy(endpoint)} limits the rate of requests (status 429), so its steady requests have the lowest rate `
        + `that a drill takes, ${SLOWEST_RATE}. Short outages can fall between them.\n`
        + 'To see those, or if a drill still meets the limit, raise it for the lab, and then that rate.',
    ),
  };
}
