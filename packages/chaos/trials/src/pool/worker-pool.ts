// The queue between a search, which asks for single trials, and an executor, which runs batches.

import type { Job, Report } from '../job.js';
import { type TrialExecutor, executeBatch } from './executor.js';
import { threadExecutor } from './thread-executor.js';

export interface WorkerPool {
  /** Trials that run at once. */
  readonly size: number;
  /** Trials that should be queued to keep it busy. */
  readonly waiting: number;
  /** Each worker keeps the set-up of its last trial for the next, and gets files that are shared later. */
  readonly keepsSetups?: true;
  /** Undefined for a trial that is no longer wanted when its turn comes. */
  run(job: Job, isWanted?: () => boolean): Promise<Report | undefined>;
  close(): Promise<void>;
}

interface Request {
  readonly job: Job;
  readonly isWanted: () => boolean;
  readonly resolve: (report: Report | undefined) => void;
  readonly reject: (error: unknown) => void;
}

/** Groups the queued trials into batches, spread evenly over the executor's capacity. */
export function poolOf(executor: TrialExecutor): WorkerPool {
  const queue: Request[] = [];
  let running = 0;
  const size = (): number => Math.max(executor.concurrency, 1);
  const execute = async (requests: readonly Request[]): Promise<void> => {
    running++;
    try {
      const reports = await executor.execute({ jobs: requests.map(({ job }) => job) });
      if (reports.length !== requests.length) {
        throw new Error(`the executor returned ${reports.length} reports for ${requests.length} trials`);
      }
      requests.forEach(({ resolve }, index) => resolve(reports[index]));
    } catch (error) {
      for (const { reject } of requests) reject(error);
    }
    running--;
    // Signals and timers get their turn between batches.
    setImmediate(dispatch);
  };
  const dispatch = (): void => {
    while (queue.length > 0 && running < size()) {
      const wanted: Request[] = [];
      for (const request of queue.splice(0, Math.min(executor.batchSize, Math.ceil(queue.length / size())))) {
        if (request.isWanted()) wanted.push(request);
        else request.resolve(undefined);
      }
      if (wanted.length > 0) void execute(wanted);
    }
  };
  return {
    get size() {
      return size();
    },
    get waiting() {
      return size() * executor.batchSize * 2;
    },
    run: (job, isWanted = () => true) =>
      new Promise((resolve, reject) => {
        if (queue.push({ job, isWanted, resolve, reject }) === 1) setImmediate(dispatch);
      }),
    close: () => {
      for (const { resolve } of queue.splice(0)) resolve(undefined);
      return executor.close();
    },
  };
}

/** One trial after the other, in this thread. */
export function localPool(): WorkerPool {
  return poolOf({ concurrency: 1, batchSize: 1, execute: async (batch) => executeBatch(batch), close: async () => {} });
}

/** One thread for each core, or `size` threads. */
export function threadPool(size?: number): WorkerPool {
  return poolOf(threadExecutor(size));
}
