// Keeps a new home folder out of git.

import { join } from 'node:path';
import { writeUserFile } from '@netreel/errors';
import type { CommandContext } from './command/context.js';

/** Recorded runs in the middle of somebody's project are no part of its sources. */
export function ignoreInGit(home: string, notice: CommandContext['notice'] | undefined): void {
  try {
    writeUserFile(join(home, '.gitignore'), '*\n');
  } catch (error) {
    notice?.((error as Error).message);
  }
}
