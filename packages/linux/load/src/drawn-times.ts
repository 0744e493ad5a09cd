// The values of `--arrivals` and `--think`: a time, or a distribution as the JSON that a scenario's reader writes.

import { type TimeDistribution, parseDuration, writeDuration } from '@netreel/sim';

/** Above that of any two times that a scenario can state. */
const SIGMA_MAX = 20;

export const writeDrawnTime = (time: TimeDistribution): string =>
  typeof time === 'number' ? writeDuration(time) : JSON.stringify(time);

/** Undefined for a text that `writeDrawnTime` cannot have written. */
export function readDrawnTime(text: string): TimeDistribution | undefined {
  if (!text.startsWith('{')) return parseDuration(text);
  try {
    const distribution = JSON.parse(text) as Exclude<TimeDistribution, number>;
    return isSound(distribution) ? distribution : undefined;
  } catch {
    return undefined;
  }
}

function isSound(given: Exclude<TimeDistribution, number>): boolean {
  if (given.kind === 'exponential') return isTime(given.meanNs);
  if (given.kind === 'uniform') return isTime(given.minNs) && isTime(given.maxNs);
  if (given.kind === 'log-normal') return isTime(given.medianNs) && Math.abs(given.sigma) <= SIGMA_MAX;
  return given.kind === 'samples' && given.samplesNs.length > 0 && given.samplesNs.every(isTime);
}

const isTime = (ns: number): boolean => Number.isSafeInteger(ns) && ns >= 0;
