// The scenario's key `gossip`.

import { type LabSpec, MILLISECOND, MINUTE } from '@netreel/sim';
import { z } from 'zod';
import { duration, size } from '../values.js';

const SYNC_EVERY_NS = { least: 100 * MILLISECOND, most: 10 * MINUTE };

export const gossipShape = z.strictObject({
  'largest-sync': size
    .optional()
    .describe('Size above which a bulk sync fails with large-syncs-refused (Docker: 20MB)'),
  'sync-every': duration
    .refine(
      (ns) => ns >= SYNC_EVERY_NS.least && ns <= SYNC_EVERY_NS.most && ns % MILLISECOND === 0,
      'expected whole milliseconds, from 100ms to 10m',
    )
    .optional()
    .describe('How often hosts compare their tables, which repairs what a fault has made them miss (Docker: 30s)'),
});

export function gossipOf({
  'largest-sync': largestSyncBytes,
  'sync-every': syncEveryNs,
}: z.output<typeof gossipShape> = {}): Pick<LabSpec, 'largestSyncBytes' | 'syncEveryNs'> {
  return {
    ...(largestSyncBytes !== undefined && { largestSyncBytes }),
    ...(syncEveryNs !== undefined && { syncEveryNs }),
  };
}
