// How many failed connections are a reconnect storm, and no longer the echo of the scenario's own load.

import { type LabSpec, SECOND } from '@netreel/sim';
import { STORM_CHECK } from '@netreel/views';
import type { NamedCheck, Step } from '@netreel/world';

const CONNECTIONS_MIN = 1000;
const WITHIN_NS = 2 * SECOND;
/** A request may pass a proxy that tries several servers, and its client may repeat it. */
const CONNECTIONS_A_REQUEST = 10;

/** Empty without the check. */
export const stormLimitOf = (always: readonly NamedCheck[], steps: readonly Step[]): Pick<LabSpec, 'stormLimit'> =>
  always.some(({ name }) => name === STORM_CHECK) ? stormLimitBeside(steps) : {};

/** Empty beside a workload that has no rate, whose requests may fail at any speed. */
export function stormLimitBeside(steps: readonly Step[]): Pick<LabSpec, 'stormLimit'> {
  const intervals = steps.flatMap((step) => (step.kind === 'command' ? (step.workload?.intervalNs ?? []) : []));
  if (intervals.includes(0)) return {};
  const requests = intervals.reduce((sum, intervalNs) => sum + Math.ceil(WITHIN_NS / intervalNs), 0);
  return { stormLimit: { connections: CONNECTIONS_MIN + CONNECTIONS_A_REQUEST * requests, withinNs: WITHIN_NS } };
}
