// Tells apart the failures that have one symptom: by the faults that they need, and by their mechanisms.

import { type ScheduleStep, type Target, type Trial, causesOf, isFault, roleOf } from '@netreel/schedules';
import type { Mechanism } from '@netreel/views';
import type { Finding } from './finding.js';

/** Looking for a mechanism costs two long runs. A search looks so often at first, and then once in so many runs. */
const LOOKS = { first: 8, runsEach: 16 } as const;

const keyOf = (mechanism: Mechanism | undefined): string =>
  mechanism === undefined ? '' : [mechanism.kind, ...mechanism.services.map(roleOf)].join(' ');

export const isSameMechanism = (one: Mechanism | undefined, other: Mechanism | undefined): boolean =>
  keyOf(one) === keyOf(other);

/** `known` are always the findings that have the symptom. */
export class Likeness {
  private readonly looked = new Set<string>();

  /** `ownSteps` are the scenario's, and so no cause of one run's failure. */
  constructor(
    private readonly targets: readonly Target[],
    private readonly ownSteps: readonly ScheduleStep[],
  ) {}

  /** Whether a finding needs no fault, and so explains every run. */
  hasCauseless(known: readonly Finding[]): boolean {
    return known.some(({ trial }) => this.causesOf(trial).length === 0);
  }

  /** The trial without the faults that could be a known cause. Undefined if none is left. */
  withoutKnownCauses(trial: Trial, known: readonly Finding[]): Trial | undefined {
    const causes = new Set(known.flatMap((each) => this.causesOf(each.trial)));
    const isKnown = (step: ScheduleStep): boolean =>
      this.causesOf({ ...trial, meanwhile: [step] }).some((cause) => causes.has(cause));
    const rest = { ...trial, meanwhile: trial.meanwhile.filter((step) => !isKnown(step)) };
    return this.causesOf(rest).length === 0 ? undefined : rest;
  }

  /** True once for each symptom and set of faults, as long as a search of so many runs can afford it. */
  takesLook(trial: Trial, symptom: string, runs: number): boolean {
    const kinds = trial.meanwhile.filter(isFault).flatMap((step) => step.kinds.map(({ name }) => name));
    const key = JSON.stringify([symptom, ...new Set([...kinds, ...this.causesOf(trial)].sort())]);
    if (this.looked.has(key) || this.looked.size >= LOOKS.first + runs / LOOKS.runsEach) return false;
    this.looked.add(key);
    return true;
  }

  /** A mechanism may have been overlooked. So a run without one must also lack a fault that each finding needs. */
  isAnotherBug(trial: Trial, mechanism: Mechanism | undefined, known: readonly Finding[]): boolean {
    const causes = this.causesOf(trial);
    return known.every(
      (each) =>
        !isSameMechanism(each.failure.mechanism, mechanism)
        && (mechanism !== undefined || this.causesOf(each.trial).some((cause) => !causes.includes(cause))),
    );
  }

  private causesOf({ meanwhile, hosts }: Trial): string[] {
    const rolesOn = (host: string): string[] | undefined =>
      hosts.includes(host)
        ? this.targets.filter((each) => each.host === host).map(({ name }) => roleOf(name))
        : undefined;
    return meanwhile.filter((step) => !this.ownSteps.includes(step)).flatMap((step) => causesOf(step, rolesOn));
  }
}
