// The wall-clock limit of a whole search.

/** Node.js fires a longer timer at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;

export class Deadline {
  private readonly atMs: number;
  private hasFired = false;

  constructor(afterMs = Infinity) {
    this.atMs = performance.now() + afterMs;
  }

  get leftMs(): number {
    return this.hasFired ? 0 : Math.max(this.atMs - performance.now(), 0);
  }

  get hasPassed(): boolean {
    return this.leftMs === 0;
  }

  /** The result of `work`, or undefined as soon as the deadline has passed. */
  race<T>(work: Promise<T>): Promise<T | undefined> {
    if (this.leftMs > TIMER_MS_MAX) return work;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.hasFired = true;
        resolve(undefined);
      }, this.leftMs);
      void work.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
