// The key `retry` of a workload.

import { RETRIES_MAX, type Retry } from '@netreel/load';
import { z } from 'zod';
import { duration, flag, whole } from '../values.js';

const times = whole(0, RETRIES_MAX);

const settings = z.strictObject({
  times: times.describe('How often a failed request is sent again'),
  backoff: duration.default(0).describe('The wait before the first retry (default: 0s)'),
  factor: whole(1, 10).default(2).describe('Each further wait is so many times as long, up to 1h (default: 2)'),
  jitter: flag.default(false).describe('Draws each wait between 0s and its length (default: false)'),
});

export const retryShape = times
  .transform((count) => settings.parse({ times: count }))
  .or(settings)
  .transform(({ backoff, jitter, ...rest }): Retry => ({ ...rest, backoffNs: backoff, hasJitter: jitter }));
