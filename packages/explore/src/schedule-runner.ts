// Runs trials of one scenario on a pool, and caches their reports.

import type { Trial } from '@netreel/world';
import type { WorkerPool } from './pool/worker-pool.js';
import type { Job, Report } from './job.js';
import { ResultCache } from './result-cache.js';
import type { Phase } from './phases.js';
import { type FailureSignature, isSame } from './verdict.js';
import type { WrittenScenario } from './written.js';

export interface RunOptions {
  /** The trial ends as soon as this failure occurs. */
  readonly until?: FailureSignature;
  /** The phases of a trial with several schedules. */
  readonly phases?: readonly Phase[];
  readonly inventory?: true;
  /** Called when a worker is free. If it returns false, the trial is skipped. */
  readonly isWanted?: () => boolean;
}

export class ScheduleRunner {
  constructor(readonly written: WrittenScenario, private readonly pool: WorkerPool,
    private readonly cache: ResultCache | undefined) {}

  /** The number of trials that run at once. */
  get atOnce(): number {
    return this.pool.size;
  }

  /** The number of queued trials that keeps the pool busy. */
  get waiting(): number {
    return this.pool.waiting;
  }

  async run(trial: Trial, { isWanted, phases = [], ...options }: RunOptions = {}): Promise<Report | undefined> {
    const job: Job = { scenario: this.written.with(trial, this.written.seed), files: this.written.files,
      ...options, ...(phases.length === 0 ? {} : { phases }) };
    const key = ResultCache.keyOf(job);
    const known = this.cache?.recall(key);
    if (known !== undefined) return known;
    const report = await this.pool.run(job, isWanted);
    if (report !== undefined) this.cache?.keep(key, report);
    return report;
  }

  async fails(trial: Trial, signature: FailureSignature): Promise<boolean> {
    const report = await this.run(trial, { until: signature });
    return report !== undefined && !('refused' in report) && report.failures.some((each) => isSame(each, signature));
  }
}
