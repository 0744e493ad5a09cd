// The real times that a replay covers, from its manifest alone.

import type { RunManifest } from '@netreel/runtime';
import { DEFAULT_EPOCH_SECONDS, type LabSpec, MILLISECOND, SECOND, type SimTime } from '@netreel/sim';

const FIRST_STEP = /at: ([\d.]+)s\s+phase: recording$/m;

/** Undefined unless the run is a replay. Those of release 0.6.0 have no `changes`. */
export function replayBeganMs({ lab, scenario }: RunManifest): number | undefined {
  const { clone, epochSeconds = DEFAULT_EPOCH_SECONDS } = lab as unknown as LabSpec;
  const isReplay = clone !== undefined && (clone.changes !== undefined || FIRST_STEP.test(scenario));
  return isReplay ? epochSeconds * 1000 : undefined;
}

/** The moment at which a replay has built its first state. */
export const replayFrom = ({ scenario }: RunManifest): SimTime =>
  Math.round(Number(FIRST_STEP.exec(scenario)?.[1] ?? 0) * SECOND);

/** Says in local time what a replay covers. Undefined for any other run. */
export function replayCoverage(manifest: RunManifest, until: SimTime): string | undefined {
  const beganMs = replayBeganMs(manifest);
  if (beganMs === undefined) return undefined;
  const [first, last] = [replayFrom(manifest), until].map((at) =>
    new Date(beganMs + at / MILLISECOND).toLocaleString('sv'),
  );
  return `that time is outside the replay ${manifest.run}, which covers ${first} to ${last}`;
}
