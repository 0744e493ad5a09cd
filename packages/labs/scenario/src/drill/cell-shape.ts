// The key `drill.cell`: what a drill knows of a cell's run, beyond its steps.

import { z } from 'zod';
import { duration, word } from '../values.js';

const failure = z.strictObject({
  kind: z
    .enum([
      'down',
      'requests',
      'silence',
      'stopped-flow',
      'answer',
      'lost',
      'damaged',
      'doubled',
      'folder',
      'two-writers',
      'check',
      'other',
    ])
    .describe('The way in which the system failed'),
  service: word.optional().describe('The service that is down or silent, or has lost a folder'),
  peer: word.optional().describe('The service to which it no longer talks'),
  folder: z.string().regex(/^\//, 'expected an absolute path').optional().describe('The folder that it has lost'),
});

export const cellShape = z.strictObject({
  'action': z.string().describe('The fault, in words'),
  'wait-at': duration.describe('When the wait with the fault began'),
  'after': duration.describe('For how long requests come after the fault'),
  'within': duration.describe('The time to recover'),
  'failures': z.array(failure).describe('What failed in the lab, the likely cause first'),
  'caches': z.array(word).optional().describe('The services that answered the read-back from a cache'),
});

export type CellFailure = z.output<typeof failure>;
