// Hands the runs of a drill to its workers, the most urgent first, until it is interrupted or out
// of time. The first run that is not in the cache opens the pool.

import type { WorkShare } from '@netreel/drill';
import { EXIT, UserError } from '@netreel/errors';
import { Deadline, type Job, type WorkerPool } from '@netreel/trials';
import { RunCache, type TimedVerdict } from './run-cache.js';

export class Interrupted extends Error {}

export interface Ticket {
  /** The lowest runs first. */
  priority: number;
  readonly part: WorkShare['part'];
  /** Up to so many workers make the run, so that none has to set up afterwards. */
  readonly workers?: number;
  /** Wall time for the run, in place of the usual limit. */
  readonly limitMs?: number;
  /** Called when a worker takes the run. */
  started?(): void;
}

interface QueueParts {
  readonly openPool: () => WorkerPool | Promise<WorkerPool>;
  readonly cache: RunCache | undefined;
  readonly deadline: Deadline;
  readonly signal: AbortSignal | undefined;
}

export class RunQueue {
  private readonly shares = new Map<WorkShare['part'], WorkShare>();
  private readonly waiting: { readonly ticket: Ticket; readonly start: () => void }[] = [];
  private readonly aborted: Promise<undefined>;
  private pool: Promise<WorkerPool> | undefined;
  private running = 0;

  constructor(private readonly parts: QueueParts) {
    this.aborted = new Promise((resolve) => {
      parts.signal?.addEventListener('abort', () => resolve(undefined));
    });
  }

  get hasEnded(): boolean {
    return this.parts.signal?.aborted === true || this.isOutOfTime;
  }

  get isOutOfTime(): boolean {
    return this.parts.deadline.hasPassed;
  }

  get leftMs(): number {
    return this.parts.deadline.leftMs;
  }

  get profile(): WorkShare[] {
    return [...this.shares.values()];
  }

  async run(job: Job, ticket: Ticket): Promise<TimedVerdict> {
    const { cache, openPool } = this.parts;
    const known = cache?.recall(job);
    if (known !== undefined) return known;
    const pool = await this.unlessEnded(() => (this.pool ??= Promise.resolve(openPool())));
    const length = pool.keepsSetups ? Math.min(pool.size, ticket.workers ?? 1) : 1;
    const result = await Promise.race(Array.from({ length }, () => this.inTurn(pool, job, ticket)));
    cache?.keep(job, result);
    return result;
  }

  /** Lets later runs see the files that were shared since the pool opened. */
  async refresh(): Promise<void> {
    if (!this.hasEnded && !(await this.pool)?.keepsSetups) await this.close();
  }

  async close(): Promise<void> {
    const pool = await this.pool?.catch(() => undefined);
    this.pool = undefined;
    this.waiting.length = 0;
    await pool?.close();
  }

  private async inTurn(pool: WorkerPool, job: Job, ticket: Ticket): Promise<TimedVerdict> {
    // A finished run is judged first, since the run that it calls for may be the most urgent.
    const dispatchSoon = (): void => void setImmediate(() => this.dispatch(pool));
    await new Promise<void>((start) => {
      this.waiting.push({ ticket, start });
      dispatchSoon();
    });
    try {
      return await this.execute(pool, job, ticket);
    } finally {
      this.running--;
      dispatchSoon();
    }
  }

  private dispatch({ size }: WorkerPool): void {
    this.waiting.sort((a, b) => a.ticket.priority - b.ticket.priority);
    for (const { start } of this.waiting.splice(0, size - this.running)) {
      this.running++;
      start();
    }
  }

  private async execute(pool: WorkerPool, job: Job, ticket: Ticket): Promise<TimedVerdict> {
    const startedMs = performance.now();
    // A run in this thread blocks all timers, and has to watch the deadline itself.
    const limitMs = Math.min(job.limitMs!, Math.ceil(this.parts.deadline.leftMs));
    ticket.started?.();
    const verdict = await this.unlessEnded(() => pool.run({ ...job, limitMs }));
    if ('refused' in verdict) {
      throw new UserError(EXIT.wrong, `the scenario cannot be drilled: ${verdict.refused}`);
    }
    const wallMs = performance.now() - startedMs;
    if (verdict.setupMs !== undefined) this.account('set-up', verdict.setupMs);
    this.account(ticket.part, wallMs - (verdict.setupMs ?? 0));
    return { verdict, wallMs };
  }

  private async unlessEnded<T>(work: () => Promise<T | undefined>): Promise<T> {
    const result = this.hasEnded ? undefined : await this.parts.deadline.race(Promise.race([this.aborted, work()]));
    if (result === undefined || this.isOutOfTime) throw new Interrupted();
    return result;
  }

  private account(part: WorkShare['part'], ms: number): void {
    const { runs = 0, busyMs = 0 } = this.shares.get(part) ?? {};
    this.shares.set(part, { part, runs: runs + 1, busyMs: busyMs + Math.round(ms) });
  }
}
