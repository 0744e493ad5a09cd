// Runs trials of one scenario on a pool, and caches their reports.

import { type Trial, isSeed } from '@netreel/schedules';
import {
  Deadline,
  type Failure,
  type FailureSignature,
  type FaultSpan,
  type Job,
  type ProbeOrders,
  type Report,
  ResultCache,
  type TrialResult,
  type WorkerPool,
  isCrash,
  isSame,
  isTimedOut,
} from '@netreel/trials';
import type { SearchedScenario } from './searched-scenario.js';
import { hasSpoiltSetUp, withoutVerdict } from './spoilt-set-up.js';
import { isVaried, withBoundsUnjudged } from './variations.js';

interface RunOptions
  extends
    ProbeOrders,
    Pick<Job, 'until' | 'phases' | 'forksAt' | 'stacks' | 'findsMechanisms' | 'isTimed' | 'lane' | 'setupSteps'> {
  /** Called when a worker is free. If it returns false, the trial is skipped. */
  readonly isWanted?: () => boolean;
  /** Keys that replace those of the scenario. */
  readonly overrides?: Readonly<Record<string, boolean>>;
}

const SILENCES: ReadonlySet<string> = new Set(['no final read', 'nothing succeeded']);

export class ScheduleRunner {
  /** Wall time that one schedule may take. */
  limitMs = Infinity;
  /** That of the run without faults. Undefined if faults may hit it. */
  setUp: FaultSpan['setUp'];

  constructor(
    readonly written: SearchedScenario,
    private readonly pool: WorkerPool,
    private readonly cache: ResultCache | undefined,
    private readonly deadline = new Deadline(),
  ) {}

  /** The number of trials that run at once. */
  get atOnce(): number {
    return this.pool.size;
  }

  /** The number of queued trials that keeps the pool busy. */
  get waiting(): number {
    return this.pool.waiting;
  }

  /** Undefined if the run is not wanted any more, or the deadline comes first. */
  async run(trial: Trial, options: RunOptions = {}): Promise<Report | undefined> {
    const { setUp } = this;
    const isRedrawn = setUp !== undefined && trial.meanwhile.some((step) => isSeed(step) && step.at < setUp.endsAt);
    const report = await this.reportOf(trial, { ...options, ...(isRedrawn && { setUp: setUp.steps }) });
    if (report === undefined || 'refused' in report) return report;
    const verdict = hasSpoiltSetUp(trial, report) ? withoutVerdict(trial, report) : report;
    return withoutConsequences(withoutUndecidedFailures(isVaried(trial) ? withBoundsUnjudged(verdict) : verdict));
  }

  private async reportOf(
    trial: Trial,
    { isWanted, overrides, phases = [], ...options }: RunOptions,
  ): Promise<Report | undefined> {
    const job: Job = {
      scenario: { ...this.written.contentOf(trial), ...overrides },
      files: this.written.files,
      ...options,
      ...(phases.length === 0 ? {} : { phases }),
    };
    const key = ResultCache.keyOf(job);
    // The run without faults is timed, so it is never taken from the cache.
    const known = job.inventory === true ? undefined : this.cache?.recall(key);
    const { deadline } = this;
    if (known !== undefined || deadline.hasPassed) return known;
    // A run in this thread cannot be left behind at the deadline: it has to end itself.
    const limitMs = Math.min(this.limitMs, deadline.leftMs, Number.MAX_SAFE_INTEGER);
    const isOwnLimit = limitMs === this.limitMs;
    const report = await deadline.race(
      this.pool.run({ ...job, limitMs }, () => !deadline.hasPassed && isWanted?.() !== false),
    );
    if (report === undefined) return undefined;
    if (!('refused' in report) && isTimedOut(report)) return isOwnLimit ? report : undefined;
    this.cache?.keep(key, 'cpuMs' in report ? { ...report, cpuMs: 0 } : report);
    return report;
  }

  /** For a trial that must be valid. */
  async verdictOf(trial: Trial, options: RunOptions = {}): Promise<TrialResult | undefined> {
    const report = await this.run(trial, options);
    if (report === undefined || !('refused' in report)) return report;
    throw new Error(`the search drew an invalid scenario: ${report.refused}`);
  }

  async fails(trial: Trial, signature: FailureSignature): Promise<boolean> {
    const report = await this.run(trial, { until: signature });
    return report !== undefined && !('refused' in report) && report.failures.some((each) => isSame(each, signature));
  }
}

/** A server that has crashed answers no client, which is no finding of its own. */
function withoutConsequences(verdict: TrialResult): TrialResult {
  const { failures } = verdict;
  const isSilence = ({ cause }: Failure): boolean => cause.id === 'anomaly' && SILENCES.has(cause.signature);
  if (!failures.some(isCrash)) return verdict;
  return { ...verdict, failures: failures.filter((each) => !isSilence(each)) };
}

const withoutUndecidedFailures = (verdict: TrialResult): TrialResult => ({
  ...verdict,
  failures: verdict.failures.filter(({ isUndecided }) => !isUndecided),
});
