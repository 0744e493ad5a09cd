// Builds the series of a history.

import type { StepSeries } from '@netreel/sim';

export class SeriesBuilder {
  private readonly timesNs: number[] = [];
  private readonly values: number[] = [];

  /** The first value holds from the beginning. A time that is not later than the last one replaces its value. */
  add(atNs: number, value: number): void {
    const { timesNs, values } = this;
    const lastNs = timesNs.at(-1);
    const ns = lastNs === undefined ? 0 : Math.max(lastNs, Math.round(atNs));
    if (ns === lastNs) [timesNs.length, values.length] = [timesNs.length - 1, values.length - 1];
    if (values.at(-1) === Math.round(value)) return;
    timesNs.push(ns);
    values.push(Math.round(value));
  }

  /** Undefined if it has no value but `idle`. */
  until(periodNs: number, idle?: number): StepSeries | undefined {
    const timesNs = this.timesNs.filter((ns) => ns < periodNs);
    const values = this.values.slice(0, timesNs.length);
    return values.every((value) => value === idle) ? undefined : { timesNs, values, periodNs };
  }
}
