// Where services keep their data.

import type { ContainerState } from '../observe/containers.js';
import type { SwarmService } from '../observe/swarm.js';
import type { RunFacts } from './facts.js';

const SCRATCH = /\/(tmp|temp|run|dev|logs?|\.?cache|__pycache__)(\/|$)/;

export const isScratch = (folder: string): boolean => SCRATCH.test(folder);

export const isBelow = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(`${folder.replace(/\/$/, '')}/`);

/** What a service keeps: its volumes, and the binds that it writes. */
export function dataOf(
  { name, storage }: SwarmService,
  { containers, writes }: RunFacts,
): SwarmService['storage'] {
  const own = writes.filter(({ container }) =>
    containers.some((each) => each.name === container && each.service === name),
  );
  return storage.filter(
    ({ type, target }) =>
      !isScratch(target)
      && (type === 'volume' || own.some(({ folder }) => isBelow(folder, target))),
  );
}

/** A service that syncs this often under the requests stores what they bring. */
export const STEADY_SYNCS = 3;

/** The innermost mount that holds a folder. */
export const mountOf = ({ mounts }: ContainerState, folder: string) =>
  mounts
    .filter(({ target }) => isBelow(folder, target))
    .sort((a, b) => b.target.length - a.target.length)[0];
