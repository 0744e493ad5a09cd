// Which sorts of crash points the runs of a search have listed, and at which of them a crash has struck.

import { type Budget, type Moment, crashWaysOf } from '@netreel/schedules';
import type { TrialResult } from '@netreel/trials';

export interface CrashPointSummary {
  readonly sorts: number;
  /** The sorts at which a crash has struck. */
  readonly tried: number;
  readonly crashes: number;
  /** Those of the crashes that followed another one. */
  readonly secondCrashes: number;
  /** For the first sorts without a crash: one of their points, such as `db called fsync /data/log`. */
  readonly untried: readonly string[];
  /** A run had more sorts than it could list. */
  readonly isPartial?: true;
}

const UNTRIED_MAX = 20;

export class CrashTally {
  /** One point of each sort. */
  private readonly listed = new Map<string, Moment>();
  private readonly tried = new Set<string>();
  private crashes = 0;
  private secondCrashes = 0;
  private isPartial = false;
  private hasOnlyFirstList = true;

  /** The list of the run without faults holds only until another comes, since that run gets no crashes. */
  list({ crashPoints }: Pick<TrialResult, 'crashPoints'>, budget: Budget, isUndisturbed = false): void {
    if (crashPoints === undefined) return;
    if (this.hasOnlyFirstList) this.listed.clear();
    this.hasOnlyFirstList = isUndisturbed;
    this.isPartial ||= crashPoints.isPartial === true;
    for (const point of crashPoints.points)
      if (crashWaysOf(budget, point.container, 0).length > 0) this.listed.set(point.label, point);
  }

  /** The sorts of the crashes that struck in one branch; the last is its own. */
  struck(sorts: readonly string[]): void {
    this.tried.add(sorts.at(-1)!);
    this.crashes++;
    if (sorts.length > 1) this.secondCrashes++;
  }

  /** Undefined if no run had a crash point. */
  get summary(): CrashPointSummary | undefined {
    const { listed, tried, crashes, secondCrashes, isPartial } = this;
    if (listed.size === 0) return undefined;
    const untried = [...listed.values()]
      .filter(({ label }) => !tried.has(label))
      .slice(0, UNTRIED_MAX)
      .map(({ container, text }) => `${container} ${text}`);
    return { sorts: listed.size, tried: tried.size, crashes, secondCrashes, untried, ...(isPartial && { isPartial }) };
  }
}
