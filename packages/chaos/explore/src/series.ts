// Several fault schedules run in sequence in one trial, because the set-up is most of a trial's cost. Each schedule
// gets the recovery time that it would get alone, and switches to its own seed before its first fault.

import {
  type Budget,
  type Cluster,
  type Plan,
  type ScheduleStep,
  type Trial,
  chaseOf,
  clusterAfter,
  inOrderOfTime,
  isCommand,
  isSeed,
  repairs,
  scheduleOf,
  shifted,
} from '@netreel/schedules';
import { SECOND, type SimTime, writeDuration } from '@netreel/sim';
import { type Phase, type ProbeOrders, type TrialResult, waitOf } from '@netreel/trials';
import type { Windows } from './history/windows.js';
import type { SearchedScenario } from './searched-scenario.js';

export type Proposal = Pick<Schedule, 'plan' | 'strategy' | 'branching'>;

/** How a run that has passed is repeated with further faults. */
export interface Branching {
  /** What the run must observe. */
  readonly probes: ProbeOrders;
  /** For each branch: the steps that it adds, the earliest first. */
  stepsAfter(verdict: TrialResult): (readonly ScheduleStep[])[];
}

/** One schedule of a trial. */
export interface Schedule {
  readonly seed: number;
  readonly plan: Plan;
  /** The name of the strategy that has proposed it; absent for a run without faults. */
  readonly strategy?: string;
  readonly branching?: Branching;
  /** Its faults, commands and seeds, as in a trial of its own. */
  readonly steps: readonly ScheduleStep[];
  /** The same as the whole trial has them. */
  readonly placed: readonly ScheduleStep[];
  /** The number of faults and commands in the schedule. */
  readonly drawn: number;
  /** A trial with this schedule only. */
  readonly alone: Trial;
  /** A trial with all schedules and repairs up to this one; undefined if it would equal `alone`. */
  readonly together: Trial | undefined;
}

/** A trial and the schedules that it got through. Only the last of them can have failed. */
export interface Outcome {
  readonly schedules: readonly Schedule[];
  readonly verdict: TrialResult;
  /** Those of the first schedule. They count as parts of its run. */
  readonly branches?: readonly Outcome[];
}

export interface SeriesTrial {
  readonly trial: Trial;
  /** Empty if the scenario has room for only one schedule. */
  readonly phases: readonly Phase[];
  readonly schedules: readonly Schedule[];
}

/** The time after each schedule for restarting what it stopped. */
const REPAIR_NS = 30 * SECOND;

export class Series {
  /** The time from the start of a schedule to the end of its repairs; undefined if only one schedule fits. */
  private readonly lengthNs: number | undefined;
  /** The start of the scenario's last wait, in which all schedules run. */
  private readonly waitsAt: SimTime;

  /** `undisturbed` is the scenario's verdict without faults. */
  constructor(
    private readonly written: SearchedScenario,
    readonly budget: Budget,
    undisturbed?: TrialResult,
    readonly interleaving?: Trial['interleaving'],
  ) {
    const { steps, meanwhile } = written.undisturbed;
    const [from, to] = undisturbed?.quiet ?? [0, 0];
    const isLast = to > from && to - from === waitOf(steps.at(-1) ?? {});
    // Schedules can follow each other only if the set-up is over before the first fault, and no step or final check
    // follows the wait.
    const hasRoom =
      isLast
      && from <= budget.between[0]
      && budget.between[1] < to
      && meanwhile.length === 0
      && written.windows === undefined
      && !written.hasFinalChecks;
    // A fault may be longer than the scenario's own wait.
    const settledAt = Math.max(to, budget.between[1] + budget.lastingNs[1] + written.settlingNs);
    this.waitsAt = from;
    // Programs cost CPU time for each virtual second. A simulated cluster idles for free, and settles.
    this.lengthNs = !hasRoom
      ? undefined
      : budget.application === undefined
        ? inSeconds(settledAt - budget.between[0]) + REPAIR_NS
        : inSeconds(to - budget.between[0]);
  }

  get windows(): Windows | undefined {
    return this.written.windows;
  }

  /** Whether a trial can have several schedules. */
  get isPossible(): boolean {
    return this.lengthNs !== undefined;
  }

