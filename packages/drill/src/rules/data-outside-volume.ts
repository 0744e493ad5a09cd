import { namedVolume } from '../judge/evidence.js';
import type { Rule } from '../judge/rule.js';
import { ofKind } from '../judge/symptom.js';

export const rule: Rule = {
  id: 'data-outside-volume',
  explains: ['lost-data'],
  docs: {
    summary: 'A service keeps data in its container, and loses it at every redeploy.',
    why:
      'A redeploy removes the container with all files that are in no volume. A restart '
      + 'keeps them, so the loss often shows only at the first upgrade. The drill takes a '
      + 'file for data if the program calls `fsync` on it; it cannot see the loss of files '
      + 'that are never synced.',
    remedy:
      'Mount a named volume at the folder, or let the program write into the volume that it '
      + 'has. Copy the present files out first, with `docker cp`. The drill tries the volume.',
  },
  match: ({ symptoms, target }) => {
    const lost = ofKind(symptoms, 'lost-data').find(({ move }) => move === undefined);
    if (lost === undefined) return [];
    const { service, folder } = lost;
    const volumes = target.containers[0]!.mounts.filter(({ type }) => type === 'volume').map(
      (each) => each.target,
    );
    return [
      {
        service,
        key: 'volumes',
        title: `${service} loses its data at every redeploy`,
        evidence: [
          `it syncs files in ${folder}, which is removed with its container`,
          volumes.length === 0 ? 'it has no volume' : `its volume is at ${volumes.join(', ')}`,
        ],
        ...(folder === '/'
          ? { remedy: 'let it write into a volume' }
          : namedVolume(service, folder)),
      },
    ];
  },
};
