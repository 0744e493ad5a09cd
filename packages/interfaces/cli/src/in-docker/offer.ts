// The question of `init` on a machine where real images cannot run.

import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { UserError, writeUserFile } from '@netreel/errors';
import { loadStoreCode } from '@netreel/images';
import { netreelLine, realImagesObstacle } from '@netreel/lab';
import type { CommandContext } from '../command/context.js';
import { ask, hasTerminal } from '../command/question.js';
import { answerFile } from './setting.js';

const OFFER = 'real images cannot run directly on this machine, but Netreel can run in a container of your engine';

/** Whether the user wants the container. */
export async function offerContainer({ notice }: CommandContext): Promise<boolean> {
  if (realImagesObstacle() === undefined || !(await engineAnswers())) return false;
  if (!hasTerminal()) {
    notice(`${OFFER}: add --in-docker, as in \`${netreelLine('drill', '--in-docker')}\`, or set NETREEL_IN_DOCKER=on`);
    return false;
  }
  const answer = await ask(`${OFFER}. Do that from now on? [Y/n]`);
  if (answer === undefined) return false;
  const agrees = /^(y|yes|)$/i.test(answer);
  const file = answerFile();
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeUserFile(file, agrees ? 'on\n' : 'off\n');
    notice(`${file} keeps your answer; ${agrees ? '--no-in-docker' : '--in-docker'} overrides it`);
  } catch (error) {
    notice(`your answer cannot be kept, so set NETREEL_IN_DOCKER: ${(error as Error).message}`);
  }
  return agrees;
}

async function engineAnswers(): Promise<boolean> {
  try {
    // There is none if the user has turned the search for an engine off.
    if ((await loadStoreCode()).findEngines().length === 0) return false;
    await (await import('./engine.js')).findEngine();
    return true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