  /** Builds a trial with the schedules of the seeds `from` to `until - 1`. */
  build(
    bugs: readonly string[],
    from: number,
    until: number,
    propose: (seed: number, isFirst: boolean) => Proposal,
  ): SeriesTrial {
    const { budget, lengthNs = 0 } = this;
    const schedules: Schedule[] = [];
    const phases: Phase[] = [];
    const all: ScheduleStep[] = [];
    let cluster: Cluster = budget.cluster;
    let laterNs = 0;
    for (let seed = from; seed < until; seed++) {
      const proposal = propose(seed, seed === from);
      // A chase adds steps while it runs, so it has a trial of its own.
      if (seed > from && (chaseOf(proposal.plan) ?? chaseOf(schedules[0]!.plan)) !== undefined) break;
      const drawn = scheduleOf({ ...budget, cluster }, proposal.plan);
      const seedAt = seedTimeOf(budget, drawn, seed === from);
      // An aimed schedule has the seeds of its parent.
      const own: ScheduleStep[] = drawn.some(isSeed) ? drawn : [{ type: 'seed', at: seedAt, seed }, ...drawn];
      const placed = own.map((step) => shifted(step, laterNs));
      all.push(...placed);
      // The schedules of an application undo themselves.
      const needsRepairs = budget.application === undefined;
      if (needsRepairs) cluster = clusterAfter(cluster, drawn.filter(isCommand));
      const repairedAt = Math.max(budget.between[0] + laterNs + lengthNs - REPAIR_NS, all.at(-1)!.at + SECOND);
      if (this.isPossible && needsRepairs) all.push(...repairs(drawn, cluster, repairedAt));
      laterNs += lengthNs;
      const until = budget.between[0] + laterNs;
      const alone = this.trial(bugs, own, budget.between[0] + lengthNs);
      const steps = all.length;
      const together = (): Trial | undefined =>
        steps === own.length ? undefined : this.trial(bugs, all.slice(0, steps), until);
      // `together` is built lazily: only a failed schedule needs it.
      schedules.push({
        seed,
        ...proposal,
        steps: own,
        placed,
        drawn: own.filter((step) => !isSeed(step)).length,
        alone,
        get together() {
          return together();
        },
      });
      phases.push({ until, running: cluster.containers.map(({ host, name }) => [host, name]) });
    }
    const trial = this.trial(bugs, all, budget.between[0] + laterNs);
    return { schedules, trial, phases: this.isPossible ? phases : [] };
  }

  /** Builds a trial whose last wait ends at `until`. */
  private trial(bugs: readonly string[], meanwhile: readonly ScheduleStep[], until: SimTime): Trial {
    const trial = this.written.undisturbed;
    const steps =
      this.lengthNs === undefined
        ? trial.steps
        : [
            ...trial.steps.slice(0, -1),
            { ...trial.steps.at(-1), wait: writeDuration(inSeconds(until - this.waitsAt)) },
          ];
    return {
      ...trial,
      bugs,
      steps,
      meanwhile: inOrderOfTime([...trial.meanwhile, ...meanwhile]),
      ...(this.interleaving && { interleaving: this.interleaving }),
    };
  }
}

/** An application follows the seed from the start of its work. A cluster idles until its first fault. */
function seedTimeOf({ application, between }: Budget, drawn: readonly ScheduleStep[], isFirst: boolean): SimTime {
  if (application === undefined) return drawn[0]?.at ?? between[0];
  return isFirst ? application.workAt : between[0];
}

/** Rounds up to whole seconds, which keeps written scenarios readable. */
const inSeconds = (ns: number): number => Math.ceil(ns / SECOND) * SECOND;

/** Chooses the number of schedules in a trial from how often trials ended early. It uses no wall time. */
export class SeriesLength {
  private schedules = 0;
  private ended = 0;
  /** The number of schedules in each of the next trials. */
  count = 1;

  /** Counts a trial that ran `schedules` schedules. `wasCutShort`: the lab did not recover from the last one. */
  saw(schedules: number, wasCutShort: boolean): void {
    this.schedules += schedules;
    if (wasCutShort) this.ended++;
  }

  /** Sets `count` from the last generation only, because the bugs that earlier ones found are switched off. */
  adapt(hasPrograms = false): void {
    const perEarlyEnd = Math.round(this.schedules / Math.max(this.ended, 1));
    if (this.schedules > 0) {
      this.count = Math.min(hasPrograms ? SCHEDULES_WITH_PROGRAMS_MAX : SCHEDULES_MAX, Math.max(1, perEarlyEnd));
    }
    this.schedules = 0;
    this.ended = 0;
  }
}

/** With this many schedules, the set-up is a small part of a trial. */
const SCHEDULES_MAX = 24;
/** Only the first schedule of a trial can be aimed. */
const SCHEDULES_WITH_PROGRAMS_MAX = 4;
