// Shares a search's faults among services, so that many replicas of one do not crowd out the others.

import type { Target } from './application.js';
import { roleOf } from './causes.js';

export const byService = (targets: readonly Target[]): Target[][] => [
  ...Map.groupBy(targets, ({ name }) => roleOf(name)).values(),
];

/** The targets, each so often that all services have about the same number of places. */
export function weighedByService(targets: readonly Target[]): Target[] {
  const services = byService(targets);
  const most = Math.max(...services.map(({ length }) => length));
  return targets.flatMap((target) =>
    new Array<Target>(Math.round(most / services.find((each) => each.includes(target))!.length)).fill(target),
  );
}

/** The replicas by which a service is larger than the smallest one. */
export function surplusOf(targets: readonly Target[]): Target[] {
  const services = byService(targets);
  const least = Math.min(...services.map(({ length }) => length));
  return services.flatMap((each) => each.slice(least));
}
