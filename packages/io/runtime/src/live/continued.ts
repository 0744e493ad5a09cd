// What all processes know of a live lab that continues another one, as after an upgrade.

import { buildHash } from '../build.js';
import { type Journal, JournalFault, type RunManifest } from '../journal/journal.js';

/** False while the past of a continued lab is being stored, and after that was interrupted. */
export async function isPrepared(journal: Journal, { run, continues }: RunManifest): Promise<boolean> {
  try {
    for (const [node, count] of Object.entries(continues?.commits ?? {})) {
      if ((await journal.last(run, node)).number < count) return false;
    }
    return true;
  } catch (error) {
    // The next attempt removes what an interrupted one has left.
    if (error instanceof JournalFault && error.code === 'missing') return false;
    throw error;
  }
}

/** How to go on with a live lab that this build cannot resume; undefined for any other run. */
export function continueAdvice({ run, live, build = buildHash() }: RunManifest): string | undefined {
  if (live === undefined || build === buildHash()) return undefined;
  return `\`netreel cluster prepare NEW --live --continue ${run}\` continues it on this build, as the run NEW`;
}
