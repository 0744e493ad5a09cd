// What a search may do to a scenario: the key `explore` of its file.

import { DRIVERS, OPERATION_KINDS } from '@netreel/world';
import { z } from 'zod';
import { FAULT_PATTERNS } from './fault-kinds.js';
import { duration, flag, names, oneOf, whole } from './values.js';

const FAULT_KINDS = FAULT_PATTERNS.map(({ name }) => name);

/** Both ends belong to it; one value alone is both. */
const rangeOf = (value: z.ZodType<number>) =>
  z.union([value.transform((each): [number, number] => [each, each]), z.tuple([value, value])])
    .transform(([least, most]): readonly [number, number] => [least, most])
    .refine(([least, most]) => least <= most, 'a range must begin with the smaller value');

export const exploreShape = z.strictObject({
  faults: rangeOf(whole(0, 1000)).default([1, 6]).describe('Number of faults and operations in a run'),
  between: rangeOf(duration).optional()
    .describe('When they begin (default: the first half of the longest wait)'),
  lasting: rangeOf(duration).default([1_000_000_000, 20_000_000_000]).describe('Duration of a fault'),
  hosts: names.optional().describe('Hosts that faults and daemon restarts hit (default: all)'),
  kinds: z.array(oneOf(FAULT_KINDS)).default([...FAULT_KINDS]).describe('Kinds of faults (default: all)'),
  operations: z.array(oneOf(OPERATION_KINDS)).default([...OPERATION_KINDS])
    .describe('Operations on containers, services, networks and daemons (default: all)'),
  drivers: z.array(oneOf(DRIVERS)).optional()
    .describe('Drivers of the networks that operations create (default: bridge and those of the scenario)'),
  crashes: flag.default(true).describe('Whether crashes of programs are findings (default: true)'),
  steps: z.array(z.record(z.string(), z.unknown())).default([])
    .describe('Your own operations: steps such as host1: docker restart web'),
});

export type ExploreShape = z.output<typeof exploreShape>;
