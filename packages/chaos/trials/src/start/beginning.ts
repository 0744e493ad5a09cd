// Decides whether two runs have the same history up to a step.

import { createHash } from 'node:crypto';
import { debuglog } from 'node:util';
import type { WrittenStep } from '@netreel/schedules';
import { NEVER, type SimTime, parseDuration } from '@netreel/sim';
import { Measuring } from '@netreel/views';
import { type Scenario, type Step, isWorkload } from '@netreel/world';
import type { Job } from '../job.js';

/** These fields describe or evaluate a run. Any other field, also a new one, is taken to affect its history. */
const WITHOUT_EFFECT: ReadonlySet<string> = new Set([
  'name',
  'compose',
  'describedImages',
  'formsSwarm',
  'always',
  'eventually',
  'availability',
  'never',
  'sometimes',
  'measures',
]);

/** The time at which the job's own steps begin; undefined if the job shares no start. */
export function firstFaultAt({ scenario, branch, setupSteps, stacks }: Job): SimTime | undefined {
  const { meanwhile = [] } = scenario as { meanwhile?: readonly WrittenStep[] };
  if ((branch ?? stacks) !== undefined || (meanwhile.length === 0 && setupSteps === undefined)) return undefined;
  return Math.min(NEVER, ...meanwhile.map(timeOf));
}

const timeOf = ({ at }: WrittenStep): SimTime => parseDuration(String(at)) ?? 0;

/** The job's `meanwhile` steps before a time, as text. */
export function pastOf({ scenario }: Job, until: SimTime): string {
  const { meanwhile = [] } = scenario as { meanwhile?: readonly WrittenStep[] };
  return JSON.stringify(meanwhile.filter((step) => timeOf(step) < until));
}

/** Jobs with the same key are identical up to that time, or to the end of their `setupSteps`. */
export function setupKeyOf({ scenario, setupSteps }: Job): string {
  const steps = (scenario as { steps?: readonly WrittenStep[] }).steps?.slice(0, setupSteps);
  return JSON.stringify({ ...(scenario as object), steps, meanwhile: undefined, explore: undefined });
}

/**
 * A key for each step. Runs with the same key have the same history until that step or one of `meanwhile` can start. A
 * step that waits for background commands has none, as it takes effect before it starts.
 */
export function beginningKeysOf(scenario: Scenario): (string | undefined)[] {
  // Meters of the network watch a start, so its runs must ask the same of them.
  const watched = new Measuring(scenario).network.isWanted && [scenario.measures, scenario.availability];
  // A failed step ends only a run that has a workload.
  const hash = createHash('sha256').update(textOf([settingsOf(scenario), watched, scenario.steps.some(isWorkload)]));
  const tests = scenario.steps.filter((step) => step.kind === 'command' && step.workload?.test !== undefined);
  const firstTest = tests.length === 0 ? Infinity : scenario.steps.indexOf(tests[0]!);
  return scenario.steps.map((step, index) => {
    const key = step.kind === 'gather' || index > firstTest ? undefined : hash.copy().digest('base64');
    hash.update(textOf(withoutPlace(step)));
    return key;
  });
}

/** Whether a trial of `past` that has reached `until` can go on as one of `scenario`. */
export function beginsWith(scenario: Scenario, past: Scenario, until: SimTime): boolean {
  const beginningOf = (each: Scenario): Record<string, unknown> => {
    const { lab, steps, always, never = [], sometimes = [] } = each;
    return {
      ...settingsOf(each),
      // A secret or a start time has no effect until a step needs it.
      'lab.startTimesFrom': undefined,
      'lab.startTimes': (lab.startTimesFrom ?? 0) < until ? lab.startTimes : undefined,
      'lab.privateVariables': past.compose?.settings.privateValues.map(([name]) => lab.privateVariables?.[name]),
      // A trial evaluates these checks while it runs.
      'checks': [always, never, sometimes],
      'steps': steps.slice(0, past.steps.length).map(withoutPlace),
    };
  };
  const [wanted, done] = [beginningOf(scenario), beginningOf(past)];
  const differing = Object.keys({ ...wanted, ...done }).find((key) => textOf(wanted[key]) !== textOf(done[key]));
  if (differing !== undefined) debuglog('netreel')('the started lab differs in %s', differing);
  return differing === undefined;
}

/** All that affects a history, apart from the steps. */
function settingsOf({ lab, ...scenario }: Scenario): Record<string, unknown> {
  return Object.fromEntries([
    ...Object.entries(scenario).filter(([key]) => !WITHOUT_EFFECT.has(key) && key !== 'steps' && key !== 'meanwhile'),
    ...Object.entries({ ...lab, name: '' }).map(([key, value]) => [`lab.${key}`, value]),
  ]);
}

const withoutPlace = (step: Step): Step => ({ ...step, line: 0 });

const textOf = (data: unknown): string =>
  JSON.stringify(data, (_, value: unknown) => {
    if (value instanceof Map || value instanceof Set) return [...value];
    return value instanceof RegExp || typeof value === 'bigint' ? String(value) : value;
  });
