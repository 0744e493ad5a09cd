// The keys `disk` and `service-times`.

import type { LabSpec, ServiceTime } from '@netreel/sim';
import { readSize } from '@netreel/text';
import { z } from 'zod';
import { withoutUndefined } from '../source/checked.js';
import { readDistribution } from '../distribution/read.js';
import { drawnTime } from '../distribution/shape.js';
import { unsyncedFate } from '../faults/keys.js';
import type { ScenarioSource } from '../source/position.js';
import { duration, text, whole } from '../values.js';

const WORKERS_MAX = 10_000;

const bytesPerSecond = text
  .transform((given) => Number(readSize(/^(.*(?:B|ytes?)) ?\/ ?s(?:ec)?$/.exec(given.trim())?.[1] ?? '')))
  .refine((bytes) => bytes >= 1000, 'expected bytes a second from 1kB/s, such as 100MB/s');

export const diskShape = z.strictObject({
  unsynced: unsyncedFate
    .optional()
    .describe(
      'What a power loss does to unsynced writes, unless it says: lost, data-lost, kept, torn or random '
        + '(default: lost)',
    ),
  sync: drawnTime.optional().describe('How long a sync takes: a time or a distribution (default: no time)'),
  rate: bytesPerSecond.optional().describe('How fast a disk writes, such as 100MB/s (default: no limit)'),
});

const serviceTime = z.strictObject({
  time: drawnTime.describe('How long a worker takes for a request: a time or a distribution'),
  workers: whole(1, WORKERS_MAX).default(1).describe('How many requests a container serves at once (default: 1)'),
});

export const serviceTimesShape = z.record(
  z.string(),
  duration.transform((time) => ({ time, workers: 1 })).or(serviceTime),
);

export function serviceTimesOf(
  source: ScenarioSource,
  given: z.output<typeof serviceTimesShape>,
): Record<string, ServiceTime> {
  return Object.fromEntries(
    Object.entries(given).map(([name, { time, workers }]) => [
      name,
      { timeNs: readDistribution(source, ['service-times', name, 'time'], time), workers },
    ]),
  );
}

export function diskOf(
  source: ScenarioSource,
  { unsynced, sync, rate }: z.output<typeof diskShape> = {},
): Pick<LabSpec, 'unsynced' | 'diskSpeed'> {
  const syncNs = sync && readDistribution(source, ['disk', 'sync'], sync);
  const diskSpeed = withoutUndefined({ syncNs, bytesPerSecond: rate });
  return { ...(unsynced && { unsynced }), ...((sync ?? rate) !== undefined && { diskSpeed }) };
}
