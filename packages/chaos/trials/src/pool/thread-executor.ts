// Runs batches of trials on worker threads.

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { reportBusyProgram } from '@netreel/lab';
import { filesForThreads } from '@netreel/share';
import type { Report } from '../job.js';
import type { TrialBatch, TrialExecutor, WorkerProgress } from './executor.js';

interface Request {
  readonly batch: TrialBatch;
  readonly resolve: (reports: readonly Report[]) => void;
  readonly reject: (error: Error) => void;
}

/** The threads see the shared folders that this process has loaded by now. */
export function threadExecutor(concurrency = availableParallelism()): TrialExecutor {
  const workerData = filesForThreads();
  const queue: Request[] = [];
  const threads = new Map<Worker, Request | undefined>();
  const start = (): Worker => {
    // The supervisor closes descriptors that C calls have opened, and a thread that tracks descriptors warns of each.
    const thread = new Worker(join(__dirname, 'search-thread.js'), {
      workerData,
      trackUnmanagedFds: false,
      env: { ...process.env },
    });
    threads.set(thread, undefined);
    return thread
      .on('message', (message: Report[] | WorkerProgress) => {
        if ('busyProgram' in message) return reportBusyProgram(message.busyProgram);
        threads.get(thread)?.resolve(message);
        threads.set(thread, undefined);
        dispatch();
      })
      .on('error', (error) => {
        threads.get(thread)?.reject(error as Error);
        threads.delete(thread);
        dispatch();
      });
  };
  const dispatch = (): void => {
    while (queue.length > 0) {
      const idle = [...threads].find(([, request]) => request === undefined)?.[0];
      if (idle === undefined && threads.size >= concurrency) return;
      const thread = idle ?? start();
      const request = queue.shift()!;
      threads.set(thread, request);
      thread.postMessage(request.batch);
    }
  };
  while (threads.size < concurrency) start();
  return {
    concurrency,
    batchSize: 1,
    execute: (batch) =>
      new Promise((resolve, reject) => {
        queue.push({ batch, resolve, reject });
        dispatch();
      }),
    close: async () => {
      await Promise.all([...threads.keys()].map((thread) => thread.terminate()));
    },
  };
}
