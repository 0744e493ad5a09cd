// The data that was removed with containers. A program syncs what it wants to keep.

import { posix } from 'node:path';
import type { ContainerState } from '../observe/containers.js';
import type { FolderWrites } from '../observe/writes.js';
import { runningOf } from './control.js';
import type { CellFacts, RunFacts } from './facts.js';
import { byService, containersOf } from './services.js';
import { STEADY_SYNCS, isBelow, isScratch, mountOf } from './storage.js';

export interface RemovedData {
  readonly container: ContainerState;
  readonly folders: readonly string[];
  /** False for what may be a cache, or may be made anew at each start. */
  readonly isCertain: boolean;
}

/** These hold programs too, which a volume would keep at their old version. */
const SHARED_FOLDER = /^\/(?!data$)[^/]*$|^\/(usr|home|opt)\/[^/]+$|^\/var\/(lib|opt|www(\/html)?)$|\/app$/;

export const holdsPrograms = (folder: string): boolean => SHARED_FOLDER.test(folder);

/** One container of each service that got new ones. */
export function replacedOf({ variant, target, control }: CellFacts): ContainerState[] {
  if (variant.effect === 'replacement') return target.containers.slice(0, 1);
  if (variant.effect !== 'down-up') return [];
  const project = runningOf(control).filter(({ owner }) => owner === 'compose');
  return [...byService(project).values()].map(([first]) => first!);
}

/**
 * Caches also save at their stop, so that alone is a certain loss only if the service has a volume
 * and does not use it.
 */
export function layerDataOf(facts: CellFacts): RemovedData[] {
  const { control, run } = facts;
  return replacedOf(facts).flatMap((container) => {
    const inLayer = (each: RunFacts) =>
      syncedBy(each, container).filter(({ folder }) => mountOf(container, folder) === undefined);
    const synced = inLayer(run).sort((a, b) => b.syncs - a.syncs);
    if (synced.length === 0) return [];
    const written = run.writes.filter((each) => each.container === container.name);
    const volumes = container.mounts.filter(({ type }) => type === 'volume');
    const usesVolume = written.some(({ folder }) => volumes.some((mount) => isBelow(folder, mount.target)));
    const steady = inLayer(control).filter(({ syncs }) => syncs >= STEADY_SYNCS);
    const roots = [...steady, synced[0]!].map(({ folder }) => rootOf(folder, synced, written));
    const isCertain = steady.length > 0 || (volumes.length > 0 && !usesVolume);
    return [{ container, folders: [...new Set(roots)], isCertain }];
  });
}

/** The folder that holds `folder` and the data beside it. */
function rootOf(folder: string, synced: readonly FolderWrites[], written: readonly FolderWrites[]): string {
  let root = folder;
  for (let up = posix.dirname(folder); up.length > 1; up = posix.dirname(up)) {
    const holdsMore = synced.some((each) => isBelow(each.folder, up) && !isBelow(each.folder, root));
    const isIn = (writes: readonly FolderWrites[]) => writes.some((each) => each.folder === up);
    if (SHARED_FOLDER.test(up) ? isIn(synced) : holdsMore || isIn(written)) root = up;
  }
  return root;
}

/**
 * The anonymous volumes that hold data. If no request writes, a database shows by the files that it
 * sets up in its new, empty volume.
 */
export function anonymousDataOf(facts: CellFacts): RemovedData[] {
  const { control, run, variant } = facts;
  return replacedOf(facts).flatMap((container) => {
    const usedIn = (each: RunFacts): string[] =>
      syncedBy(each, container).flatMap(({ folder, syncs }) => {
        const mount = mountOf(container, folder);
        return mount?.isAnonymous && syncs >= STEADY_SYNCS ? [mount.target] : [];
      });
    const steady = usedIn(control);
    const folders = [...new Set([...steady, ...(variant.effect === 'down-up' ? usedIn(run) : [])])];
    return folders.length === 0 ? [] : [{ container, folders, isCertain: steady.length > 0 }];
  });
}

export const syncedBy = ({ writes }: RunFacts, { name }: ContainerState): FolderWrites[] =>
  writes.filter(({ container, folder, syncs }) => container === name && syncs > 0 && !isScratch(folder));

/** The folders outside its mounts to which a service has written, other than scratch folders. */
export function layerFoldersOf(run: RunFacts, service: string): string[] {
  return containersOf(run, service).flatMap((container) =>
    run.writes
      .filter((each) => each.container === container.name)
      .map(({ folder }) => folder)
      .filter((folder) => !isScratch(folder) && mountOf(container, folder) === undefined),
  );
}
