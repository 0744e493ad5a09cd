// The scenario key `drill`.

import { HOUR, MINUTE } from '@netreel/sim';
import { z } from 'zod';
import { backupShape } from './backup-shape.js';
import { cellShape } from './cell-shape.js';
import { upgradeShape } from './upgrade-shape.js';
import { duration, flag, names } from '../values.js';

/** The columns that need an old version. */
export const UPGRADE_FAULT_NAMES = ['upgrade', 'rollback', 'interrupted-upgrade'] as const;

/** In the order of a table's columns. */
export const DRILL_FAULT_NAMES = [
  'kill',
  'freeze',
  'partition',
  'delay',
  'dns',
  'redeploy',
  'restarts',
  'disk',
  'power-loss',
  'lost',
  'link',
  'drain',
  'leader',
  'quorum',
  'vxlan',
  'gossip',
  'mtu',
  'idle',
  'hang',
  'refuse',
  'slow',
  '503',
  '429',
  'lose-answer',
  'restore',
  'soak',
  ...UPGRADE_FAULT_NAMES,
  'engine-upgrade',
] as const;

/** What a drill judges in each cell. */
export const DRILL_PROPERTIES = ['recovery', 'writes', 'responses', 'steps'] as const;

/** How much harm a finding does, the worst first. */
export const IMPACTS = ['critical', 'major', 'minor'] as const;

export type Impact = (typeof IMPACTS)[number];

const faults = names.pipe(z.array(z.enum(DRILL_FAULT_NAMES)).min(1)).optional();

const acceptance = z.strictObject({
  rule: z.string().describe('The rule that the finding names'),
  service: z.string().describe('The service that the finding names'),
  reason: z
    .string()
    .trim()
    .min(1, 'expected the reason why the finding is accepted')
    .describe('Why your team accepts it; every report shows this'),
  property: z
    .enum(DRILL_PROPERTIES)
    .optional()
    .describe('The property whose failure is accepted (default: the one that the finding is about)'),
  faults: faults.describe('Accepts it only in these columns (default: in all)'),
});

export const drillShape = z.strictObject({
  'faults': faults.describe(`The columns, of ${DRILL_FAULT_NAMES.join(', ')} (default: all that apply, but soak)`),
  'idle': duration
    .refine((ns) => ns > 0 && ns <= 24 * HOUR, 'expected a time above 0, and at most 24h')
    .default(11 * MINUTE)
    .describe('The long time without requests (default: 11m)'),
  'redelivery': duration
    .refine((ns) => ns <= 24 * HOUR, 'expected a time of at most 24h')
    .default(65 * MINUTE)
    .describe('How long a missing job is waited for (default: 65m)'),
  'remedies': flag.default(true).describe('Whether changes of the Compose file are tried (default: true)'),
  'fail-on': z
    .enum(IMPACTS)
    .optional()
    .describe('The least impact of a finding that fails the drill (default: every failure does)'),
  'tolerated-loss': duration
    .optional()
    .describe(
      'A group of replicated servers gets only a warning if it loses the acknowledged writes of at most this time '
        + '(default: 2s for Redis, else 0s)',
    ),
  'backup': backupShape.optional().describe('Your backup, which the column restore tries on a new host'),
  'accept': z.array(acceptance).default([]).describe('Findings that stay visible, and fail nothing'),
  'upgrade': upgradeShape.optional().describe('Your own steps of an upgrade: shell lines, or these keys'),
  'cell': cellShape.optional().describe('What a drill notes in the file of a test, for netreel confirm'),
});

export type Acceptance = z.output<typeof acceptance>;
