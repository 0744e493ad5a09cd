// The keys with which a steady workload reads its writes back, and describes its answers.

import { HOUR, SECOND } from '@netreel/sim';
import { z } from 'zod';
import { requestsShape } from './request-shape.js';
import { duration, flag } from '../values.js';

const longForm = z.strictObject({
  requests: requestsShape
    .optional()
    .describe('Requests that show a write and change nothing, beside the pages that are found'),
  for: duration
    .refine((ns) => ns > 0 && ns <= 24 * HOUR, 'expected a time above 0, and at most 24h')
    .default(30 * SECOND)
    .describe('How long it reads after the last request (default: 30s)'),
  fields: flag.optional().describe('Adds to the result how often a page shows each written field; a drill sets it'),
  check: flag.default(true).describe('Whether a missing or doubled write fails the run (default: true)'),
});

export const contentKeys = {
  'read-back': flag
    .transform((isOn) => (isOn ? longForm.parse({}) : undefined))
    .or(longForm)
    .optional()
    .describe('Looks for the $uuid or $id of each write after the last request; false keeps a drill from it'),
  'new-login': duration
    .refine((ns) => ns <= 24 * HOUR, 'expected at most 24h')
    .optional()
    .describe('How long a new client tries to log in and read after the last request; a drill sets and judges it'),
  'describe-answers': flag
    .optional()
    .describe('Adds the words and fields of responses to the result; false keeps a drill from comparing them'),
  'quote-answers': flag
    .optional()
    .describe('Adds the beginning of the last responses to the result; false keeps an upgrade drill from quoting them'),
};
