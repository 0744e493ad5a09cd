// The moments that the runs of a search have passed. The sort that was struck least is struck next, so a line that a
// program prints only after a fault leads to a schedule with a second fault there.

import { RandomStream } from '@netreel/sim';
import {
  type Budget,
  type Moment,
  type Plan,
  type WrittenStep,
  aimOf,
  aimedPlan,
  pick,
  testsSyncs,
} from '@netreel/world';
import { rankOf, sortOf } from './moments.js';

interface Sample {
  /** The steps of the run that had the moment. */
  readonly parent: readonly WrittenStep[];
  readonly moment: Moment;
}

interface Entry {
  strikes: number;
  samples: readonly Sample[];
}

const SORTS_MAX = 2000;
/** The few sorts of unsynced messages are struck often, each time at another sample if possible. */
const SAMPLES_MAX = { usual: 8, unsynced: 64 } as const;
/** The least struck of this many random sorts is taken. */
const TOURNAMENT = 3;

export class Aims {
  private readonly entries = new Map<string, Entry>();

  /** Takes the moments of a run that had the steps `parent`. */
  add(parent: readonly WrittenStep[], moments: readonly Moment[]): void {
    const aim = parent
      .map(aimOf)
      .filter((each) => each !== undefined)
      .at(-1);
    const struck = aim && this.entries.get(sortOf(aim));
    if (struck !== undefined) struck.strikes++;
    for (const moment of moments) {
      const entry = this.entries.get(sortOf(moment)) ?? { strikes: 0, samples: [] };
      if (entry.samples.length === 0 && this.entries.size >= SORTS_MAX * (testsSyncs(moment) ? 2 : 1)) continue;
      // A child passes the moments of its parent's past again.
      if (entry.samples.some((each) => each.moment.at === moment.at && each.moment.calls === moment.calls)) continue;
      entry.samples = [...entry.samples, { parent, moment }]
        .sort((a, b) => rankOf(a.moment) - rankOf(b.moment))
        .slice(0, SAMPLES_MAX[moment.kind === 'unsynced' ? moment.kind : 'usual']);
      this.entries.set(sortOf(moment), entry);
    }
  }

  /** An aimed plan for each seed, valid until the next `add`; undefined where none can be made. */
  planner(budget: Budget, atSyncs = false): (seed: number) => Plan | undefined {
    const all = [...this.entries.values()].filter((entry) => testsSyncs({ kind: kindOf(entry) }) === atSyncs);
    // An early answer is the more common bug, so messages get two of three crashes.
    const kinds = [...new Set(all.map(kindOf))]
      .flatMap((kind) => (kind === 'unsynced' ? [kind, kind] : [kind]))
      .map((kind) => all.filter((entry) => kindOf(entry) === kind));
    return (seed) => {
      if (kinds.length === 0) return undefined;
      const stream = new RandomStream(seed, 'explore/moment');
      const entries = pick(stream, kinds);
      const { samples } = Array.from({ length: TOURNAMENT }, () => pick(stream, entries)).reduce((least, each) =>
        each.strikes < least.strikes ? each : least,
      );
      const { parent, moment } = pick(stream, samples);
      return aimedPlan(budget, parent, moment, seed);
    };
  }
}

const kindOf = ({ samples }: Entry): Moment['kind'] => samples[0]!.moment.kind;
