// Runs a second, without the time in which failures are shrunk.

export class Pace {
  runs = 0;
  private workedMs = 0;
  private lastMs = Date.now();

  /** With one decimal. */
  get runsPerSecond(): number {
    return Number((this.runs / Math.max(this.workedMs / 1000, 0.001)).toFixed(1));
  }

  ran(): void {
    this.runs++;
    this.workedMs += this.sinceLast();
  }

  rest(): void {
    this.sinceLast();
  }

  private sinceLast(): number {
    const last = this.lastMs;
    this.lastMs = Date.now();
    return this.lastMs - last;
  }
}
