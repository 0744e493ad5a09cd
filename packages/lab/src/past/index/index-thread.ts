// The thread of `BackgroundIndex`.

import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { fileJournal } from '@netreel/runtime';
import { openRun } from '../open.js';
import type { IndexOrder } from './background.js';
import { RunIndex } from './run-index.js';

const POLL_MS = 250;

async function follow({ paths, run }: IndexOrder): Promise<void> {
  let isFinished = false;
  parentPort!.once('message', () => { isFinished = true; });
  const index = await RunIndex.open((await openRun(paths, fileJournal(paths.runs), run)).seeker);
  while (!isFinished) {
    await index.advance();
    await sleep(POLL_MS);
  }
  await index.finish();
}

void follow(workerData as IndexOrder);
