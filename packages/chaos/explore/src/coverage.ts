// The situations that the runs of a search have reached.

import { FEATURE_KINDS, type TrialResult, decodeFeatures } from '@netreel/trials';

export interface CoverageSummary {
  /** Distinct pairs of consecutive event types on one node. */
  readonly eventPairs: number;
  /** Distinct ways in which tables of hosts differed. */
  readonly tableDifferences: number;
  /** The sum of both as the search went on. */
  readonly growth: readonly (readonly [runs: number, covered: number])[];
  /** Whether each `sometimes` of the scenario happened in any run. */
  readonly sometimes: Readonly<Record<string, boolean>>;
}

const GROWTH_POINTS_MAX = 200;

export class Coverage {
  private readonly features = { eventPairs: new Set<number>(), tableDifferences: new Set<number>() };
  private readonly sometimes = new Map<string, boolean>();
  private growth: CoverageSummary['growth'] = [];

  get summary(): CoverageSummary {
    const { features, growth } = this;
    return {
      eventPairs: features.eventPairs.size,
      tableDifferences: features.tableDifferences.size,
      growth,
      sometimes: Object.fromEntries(this.sometimes),
    };
  }

  add({ features = [], missed, reached }: TrialResult): void {
    for (const kind of FEATURE_KINDS)
      for (const feature of features.flatMap((each) => decodeFeatures(each[kind]))) this.features[kind].add(feature);
    for (const name of missed) if (!this.sometimes.has(name)) this.sometimes.set(name, false);
    for (const name of reached) this.sometimes.set(name, true);
  }

  /** Adds a point to the growth curve. */
  mark(runs: number): void {
    const { eventPairs, tableDifferences, growth } = this.summary;
    this.growth = [
      ...growth.filter((_, index) => growth.length < GROWTH_POINTS_MAX || index % 2 === 0),
      [runs, eventPairs + tableDifferences],
    ];
  }
}
