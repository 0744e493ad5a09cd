// The port through which a search hands trials to threads, processes or other machines.

import type { BusyProgram } from '@netreel/lab';
import type { Job, Report } from '../job.js';
import { runJob } from '../run-job.js';

/** Independent trials. A batch and its reports survive `JSON.stringify`. */
export interface TrialBatch {
  readonly jobs: readonly Job[];
}

/** What a worker thread or process sends while a trial runs. */
export interface WorkerProgress {
  readonly busyProgram: BusyProgram;
}

/**
 * Runs batches. Reports depend only on the batch, the build and the shared folders that the scenario names by digest,
 * so an executor may reorder, retry and duplicate batches without changing what a search finds.
 */
export interface TrialExecutor {
  /** Batches that run at once. Read repeatedly, so it may change as workers come and go. */
  readonly concurrency: number;
  /** The most trials in one batch. */
  readonly batchSize: number;
  /** One report for each job, in the same order. A rejection ends the search with that error. */
  execute(batch: TrialBatch): Promise<readonly Report[]>;
  close(): Promise<void>;
}

/** The worker's side of the port. Synchronous and CPU-bound. */
export function executeBatch({ jobs }: TrialBatch): Report[] {
  return jobs.map(runJob);
}
