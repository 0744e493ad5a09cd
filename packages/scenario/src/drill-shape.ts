// The scenario key `drill`.

import { HOUR, MINUTE } from '@netreel/sim';
import { z } from 'zod';
import { duration, flag, names } from './values.js';

/** In the order of a table's columns. */
export const DRILL_FAULT_NAMES = ['kill', 'freeze', 'partition', 'delay', 'dns', 'redeploy', 'restarts', 'disk',
  'power-loss', 'lost', 'drain', 'leader', 'quorum', 'vxlan', 'gossip', 'mtu', 'idle',
  'hang', 'refuse', 'slow', '503', '429', 'lose-answer'] as const;

export const drillShape = z.strictObject({
  faults: names.pipe(z.array(z.enum(DRILL_FAULT_NAMES)).min(1)).optional()
    .describe(`The columns (default: ${DRILL_FAULT_NAMES.join(', ')})`),
  idle: duration.refine((ns) => ns > 0 && ns <= 24 * HOUR, 'expected a time above 0, and at most 24h')
    .default(11 * MINUTE).describe('The long time without requests (default: 11m)'),
  remedies: flag.default(true).describe('Whether changes of the Compose file are tried (default: true)'),
});

export type DrillShape = z.output<typeof drillShape>;
