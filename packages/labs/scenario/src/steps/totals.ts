// What a scenario asks for in all, counted before anything of it is done.

import { HOUR } from '@netreel/sim';
import type { Step } from '@netreel/world';
import type { ScenarioSource } from '../source/position.js';

/** Virtual time is a whole number of nanoseconds: 104 days. Steps without a time of their own want some of it, too. */
const HOURS_MAX = 2_400;

export function checkTotals(source: ScenarioSource, steps: readonly Step[]): void {
  let ns = 0;
  for (const step of steps) {
    if (step.at !== undefined && step.at > ns) ns = step.at;
    ns += step.kind === 'wait' ? step.ns : step.kind === 'check' ? step.withinNs : 0;
    if (ns > HOURS_MAX * HOUR) {
      throw source.error(['steps'], `with the step in line ${step.line} the waits add up to more than ${HOURS_MAX}h`);
    }
  }
}
