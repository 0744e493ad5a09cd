// The key clone.changes: what the steps of a replay stand for.

import type { RecordedChange } from '@netreel/sim';
import { z } from 'zod';
import { text } from '../values.js';

export const dateTime = text.refine(
  (given) => /^\d{4}-/.test(given) && Date.parse(given) >= 0,
  'expected a time, such as 2024-01-31T12:00Z',
);

export const changeShape = z
  .strictObject({
    at: dateTime.describe('When the recorder saw the change'),
    from: dateTime.optional().describe('When its steps begin (default: at)'),
    text: text.describe('What changed'),
  })
  .transform(({ at, from = at, ...rest }): RecordedChange => ({
    fromMs: Date.parse(from),
    atMs: Date.parse(at),
    ...rest,
  }));

export const changeKeys = ({ fromMs, atMs, ...rest }: RecordedChange): z.input<typeof changeShape> => ({
  at: new Date(atMs).toISOString(),
  ...(fromMs !== atMs && { from: new Date(fromMs).toISOString() }),
  ...rest,
});
