// A table that a script has logged at a steady pace: its failed probes, and the times at which it wrote nothing.

import type { HistoryPath, TimeSpan } from '@netreel/host';
import { MILLISECOND, type StepSeries } from '@netreel/sim';
import { bridged, gapsIn } from './gaps.js';
import { LOST, lossesOf } from './losses.js';
import { medianOf } from './samples.js';

/** So many rows show a pace, if this share of them keeps it within a half. */
const [ROWS_MIN, STEADY_SHARE] = [20, 0.9];

interface Log {
  readonly rowsNs: readonly number[];
  /** Of those rows whose probe has failed. */
  readonly failedNs: readonly number[];
  /** Set for a table that is no log, in which each value holds until the next. */
  readonly isHeld: boolean;
  readonly periodNs: number;
}

export function loggedPath(path: HistoryPath, log: Log): { path: HistoryPath; gaps: readonly TimeSpan[] } {
  const { rowsNs: timesNs, failedNs, isHeld, periodNs } = log;
  const failed = new Set(failedNs);
  const stepsNs = Float64Array.from(timesNs.slice(1), (ns, place) => ns - timesNs[place]!);
  const paceNs = medianOf(stepsNs) ?? periodNs;
  const steady = stepsNs.filter((ns) => Math.abs(ns - paceNs) <= paceNs / 2).length;
  const isLog = !isHeld && timesNs.length >= ROWS_MIN && steady >= STEADY_SHARE * stepsNs.length;
  // A probe that fails waits for its time-out, and so delays a row.
  const gaps = (isLog ? gapsIn([-paceNs, ...timesNs, periodNs], paceNs) : [])
    .map(({ fromMs: fromNs, untilMs: untilNs }) => ({ fromNs, untilNs }))
    .filter(({ fromNs, untilNs }) => !failed.has(fromNs - paceNs) && !failed.has(untilNs));
  if (gaps.length + failed.size === 0) return { path, gaps };
  const losses = failed.size > 0 ? lossesAt(timesNs, failed, periodNs) : path.lossPpm;
  const { lossPpm, sampledPpm } = bridged(losses ?? { timesNs: [0], values: [0], periodNs }, gaps);
  const sampling = {
    sampledNs: gaps.reduce((ns, gap) => ns - (gap.untilNs - gap.fromNs), periodNs),
    lossPpm: sampledPpm,
    ...(failed.size > 0 && { probes: { sent: timesNs.length, lost: failed.size } }),
  };
  return { path: { ...path, ...(losses && { lossPpm }), sampling }, gaps };
}

function lossesAt(timesNs: readonly number[], failed: ReadonlySet<number>, periodNs: number): StepSeries {
  const { timesMs, values } = lossesOf({
    timesMs: timesNs.map((ns) => ns / MILLISECOND),
    outcomes: timesNs.map((ns) => (failed.has(ns) ? LOST : 0)),
    untilMs: periodNs / MILLISECOND,
  });
  const steps = new Map([[0, 0], ...timesMs.map((ms, step) => [Math.round(ms * MILLISECOND), values[step]!] as const)]);
  return { timesNs: [...steps.keys()], values: [...steps.values()], periodNs };
}
