// What the runs of a search have shown of each assertion of the user's programs.

import type { TrialResult } from '@netreel/trials';
import type { Property } from '@netreel/views';

export interface PropertySummary extends Pick<Property, 'name' | 'kind' | 'status'> {
  /** The runs that reached it, including the one without faults. For a `sometimes`, those in which it was true. */
  readonly runs: number;
}

/** A run's status replaces an earlier one of a lower weight. */
const WEIGHTS = { 'never reached': 0, 'passed': 1, 'failed': 2 } as const;
const LISTED_ORDER = { 'failed': 0, 'never reached': 1, 'passed': 2 } as const;

export class Properties {
  private readonly byKey = new Map<string, PropertySummary>();

  /** The failed ones come first, then those never reached, each in the order of kinds and names. */
  get summary(): PropertySummary[] {
    return [...this.byKey.keys()]
      .sort()
      .map((key) => this.byKey.get(key)!)
      .sort((a, b) => LISTED_ORDER[a.status] - LISTED_ORDER[b.status]);
  }

  /** Takes the verdict of one run and those of its branches. */
  addRun(verdicts: readonly Pick<TrialResult, 'properties'>[]): void {
    const counted = new Set<string>();
    for (const { name, kind, status, isVacuous } of verdicts.flatMap(({ properties = [] }) => properties)) {
      const key = `${kind}\n${name}`;
      const before = this.byKey.get(key) ?? { status, runs: 0 };
      const counts = status !== 'never reached' && isVacuous !== true && !counted.has(key);
      if (counts) counted.add(key);
      this.byKey.set(key, {
        name,
        kind,
        status: WEIGHTS[status] > WEIGHTS[before.status] ? status : before.status,
        runs: before.runs + Number(counts),
      });
    }
  }
}
