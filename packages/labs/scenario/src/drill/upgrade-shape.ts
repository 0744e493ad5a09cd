// The key `drill.upgrade`.

import { z } from 'zod';
import { flag, word } from '../values.js';

const lines = word.transform((line) => [line]).or(z.array(word));

const settings = z.strictObject({
  'before': lines.default([]).describe("Shell lines that run while the old version's files are in place"),
  'steps': lines.default([]).describe("Shell lines that run with the new version's files, before it is deployed"),
  'rollback': lines.default([]).describe("Shell lines that run before the old version's files return"),
  'needs-rollback': flag.default(false).describe('Whether an upgrade without a way back fails (default: false)'),
});

export const upgradeShape = lines.transform((steps) => settings.parse({ steps })).or(settings);

export type UpgradeSteps = z.output<typeof settings>;
