// Reads what a recording has measured on the paths between its machines.

import { recordedUntilMs } from '../stretch.js';
import { WallTimeView } from '../wall-time.js';
import type { Measurement, Path, StoredPath } from './path-log.js';

export type PathSample = Path & Measurement;

/** A sample is written within this time after it began. */
const DELAY_MS = 120_000;

/** In the order of their times, which are by the wall clock. It holds one segment in memory at a time. */
export function* readPathSamples(folder: string): Generator<PathSample> {
  const view = new WallTimeView(folder, recordedUntilMs(folder));
  let waiting: PathSample[] = [];
  for (const { atMs, paths } of view.framesIn(view.segments)) {
    if (paths === undefined) continue;
    const all = [...waiting, ...paths.flatMap(samplesOf)].sort((a, b) => a.atMs - b.atMs);
    waiting = all.filter((sample) => sample.atMs >= atMs - DELAY_MS);
    yield* all.slice(0, all.length - waiting.length);
  }
  yield* waiting;
}

const samplesOf = ({ samples, ...path }: StoredPath): PathSample[] =>
  samples.map(([atMs, durationMs, sent, lost, roundTripMs, answerMs]) => ({
    atMs,
    durationMs,
    ...path,
    sent,
    lost,
    ...(typeof roundTripMs === 'number' && { roundTripMs }),
    ...(typeof answerMs === 'number' && { answerMs }),
  }));
