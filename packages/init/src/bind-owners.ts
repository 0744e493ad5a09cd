// Manuals have their readers give a data folder to the service's user. The lab's copy needs that
// owner too.

import { statSync } from 'node:fs';
import type { ServiceSummary } from '@netreel/scenario';

/** The key `owners`, for the binds that would get another owner in the lab than they have here. */
export function ownersKey(services: readonly ServiceSummary[], shareOwner: string): object {
  const entries = services.flatMap(({ name, binds, bindSources }) => {
    const own = Object.entries(bindSources).flatMap(([target, path]) => {
      const owner = ownerOf(path, shareOwner);
      const isUsual = binds.includes(path) ? owner === shareOwner : owner?.startsWith('0:');
      return owner === undefined || isUsual ? [] : [[target, owner] as const];
    });
    return own.length === 0 ? [] : [[name, Object.fromEntries(own)] as const];
  });
  return entries.length === 0 ? {} : { owners: Object.fromEntries(entries) };
}

/** `shareOwner` stands for the owner of the project's folder, also where Docker hides that. */
function ownerOf(path: string, shareOwner: string): string | undefined {
  try {
    const [{ uid, gid }, project] = [statSync(path), statSync('.')];
    return uid === project.uid && gid === project.gid ? shareOwner : `${uid}:${gid}`;
  } catch {
    return undefined;
  }
}
