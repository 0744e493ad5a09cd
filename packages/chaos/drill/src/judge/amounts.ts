// Durations and counts in sentences.

import { MILLISECOND, SECOND } from '@netreel/sim';

/** A duration for reports: `40ms`, `0.4s`, `12s`. */
export function roughly(ns: number): string {
  if (ns > 0 && ns < 95 * MILLISECOND) return `${Math.ceil(ns / MILLISECOND)}ms`;
  return `${Number((ns / SECOND).toFixed(ns < 10 * SECOND ? 1 : 0))}s`;
}
