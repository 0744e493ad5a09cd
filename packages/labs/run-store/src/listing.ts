// One row of `netreel ls`. A store keeps it beside each run, so that listing downloads no history.

import type { RunManifest } from '@netreel/runtime';

export interface RunListing {
  readonly run: string;
  readonly name: string;
  readonly createdAt: string;
  readonly seed: number;
  readonly mode: string;
  readonly verdict: string;
  readonly virtualNs: number;
  readonly events: number;
  /** Empty for a run that has not ended. */
  readonly history: string;
  readonly variables?: RunManifest['variables'];
}

/** `summary`: as the journal keeps it. */
export function listingOf(manifest: RunManifest, summary: unknown): RunListing {
  const { run, name, createdAt, seed, mode, variables } = manifest;
  const { verdict = 'unfinished', virtualNs = 0, events = 0, history = '' } = (summary ?? {}) as Partial<RunListing>;
  return { run, name, createdAt, seed, mode, verdict, virtualNs, events, history, ...(variables && { variables }) };
}
