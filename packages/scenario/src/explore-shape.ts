// What a search may do to a scenario: the key `explore` of its file.

import { DRIVERS, FAULT_KINDS, OPERATION_KINDS } from '@netreel/world';
import { z } from 'zod';
import { duration, names, oneOf, whole } from './values.js';

/** Both ends belong to it; one value alone is both. */
const rangeOf = (value: z.ZodType<number>) =>
  z.union([value.transform((each): [number, number] => [each, each]), z.tuple([value, value])])
    .transform(([least, most]): readonly [number, number] => [least, most])
    .refine(([least, most]) => least <= most, 'a range begins with its smaller end');

export const exploreShape = z.strictObject({
  faults: rangeOf(whole(0, 1000)).default([1, 6]).describe('How many faults and steps a run has'),
  between: rangeOf(duration).optional()
    .describe('When they begin; in the first half of the longest wait if not said'),
  lasting: rangeOf(duration).default([1_000_000_000, 20_000_000_000]).describe('How long a fault holds'),
  hosts: names.optional().describe('Who suffers them; every host if not said'),
  kinds: z.array(oneOf(FAULT_KINDS)).default([...FAULT_KINDS]).describe('Kinds of faults; all if not said'),
  operations: z.array(oneOf(OPERATION_KINDS)).default([...OPERATION_KINDS])
    .describe('What people do to the containers and services of the scenario; all if not said'),
  drivers: z.array(oneOf(DRIVERS)).optional()
    .describe('Drivers of the networks that operations create (default: bridge and those of the scenario)'),
  steps: z.array(z.record(z.string(), z.unknown())).default([])
    .describe('What else may happen: steps, such as host1: docker restart web'),
});

export type ExploreShape = z.output<typeof exploreShape>;
