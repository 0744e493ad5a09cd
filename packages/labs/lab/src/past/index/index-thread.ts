// The thread of `BackgroundIndex`.

import { setTimeout as sleep } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import { saveCodeCache } from '@netreel/errors';
import { fileJournal } from '@netreel/runtime';
import { openRun } from '../open.js';
import { KEPT_FROM_RECORDS, recordsWithSecrets } from '../run-secrets.js';
import { WrittenFiles } from '../written-files.js';
import type { IndexOrder } from './background.js';
import { RunIndex } from './run-index.js';

const POLL_MS = 250;
/** This thread repeats the lab's files and tables. Beyond these sizes it ends, and the console indexes the rest. */
const FILE_BYTES_MAX = 64 * 1024 * 1024;
const HEAP_BYTES_MAX = 512 * 1024 * 1024;

async function follow({ paths, run }: IndexOrder): Promise<void> {
  let isFinished = false;
  parentPort!.once('message', () => {
    isFinished = true;
  });
  const journal = fileJournal(paths.runs);
  const { seeker, manifest } = await openRun(paths, journal, run);
  const index = await RunIndex.open(seeker);
  const files = new WrittenFiles();
  index.onRecord = (placed) => files.see(placed);
  let isFull = false;
  const hasRoom = (): boolean => {
    isFull ||= files.totalBytes >= FILE_BYTES_MAX || getHeapStatistics().used_heap_size >= HEAP_BYTES_MAX;
    return !isFull;
  };
  let searchedRecords = 0;
  while (!isFinished && hasRoom()) {
    await index.advance(hasRoom);
    // The first command that looks at the run then has little to search.
    if (index.state.records - searchedRecords >= KEPT_FROM_RECORDS) {
      searchedRecords = index.state.records;
      await recordsWithSecrets(paths, journal, manifest);
    }
    saveCodeCache();
    await sleep(POLL_MS);
  }
  if (hasRoom()) await index.finish();
  else parentPort!.unref();
}

void follow(workerData as IndexOrder);
