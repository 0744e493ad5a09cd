// Keeps job processes warm between the tasks of one submission. Submissions never share a process, so neither the
// memory nor the own checks of one outlast it.

import { JobProcess } from './job-process.js';

const IDLE_MS = 30_000;

export class ProcessPool {
  /** Least recently used first. */
  private readonly idle = new Map<
    JobProcess,
    { readonly owner: string; readonly lane: number | undefined; readonly timer: NodeJS.Timeout }
  >();

  constructor(
    private readonly idleMax: number,
    private readonly environment: NodeJS.ProcessEnv,
  ) {}

  /** Prefers the process that has had the last task of `lane`. */
  async use<T>(owner: string, work: (child: JobProcess) => Promise<T>, lane?: number): Promise<T> {
    const own = [...this.idle].filter(([each, state]) => state.owner === owner && each.isAlive);
    const child = (own.find(([, state]) => state.lane === lane) ?? own[0])?.[0] ?? new JobProcess(this.environment);
    this.take(child);
    try {
      const result = await work(child);
      this.idle.set(child, {
        owner,
        lane,
        timer: setTimeout(() => {
          void this.take(child).kill();
        }, IDLE_MS),
      });
      if (this.idle.size > this.idleMax) void this.take(this.idle.keys().next().value!).kill();
      return result;
    } catch (error) {
      await child.kill();
      throw error;
    }
  }

  /** Ends the idle processes. Busy ones end by the signal of their task. */
  async close(): Promise<void> {
    await Promise.all(
      [...this.idle].map(([child, { lane }]) =>
        lane === undefined ? this.take(child).kill() : this.take(child).end(),
      ),
    );
  }

  private take(child: JobProcess): JobProcess {
    clearTimeout(this.idle.get(child)?.timer);
    this.idle.delete(child);
    return child;
  }
}
