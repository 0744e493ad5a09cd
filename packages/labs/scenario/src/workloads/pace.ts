// The keys that say when a workload without operations sends its requests.

import { writeDrawnTime } from '@netreel/load';
import type { TimeDistribution } from '@netreel/sim';
import { singleQuoted } from '@netreel/text';
import type { z } from 'zod';
import type { Path } from '../source/checked.js';
import { readDistribution } from '../distribution/read.js';
import { distributionShape, drawnTime } from '../distribution/shape.js';
import type { ScenarioSource } from '../source/position.js';
import { oneOf } from '../values.js';

export const DEFAULT_RATE = '10/s';

export const paceKeys = {
  arrivals: oneOf(['even', 'poisson'])
    .or(distributionShape)
    .optional()
    .describe('even, poisson, or in place of rate a distribution of the gaps (default: even, or poisson if measured)'),
  think: drawnTime.optional().describe('With clients: how long each waits before a request; a time or a distribution'),
};

/** These keys time the requests themselves. */
const OWN_TIMING = ['clients', 'sparse', 'checkpoints', 'test', 'commands', 'timeline'] as const;

interface Written
  extends z.output<z.ZodObject<typeof paceKeys>>, Partial<Record<(typeof OWN_TIMING)[number], unknown>> {
  readonly name: string;
  readonly rate?: string | undefined;
  readonly clients?: number | undefined;
}

export interface Pace {
  /** For the program `load`. */
  readonly options: string;
  /** Of the time between two requests, where that replaces the rate. */
  readonly gaps?: TimeDistribution;
}

export const ownTimingOf = (workload: Written): string | undefined =>
  OWN_TIMING.find((key) => workload[key] !== undefined);

export function readPace(source: ScenarioSource, path: Path, workload: Written): Pace {
  const { name, rate, clients, arrivals = 'even', think } = workload;
  const other = workload.arrivals === 'even' && clients === undefined ? undefined : ownTimingOf(workload);
  if (workload.arrivals !== undefined && other !== undefined) {
    throw source.error([...path, 'arrivals'], `a workload has either arrivals or ${other}`);
  }
  const steady = clients === undefined ? `--rate ${rate ?? DEFAULT_RATE}` : `--concurrency ${clients}`;
  if (think !== undefined) {
    if (clients === undefined) throw source.error([...path, 'think'], 'think needs clients, such as clients: 10');
    const time = readDistribution(source, [...path, 'think'], think);
    return { options: `${steady} --name ${name} --think ${singleQuoted(writeDrawnTime(time))}` };
  }
  if (arrivals === 'even') return { options: steady };
  if (arrivals === 'poisson') return { options: `${steady} --name ${name} --arrivals poisson` };
  if (rate !== undefined)
    throw source.error([...path, 'rate'], 'a distribution of arrivals sets the rate; remove rate');
  const gaps = readDistribution(source, [...path, 'arrivals'], arrivals);
  return { options: `--name ${name} --arrivals ${singleQuoted(writeDrawnTime(gaps))}`, gaps };
}

type Measures = Readonly<Record<string, { readonly workload?: string; readonly take?: string | undefined }>>;

/** The workloads whose arrivals are Poisson by default. One that only times an outage is more exact if it is even. */
export function poissonWorkloadsOf(measures: Measures = {}): string[] {
  return Object.values(measures).flatMap(({ workload = [], take }) =>
    take?.trim().toLowerCase() === 'longest-gap' ? [] : workload,
  );
}
