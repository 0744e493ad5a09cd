// Finds data that a service keeps in its container, where a redeploy removes it.

import type { ContainerState, Observation } from '@netreel/explore';
import type { Subject } from './subject.js';

const SCRATCH = /\/(tmp|temp|run|dev|logs?|\.?cache|__pycache__)(\/|$)/;
/** A service that syncs this often under the requests stores what they bring. */
const STEADY_SYNCS = 3;

export const isScratch = (folder: string): boolean => SCRATCH.test(folder);

export const isBelow = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(`${folder.replace(/\/$/, '')}/`);

/**
 * A program syncs what it wants to keep. Caches also save at their stop, so that alone is a certain loss only if the
 * service has a volume and does not use it.
 */
export function lostDataOf({ fault, target, control }: Subject, seen: Observation):
  { readonly folder: string; readonly isCertain: boolean } | undefined {
  if (fault !== 'redeploy') return undefined;
  const [container] = target.containers as [ContainerState];
  const writesOf = ({ writes }: Observation) => writes.filter((each) => each.container === container.name);
  const syncedInLayer = (run: Observation) => writesOf(run).filter(({ folder, syncs }) =>
    syncs > 0 && !isScratch(folder) && !container.mounts.some((mount) => isBelow(folder, mount.target)));
  const synced = syncedInLayer(seen).sort((a, b) => b.syncs - a.syncs);
  if (synced.length === 0) return undefined;
  const volumes = container.mounts.filter(({ type }) => type === 'volume');
  const usesVolume = writesOf(seen).some(({ folder }) => volumes.some((mount) => isBelow(folder, mount.target)));
  const isSteady = syncedInLayer(control.seen).some(({ syncs }) => syncs >= STEADY_SYNCS);
  const busiest = synced[0]!.folder;
  const parents = writesOf(seen).map(({ folder }) => folder).filter((each) => each !== '/' && isBelow(busiest, each));
  return { folder: parents.sort()[0] ?? busiest, isCertain: isSteady || (volumes.length > 0 && !usesVolume) };
}
