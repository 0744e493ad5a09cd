// How long the targets of a search take to stop. One that ignores SIGTERM takes its whole grace period.

import { type Budget, GRAIN_NS, type Trial, faultStep, overAtOf } from '@netreel/schedules';
import type { Resident } from '@netreel/trials';
import type { ScheduleRunner } from './schedule-runner.js';

export const longestGraceNs = (targets: readonly Resident[]): number =>
  Math.max(0, ...targets.map(({ graceNs }) => graceNs));

/** Stops them all in one short run, unless no stop could outlast the faults anyway. */
export async function measureStopNs(
  runner: ScheduleRunner,
  trial: Trial,
  budget: Budget,
  targets: readonly Resident[],
): Promise<number> {
  const graceNs = longestGraceNs(targets);
  if (overAtOf(budget, graceNs) === budget.application!.healedAt) return graceNs;
  const [at] = budget.between;
  const stop = faultStep(budget.faultKinds, at, { restart: [...new Set(targets.map(({ reference }) => reference))] });
  const phases = [{ until: at + graceNs, running: [] }];
  const verdict = await runner.verdictOf({ ...trial, meanwhile: [stop] }, { exits: true, phases });
  const longestNs = Math.max(...targets.map((each) => (verdict?.exits?.[each.reference] ?? at + each.graceNs) - at));
  return Math.min(Math.floor(longestNs / GRAIN_NS) * GRAIN_NS, graceNs);
}
