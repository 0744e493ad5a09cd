// Whether a folder is as it was: one hash over the places, sizes and times of all that is in it, without a look into
// any file.

import { createHash } from 'node:crypto';
import type { Stats } from 'node:fs';
import { type Path, isClosed } from './names.js';
import type { Entry, Survey } from './survey.js';

/** What changed so shortly before it was looked at may change again without another time on it. */
const SETTLED_MS = 50;

export interface Signature {
  readonly hash: string;
  /** Nothing of it is too new to be told from what it will be. */
  readonly isSettled: boolean;
  /** Of what the hash covers itself. */
  readonly entries: number;
  readonly fileBytes: number;
}

export const isSettled = ({ mtimeMs, ctimeMs }: Stats, nowMs = Date.now()): boolean =>
  nowMs - Math.max(mtimeMs, ctimeMs) >= SETTLED_MS;

/** `visit` names a part of the folder that has a hash of its own; undefined: look into it. */
export function signatureOf(folder: Path, name: string, state: Stats, survey: Survey,
  visit: (entry: Entry) => string | undefined): Signature {
  const hash = createHash('sha256');
  const nowMs = Date.now();
  let settled = true;
  let entries = 1;
  let fileBytes = state.size;
  const walk = (path: Path, prefix: string, found: Stats): void => {
    const { dev, ino, mode, size, mtimeMs, ctimeMs } = found;
    settled &&= isSettled(found, nowMs);
    let text = `${dev} ${ino} ${mode} ${size} ${mtimeMs} ${ctimeMs}\n`;
    if (found.isDirectory()) {
      for (const entry of entriesIfOpen(survey, path, prefix)) {
        const next = entry.state;
        entries++;
        text += `${entry.base}\n`;
        const own = visit(entry);
        if (own !== undefined) {
          text += `${own}\n`;
        } else if (next.isDirectory()) {
          hash.update(text);
          text = '';
          walk(entry.path, entry.name, next);
        } else {
          settled &&= isSettled(next, nowMs);
          fileBytes += next.size;
          text += `${next.ino} ${next.mode} ${next.size} ${next.mtimeMs} ${next.ctimeMs}\n`;
        }
      }
    }
    hash.update(text);
  };
  walk(folder, name, state);
  return { hash: hash.digest('hex'), isSettled: settled, entries, fileBytes };
}

function entriesIfOpen(survey: Survey, folder: Path, name: string): readonly Entry[] {
  try {
    return survey.entriesOf(folder, name);
  } catch (error) {
    if (isClosed(error)) return [];
    throw error;
  }
}
