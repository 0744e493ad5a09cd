// Takes the replays that outlast a scenario's work out of it, so that a search can play windows of them instead.

import type { NetworkHistory } from '@netreel/host';
import { type Values, historyName, partsOfName, windowOf } from '@netreel/network-history';
import {
  type ScenarioText,
  excerptFault,
  exploreOf,
  historiesOf,
  hostNames,
  isInline,
  knownOf,
  knownUnderlay,
  withoutLeftOut,
} from '@netreel/scenario';
import type { WrittenFault, WrittenStep } from '@netreel/schedules';
import { type Json, NEVER, type SimTime } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import type { CaveatGroup } from '@netreel/views';
import type { Scenario, Step } from '@netreel/world';

export interface LongReplay {
  /** Empty for a table that stands in the scenario. */
  readonly file: string;
  readonly offsetNs: number;
  /** The part that the fault plays, without what its `map` leaves out. */
  readonly history: NetworkHistory;
  /** The fault that plays this window of `history`. */
  faultFor(window: NetworkHistory): WrittenFault;
  /** When the scenario begins it and lifts it. `stepsAt` has the beginning of each step that is left. */
  spanIn(stepsAt: readonly SimTime[]): readonly [SimTime, SimTime];
}

export interface SplitScenario {
  readonly source: Pick<ScenarioText, 'file' | 'value' | 'included'>;
  readonly replays: readonly LongReplay[];
}

/** The keys under which a step has further steps. */
export const NESTING = ['together', 'do'];

export function splitLongReplays(source: ScenarioText, scenario: Scenario): SplitScenario {
  const file = source.value as Readonly<Record<string, Json>>;
  const { steps = [], meanwhile = [] } = file as { steps?: WrittenStep[]; meanwhile?: WrittenStep[] };
  const found = new Map<WrittenFault, Step>();
  for (const fault of [...steps, ...meanwhile].flatMap(faultsIn)) {
    const step = stepOf(fault, source, scenario);
    if (step?.kind === 'fault' && step.forNs! > workNsAfter(step, source, scenario)) found.set(fault, step);
  }
  if (found.size === 0) return { source, replays: [] };
  const value = { ...file, steps: without(steps, found), meanwhile: without(meanwhile, found) };
  const replays = [...found].map(([fault, step]) => longReplay(fault, step, [...found.values()], source, scenario));
  const text = JSON.stringify({ ...value, included: undefined });
  const isSpare = (path: string): boolean => replays.some((each) => each.file === path) && !text.includes(path);
  const { included: _carried, ...rest } = value as typeof file;
  const included = new Map([...source.included].filter(([path]) => !isSpare(partsOfName(path)[0])));
  return { source: { file: source.file, value: rest, included }, replays };
}

/** Those of the file, which its windows do not carry. */
export const caveatsOf = ({ file, history }: LongReplay): CaveatGroup[] =>
  history.caveats.map((text) => ({
    kind: 'no-effect',
    subjects: [file],
    count: 1,
    detail: `${file || 'the history'} ${text}`,
  }));

export const innerStepsOf = (step: WrittenStep, key: string): readonly WrittenStep[] =>
  Array.isArray(step[key]) ? (step[key] as readonly WrittenStep[]) : [];

function faultsIn(step: WrittenStep): WrittenFault[] {
  const fault = step['fault'] as WrittenFault | undefined;
  return fault?.['replay'] === undefined
    ? NESTING.flatMap((key) => innerStepsOf(step, key).flatMap(faultsIn))
    : [fault];
}

function playedBy(fault: WrittenFault, source: ScenarioText) {
  const value = String(fault['replay']);
  const whole = historiesOf(source).get(historyName(value, fault['values'] as Values | undefined))!;
  const nsOf = (key: string): number | undefined =>
    fault[key] === undefined ? undefined : (readDuration(String(fault[key])) as number);
  const offsetNs = nsOf('offset') ?? 0;
  const lengthNs = Math.min(nsOf('for') ?? Infinity, whole.lengthNs - offsetNs);
  return { file: isInline(value) ? '' : value, whole, offsetNs, lengthNs };
}

function stepOf(fault: WrittenFault, source: ScenarioText, { steps, meanwhile = [] }: Scenario): Step | undefined {
  const { file, offsetNs, lengthNs } = playedBy(fault, source);
  return [...steps, ...meanwhile].find(
    (step) =>
      step.kind === 'fault'
      && step.rules.some(
        ({ effect }) =>
          'offsetNs' in effect
          && 'lengthNs' in effect
          && [effect.file, effect.offsetNs, effect.lengthNs].join() === [file, offsetNs, lengthNs].join(),
      ),
  );
}

function workNsAfter(replay: Step, source: ScenarioText, { steps }: Scenario): number {
  const later = steps.slice(steps.indexOf(replay) + 1);
  const waitsNs = later.reduce((ns, step) => ns + (step.kind === 'wait' ? step.ns : 0), 0);
  return steps.reduce(
    (ns, step) => Math.max(ns, (step.kind === 'command' && step.workload?.lastsNs) || 0),
    Math.max(waitsNs, exploreOf(source).between?.[1] ?? 0),
  );
}

/** A lift loses the ids of the faults that go. */
function without(steps: readonly WrittenStep[], gone: ReadonlyMap<WrittenFault, Step>): WrittenStep[] {
  const ids = [...gone.keys()].map((fault) => fault['id']);
  return steps.flatMap((step): WrittenStep[] => {
    if (gone.has(step['fault'] as WrittenFault)) return [];
    const key = ['lift', ...NESTING].find((name) => name in step);
    if (key === undefined) return [step];
    const left =
      key === 'lift' ? [step[key]!].flat().filter((id) => !ids.includes(id)) : without(innerStepsOf(step, key), gone);
    return left.length === 0 ? [] : [{ ...step, [key]: left }];
  });
}

function longReplay(
  fault: WrittenFault,
  step: Step,
  all: readonly Step[],
  source: ScenarioText,
  { lab, steps, meanwhile = [] }: Scenario,
): LongReplay {
  const { file, whole, offsetNs, lengthNs } = playedBy(fault, source);
  const hosts = hostNames((source.value as { hosts: unknown }).hosts);
  const known = { ...knownOf(hosts), underlay: knownUnderlay(lab, lab.outside?.services.length ?? 0) };
  const lifts = (lift: Step, replay: Step): string[] =>
    lift.kind === 'lift' && replay.kind === 'fault'
      ? lift.ids.filter((id) => replay.rules[0]!.id.split('/')[0] === id)
      : [];
  const isGone = (each: Step): boolean =>
    all.includes(each)
    || (each.kind === 'lift' && all.flatMap((replay) => lifts(each, replay)).length === each.ids.length);
  const startOf = (each: Step, stepsAt: readonly SimTime[]): SimTime => {
    const place = steps.slice(0, steps.indexOf(each)).filter((other) => !isGone(other)).length;
    return Math.max(each.at ?? 0, steps.includes(each) ? (stepsAt[place] ?? stepsAt.at(-1) ?? 0) : 0);
  };
  const lift = [...steps, ...meanwhile].find((each) => lifts(each, step).length > 0);
  return {
    file,
    offsetNs,
    history: windowOf(withoutLeftOut(whole, fault, known), offsetNs, offsetNs + lengthNs),
    faultFor: (window) => excerptFault(fault, window),
    spanIn: (stepsAt) => [startOf(step, stepsAt), lift === undefined ? NEVER : startOf(lift, stepsAt)],
  };
}
