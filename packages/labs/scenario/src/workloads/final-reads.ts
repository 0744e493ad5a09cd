// Gives a checked workload more time for its final reads.

import { writeDuration } from '@netreel/sim';
import { RECOVER_NS } from './clients-plan.js';
import { duration } from '../values.js';
import { hasOperations } from './shape.js';

/** The written workload, with `recover` raised to `leastNs`. One without operations stays as it is. */
export function withFinalReads<Written extends Readonly<Record<string, unknown>>>(
  workload: Written,
  leastNs = 0,
): Written {
  const ownNs = duration.safeParse(workload['recover']).data ?? RECOVER_NS;
  return hasOperations(workload) && leastNs > ownNs ? { ...workload, recover: writeDuration(leastNs) } : workload;
}
