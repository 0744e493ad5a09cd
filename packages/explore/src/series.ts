// Several schedules of faults that follow each other in one life of a lab: most of a run is its start. Each begins once
// the one before had the time to heal that it would have had alone, and from its first fault on chance follows its own
// seed.

import { SECOND, type SimTime, parseDuration, writeDuration } from '@netreel/sim';
import { type Budget, type Cluster, type Plan, type Trial, type WrittenStep, clusterAfter, drawPlan, inOrderOfTime,
  momentOf, pinned, repairs, scheduleOf } from '@netreel/world';
import type { Stretch } from './stretches.js';
import type { Verdict } from './verdict.js';
import type { WrittenScenario } from './written.js';

/** One schedule of a life. */
export interface Schedule {
  readonly seed: number;
  readonly plan: Plan;
  /** How much was drawn. */
  readonly drawn: number;
  /** The run that has it alone. */
  readonly alone: Trial;
  /** The life until then, with all that came before and what was repaired; undefined where that is no more. */
  readonly together: Trial | undefined;
}

export interface SeriesLife {
  readonly trial: Trial;
  /** None where it is an ordinary run. */
  readonly stretches: readonly Stretch[];
  readonly schedules: readonly Schedule[];
}

/** After each schedule people have so long to start again what was ended. */
const REPAIR_NS = 30 * SECOND;

export class Series {
  /** From the first moment of a schedule to the end of its repairs; undefined where a life has room for one alone. */
  private readonly lengthNs: number | undefined;
  /** When the wait begins in which all of it happens. */
  private readonly waitsAt: SimTime;

  /** `undisturbed`: how the scenario goes without faults. */
  constructor(private readonly written: WrittenScenario, private readonly budget: Budget, undisturbed?: Verdict) {
    const { steps, meanwhile } = written.trial;
    const [from, to] = undisturbed?.quiet ?? [0, 0];
    const isLast = to > from && to - from === parseDuration(String(steps.at(-1)?.['wait'] ?? ''));
    // What comes behind the wait, or is asked in the end, is there once; what is still being set up cannot be disturbed
    // twice.
    const isRoomy = isLast && from <= budget.between[0] && budget.between[1] < to && meanwhile.length === 0
      && !written.asksInTheEnd;
    // A fault may be longer than the scenario's own wait.
    const healedAt = Math.max(to, budget.between[1] + budget.lastingNs[1] + written.settlingNs);
    this.waitsAt = from;
    this.lengthNs = isRoomy ? inSeconds(healedAt - budget.between[0]) + REPAIR_NS : undefined;
  }

  /** Whether a life may have several. */
  get isPossible(): boolean {
    return this.lengthNs !== undefined;
  }

  /** A life with the schedules of these seeds. */
  life(bugs: readonly string[], from: number, until: number,
    planOf = (seed: number): Plan => drawPlan(this.budget, seed)): SeriesLife {
    const { budget, lengthNs = 0 } = this;
    const schedules: Schedule[] = [];
    const stretches: Stretch[] = [];
    const all: WrittenStep[] = [];
    let cluster: Cluster = budget.cluster;
    let laterNs = 0;
    for (let seed = from; seed < until; seed++) {
      const plan = planOf(seed);
      const drawn = scheduleOf({ ...budget, cluster }, plan);
      const first = drawn.length === 0 ? budget.between[0] : momentOf(drawn[0]!);
      const own = [pinned({ seed }, first), ...drawn];
      all.push(...own.map((step) => pinned(step, momentOf(step) + laterNs)));
      cluster = clusterAfter(cluster, drawn);
      const repaired = this.isPossible ? repairs(drawn, cluster) : [];
      const repairedAt = Math.max(budget.between[0] + laterNs + lengthNs - REPAIR_NS, momentOf(all.at(-1)!) + SECOND);
      all.push(...repaired.map((step) => pinned(step, repairedAt)));
      // Users' programs cost CPU time for each virtual second. A simulated cluster idles for free, and settles.
      laterNs += repaired.length === 0 && this.written.sharesFolders ? lengthNs - REPAIR_NS : lengthNs;
      const until = budget.between[0] + laterNs;
      const alone = this.trial(bugs, own, budget.between[0] + lengthNs);
      const steps = all.length;
      const together = (): Trial | undefined =>
        (steps === own.length ? undefined : this.trial(bugs, all.slice(0, steps), until));
      // Made when asked for, which is only of the last one, or of one that failed.
      schedules.push({ seed, plan, drawn: drawn.length, alone, get together() { return together(); } });
      stretches.push({ until, running: cluster.containers.map(({ host, name }) => [host, name]) });
    }
    const { alone, together = alone } = schedules.at(-1)!;
    return { schedules, trial: together, stretches: this.isPossible ? stretches : [] };
  }

  /** With a last wait that lasts `until` then. */
  private trial(bugs: readonly string[], meanwhile: readonly WrittenStep[], until: SimTime): Trial {
    const { trial } = this.written;
    const steps = this.lengthNs === undefined ? trial.steps : [...trial.steps.slice(0, -1), { ...trial.steps.at(-1),
      wait: writeDuration(inSeconds(until - this.waitsAt)) }];
    return { ...trial, bugs, steps, meanwhile: inOrderOfTime([...trial.meanwhile, ...meanwhile]) };
  }
}

/** So that people can read it. */
const inSeconds = (ns: number): number => Math.ceil(ns / SECOND) * SECOND;

/** How many schedules a life has, by how often lives had to end before their time. The same on every machine. */
export class SeriesLength {
  private lived = 0;
  private ended = 0;
  /** Of the next lives. */
  count = 1;

  /** `schedules` were lived, and after the last of them the lab was not as before. */
  saw(schedules: number, wasCutShort: boolean): void {
    this.lived += schedules;
    if (wasCutShort) this.ended++;
  }

  /** After a round: looks at that one alone, as what was found has been mended since. */
  adapt(): void {
    if (this.lived > 0) this.count = Math.min(MOST, Math.max(1, Math.round(this.lived / Math.max(this.ended, 1))));
    this.lived = 0;
    this.ended = 0;
  }
}

/** From there on the start is a small part of a life. */
const MOST = 24;
