// What a search may do to a scenario: the key `explore` of its file.

import { DRIVERS, OPERATION_KINDS, type Pattern } from '@netreel/schedules';
import { z } from 'zod';
import { FAULT_PATTERNS, PATTERNS_FOR_PROGRAMS } from '../faults/kinds.js';
import { SITE_PATTERNS } from '../faults/sites.js';
import { duration, flag, names, oneOf, share, whole } from '../values.js';

/** All that `explore.kinds` can name. */
export const PATTERNS: readonly Pattern[] = [...FAULT_PATTERNS, ...SITE_PATTERNS, ...PATTERNS_FOR_PROGRAMS];

/** Both ends belong to it; one value alone is both. */
const rangeOf = (value: z.ZodType<number>) =>
  z.union([value.transform((each): [number, number] => [each, each]), z.tuple([value, value])])
    .transform(([least, most]): readonly [number, number] => [least, most])
    .refine(([least, most]) => least <= most, 'a range must begin with the smaller value');

export const exploreShape = z.strictObject({
  faults: rangeOf(whole(0, 1000)).default([1, 6]).describe('Number of faults and operations in a run'),
  between: rangeOf(duration).optional()
    .describe('When they begin (default: the first half of the longest wait, or of a workload in it)'),
  lasting: rangeOf(duration).optional()
    .describe('Duration of a fault (default: 1s to 20s; for programs, up to the quiet phase)'),
  quiet: duration.optional()
    .describe('Time without faults before the final steps (default: a third of the wait, and 2m more if they fail)'),
  targets: names.optional()
    .describe('Containers, services or KEY=VALUE labels that may be hit (default: all that do not judge the run)'),
  hosts: names.optional().describe('Hosts that may be hit, with their containers (default: all)'),
  clocks: z.strictObject({
    step: duration.optional().describe('Largest step of a host\'s date, forwards or back'),
    drift: share.refine((ppm) => ppm <= 900_000, 'a drift of 90% at most').optional()
      .describe('Largest error of a clock\'s rate, such as 1%'),
  }).optional().describe('Wrong clocks that the programs claim to survive (default: none)'),
  kinds: z.array(oneOf(PATTERNS.map(({ name }) => name))).optional()
    .describe('Kinds of faults (default: those for programs if there are any, else those for hosts)'),
  operations: z.array(oneOf(OPERATION_KINDS)).optional()
    .describe('Operations on containers, services, networks and daemons (default: those that suit the scenario)'),
  drivers: z.array(oneOf(DRIVERS)).optional()
    .describe('Drivers of the networks that operations create (default: bridge and those of the scenario)'),
  stalls: flag.default(true).describe('Whether single threads of real images stall in some runs (default: true)'),
  'slow-syncs': flag.default(true).describe('Whether syncs take some milliseconds in some runs (default: true)'),
  surges: flag.default(true).describe('Whether checked workloads get bursts of further clients (default: true)'),
  maintenance: flag.default(true).describe('Whether the maintenance of workloads comes in bursts (default: true)'),
  subscribers: flag.default(true).describe('Whether the readers, deletes and trims of feeds vary (default: true)'),
  shapes: flag.optional()
    .describe('Whether the weights, keys and sizes of checked workloads vary (default: unless steps follow the wait)'),
  'aimed-crashes': flag.default(true)
    .describe('Whether crashes are aimed at crash points and unsynced writes (default: true)'),
  storms: flag.default(true).describe('Whether a reconnect storm ends its run and is a finding (default: true)'),
  crashes: flag.default(true).describe('Whether crashes of programs are findings (default: true)'),
  steps: z.array(z.record(z.string(), z.unknown())).default([])
    .describe('Your own operations: steps such as host1: docker restart web, each with an optional undo line'),
});

export type ExploreShape = z.output<typeof exploreShape>;
