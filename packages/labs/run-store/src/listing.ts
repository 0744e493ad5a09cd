// One row of `netreel ls`. A store keeps it beside each run, so that listing downloads no history.

import type { RunManifest } from '@netreel/runtime';

export interface RunListing {
  readonly run: string;
  readonly name: string;
  readonly createdAt: string;
  readonly seed: number;
  readonly mode: string;
  readonly verdict: string;
  /** The number of undecided checks; absent for none. Their texts may hold secrets. */
  readonly undecided?: number;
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
  const { checks } = (summary ?? {}) as { readonly checks?: unknown };
  const undecided = Array.isArray(checks) ? checks.filter((check) => 'undecided' in Object(check)).length : 0;
  return {
    run,
    name,
    createdAt,
    seed,
    mode,
    verdict,
    ...(undecided > 0 && { undecided }),
    virtualNs,
    events,
    history,
    ...(variables && { variables }),
  };
}
