// A time that is drawn for each event, as a scenario writes it.

import { z } from 'zod';
import { duration, text, word } from '../values.js';

const LISTED_SAMPLES_MAX = 10_000;
const EXPECTED_RANGE = 'expected two times, the shorter first, such as 10ms to 90ms';

const positive = duration.refine((ns) => ns > 0, 'expected a positive time, such as 50ms');

const range = text
  .transform((given): (string | number)[] => given.split(/\sto\s|\.\.|[–-]/).map((end) => end.trim()))
  .or(z.array(z.string().or(z.number())))
  .refine((ends) => ends.length === 2, EXPECTED_RANGE)
  .pipe(z.array(duration))
  .refine(([min, max]) => min! <= max!, EXPECTED_RANGE);

export const distributionShape = z.strictObject({
  'exponential': positive.optional().describe('Exponentially distributed, with this mean'),
  'uniform': range.optional().describe('Evenly distributed, such as 10ms to 90ms'),
  'log-normal': z
    .strictObject({
      median: positive.optional().describe('With p99: half of the times are shorter'),
      p99: positive.optional().describe('With median: 99% of the times are shorter'),
      mean: positive.optional().describe('With deviation: the mean of the times'),
      deviation: duration.optional().describe('With mean: their standard deviation'),
    })
    .optional()
    .describe('Log-normally distributed'),
  'samples': word
    .or(z.array(text).min(1).max(LISTED_SAMPLES_MAX))
    .optional()
    .describe('One of these measured times: a list, or a file with one in each line'),
  'column': word.optional().describe('With a file of samples that is a table: the heading of the times'),
  'unit': word.optional().describe('With samples: the unit of numbers that have none, such as ms'),
});

export type WrittenDistribution = z.output<typeof distributionShape>;

export const drawnTime = duration.or(distributionShape);
