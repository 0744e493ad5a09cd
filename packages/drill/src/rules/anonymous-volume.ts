import { STEADY_SYNCS, isBelow, isScratch } from '../facts/storage.js';
import { namedVolume } from '../judge/evidence.js';
import type { Rule } from '../judge/rule.js';

export const rule: Rule = {
  id: 'anonymous-volume',
  explains: [],
  docs: {
    summary: 'A service keeps its data in a volume without a name.',
    why:
      'The `VOLUME` of an image, or a bare path under `volumes`, gives each container a new '
      + 'volume. Compose passes it on when it recreates the container, but not after `down`: '
      + 'the next `up` begins with an empty one.',
    remedy:
      'Mount a named volume at that folder, and copy the present files into it. The drill '
      + 'tries the volume.',
  },
  match({ variant, target, control }) {
    if (variant.effect !== 'replacement') return [];
    const { name, service, mounts } = target.containers[0]!;
    const used = control.writes.filter(
      ({ container, folder, syncs }) =>
        container === name && syncs >= STEADY_SYNCS && !isScratch(folder),
    );
    const innermost = [...mounts].sort((a, b) => b.target.length - a.target.length);
    const volume = used
      .map(({ folder }) => innermost.find((mount) => isBelow(folder, mount.target)))
      .find((mount) => mount?.isAnonymous);
    if (volume === undefined) return [];
    return [
      {
        service,
        key: 'volumes',
        title: `${service} loses its data at \`docker compose down\``,
        evidence: [`it syncs files in ${volume.target}, whose volume has no name`],
        ...namedVolume(service, volume.target),
      },
    ];
  },
};
