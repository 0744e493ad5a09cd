// A worker thread of a search. It runs one batch at a time.

import { parentPort, workerData } from 'node:worker_threads';
import { type HandedFiles, takeFiles } from '@netreel/share';
import { type TrialBatch, executeBatch } from './executor.js';

takeFiles(workerData as HandedFiles);
parentPort!.on('message', (batch: TrialBatch) => parentPort!.postMessage(executeBatch(batch)));
