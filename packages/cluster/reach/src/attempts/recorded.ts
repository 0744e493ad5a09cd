// Finds the real attempts that a clone has kept.

import type { Attempt, Probed } from '@netreel/sim';
import { type Address, parseAddress } from '@netreel/wire';
import type { Scene } from '../explain/scene.js';
import { isSelected } from '../matrix.js';
import type { Resident } from '../parties.js';
import type { Resolved } from '../trace/lookup.js';
import { type Target, formatTarget } from '../trace/target.js';

/** A GET counts only for a URL. An attempt at a name counts for the address that it dialled too. */
export const attemptOf = (probe: Probed | undefined, sender: Resident, target: Target): Attempt | undefined =>
  probe?.attempts.find(
    (each) =>
      (each.target === formatTarget(target)
        || (each.addresses[0] === target.host && each.target.endsWith(`:${target.port}`)))
      && (each.scheme === undefined || each.scheme === target.scheme)
      && isSelected(sender, [each.from]),
  );

/** The address that the real attempt dialled, if the copy does not know the answer, or knows none of that family. */
export function recordedLookup(
  scene: Scene,
  sender: Resident,
  target: Target,
  isUnknown: boolean,
  own: readonly Address[],
): Resolved | undefined {
  const attempt = attemptOf(scene.fold.lab.clone?.evidence?.probe, sender, target);
  const address = parseAddress(attempt?.addresses[0] ?? '');
  const isOtherFamily = own.length > 0 && own.every((each) => typeof each !== typeof address);
  if (address === undefined || !(isUnknown || isOtherFamily || attempt!.assumed)) return undefined;
  return { addresses: [address], by: attempt!.assumed ? 'assumption' : 'a real lookup on the server' };
}
