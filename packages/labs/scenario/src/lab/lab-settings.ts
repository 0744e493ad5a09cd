// The keys of a scenario that switch a setting of its lab on or off.

import { LAB_SETTINGS, type LabSetting } from '@netreel/sim';
import { flag } from '../values.js';
import type { ScenarioShape } from '../shape.js';

export const settingKeys = {
  'coordinator': flag
    .optional()
    .describe(
      'Whether the overlay service joins hosts without a swarm. With false, hosts share overlay networks only after '
        + 'docker swarm join, as real engines do (default: true, with a caveat, but false with swarm or stack)',
    ),
  'instant-pulls': flag
    .optional()
    .describe('The pull of an image takes no time (default: true with measure, unless a step pulls)'),
  'strict-disk': flag
    .optional()
    .describe('Only the sync of a folder saves its names, as POSIX allows (default: false, as on ext4)'),
  'antithesis': flag
    .optional()
    .describe(
      'Every container gets ANTITHESIS_STOP_FAULTS and /usr/lib/libvoidstar.so. It implies assertions (default: false)',
    ),
} satisfies Record<LabSetting, unknown>;

const PULL_COMMAND = /\bdocker(?:[ -]compose\b[^;&|"]{0,200}?| image)? pull\b|--pull[= ]always\b/;

/** The settings that are on. */
export function labSettingsOf(shape: ScenarioShape): LabSetting[] {
  const { measure, steps, meanwhile, files } = shape;
  // A lab's hosts start without images, and a figure must not include a pull that nobody asked for.
  const skipsPulls = measure !== undefined && !PULL_COMMAND.test(JSON.stringify([steps, meanwhile, files]));
  return LAB_SETTINGS.filter((name) => shape[name] ?? (name === 'instant-pulls' && skipsPulls));
}
