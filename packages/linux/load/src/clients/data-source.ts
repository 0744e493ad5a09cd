// Says where a workload finds its data, so that its judge can tell which other workloads use the same data.

import type { DataSource } from '@netreel/checkers';
import type { ClientsPlan } from './plan.js';

/** `place` is where the clients run; undefined for a test's own process. */
export function dataSourceOf({ operations, targets, recoverNs }: ClientsPlan, place: string | undefined): DataSource {
  const read = operations.find(({ type }) => type === 'read');
  if (read === undefined || place === undefined) return { recoverNs };
  return { identity: JSON.stringify([place, targets, read.transport]), recoverNs };
}
