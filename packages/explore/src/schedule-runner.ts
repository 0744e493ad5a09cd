// Runs of one scenario with other faults: each is made once, and its result is kept.

import type { Trial } from '@netreel/world';
import type { WorkerPool } from './pool/worker-pool.js';
import type { Job, Report } from './job.js';
import { ResultCache } from './result-cache.js';
import type { Stretch } from './stretches.js';
import { type FailureSignature, isSame } from './verdict.js';
import type { WrittenScenario } from './written.js';

export interface RunWishes {
  /** It is over as soon as this has failed. */
  readonly until?: FailureSignature;
  /** It is a life with several schedules. */
  readonly stretches?: readonly Stretch[];
  readonly inventory?: true;
  /** Whether it is still of interest when its turn has come. */
  readonly isWanted?: () => boolean;
}

export class ScheduleRunner {
  constructor(readonly written: WrittenScenario, private readonly pool: WorkerPool,
    private readonly cache: ResultCache | undefined) {}

  /** How many runs are made at once. */
  get atOnce(): number {
    return this.pool.size;
  }

  /** How many it is good to ask for at a time. */
  get waiting(): number {
    return this.pool.waiting;
  }

  async run(trial: Trial, { isWanted, stretches = [], ...wishes }: RunWishes = {}): Promise<Report | undefined> {
    const job: Job = { scenario: this.written.with(trial, this.written.seed), files: this.written.files,
      ...wishes, ...(stretches.length === 0 ? {} : { stretches }) };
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
