// A worker thread of a search. It runs one batch at a time.

import { parentPort, workerData } from 'node:worker_threads';
import { saveCodeCache } from '@netreel/errors';
import { setBusyProgramListener } from '@netreel/lab';
import { type HandedFiles, takeFiles } from '@netreel/share';
import { type TrialBatch, type WorkerProgress, executeBatch } from './executor.js';

takeFiles(workerData as HandedFiles);
setBusyProgramListener((busyProgram) => {
  parentPort!.postMessage({ busyProgram } satisfies WorkerProgress);
});
parentPort!.on('message', (batch: TrialBatch) => {
  const results = executeBatch(batch);
  saveCodeCache();
  parentPort!.postMessage(results);
});
