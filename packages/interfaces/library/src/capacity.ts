// The service times and the disks of a test's lab.

import { readTextFile } from '@netreel/scenario';
import { type Duration, nanosecondsOf } from './duration.js';

/** A fixed time, or one that is drawn for each event. The path of a file of samples counts from the working folder. */
export type TimeDistribution =
  | Duration
  | { readonly exponential: Duration }
  | { readonly uniform: readonly [Duration, Duration] }
  | { readonly logNormal: { readonly median: Duration; readonly p99: Duration } }
  | { readonly logNormal: { readonly mean: Duration; readonly deviation: Duration } }
  | { readonly samples: readonly Duration[] }
  | { readonly samples: string; readonly column?: string; readonly unit?: string };

/**
 * An option as a scenario writes it. The files that it names are added to `files`.
 * @internal
 */
export function capacityKey(path: string, given: unknown, files: Record<string, string>): unknown {
  if (typeof given === 'number') return `${nanosecondsOf(path, given)}ns`;
  if (typeof given !== 'object' || given === null) return given;
  if (Array.isArray(given)) return given.map((each) => capacityKey(path, each, files));
  // The keys at the top are the names of servers.
  const isInner = path.includes('.');
  if (isInner && 'samples' in given && typeof given.samples === 'string')
    files[given.samples] = readTextFile(given.samples);
  return Object.fromEntries(
    Object.entries(given).map(([key, value]) => {
      const isPlain = isInner && (key === 'workers' || 'unit' in given);
      return [
        isInner && key === 'logNormal' ? 'log-normal' : key,
        isPlain ? value : capacityKey(`${path}.${key}`, value, files),
      ];
    }),
  );
}
