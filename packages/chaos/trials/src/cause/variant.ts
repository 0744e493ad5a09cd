// A scenario with suspects switched off. Every step keeps its index and its time, so the checks keep their names.

import type { FaultRule, TimeSpan } from '@netreel/host';
import { type LabSpec, NEVER, type QuirkName, hostProfile, isFixed, quirkNames } from '@netreel/sim';
import { faultIdOf } from '@netreel/views';
import type { FaultStep, Scenario, Step } from '@netreel/world';

/** How a repetition differs from its run. The indexes of `meanwhile` follow those of the steps. */
export interface Variant {
  /** The indexes of the faults that are inert. */
  readonly off?: readonly number[];
  /** A command that becomes a wait of its own length. */
  readonly skipped?: { readonly index: number; readonly ns: number };
  /** A replay that plays only this part of its time. */
  readonly narrowed?: TimeSpan & { readonly index: number };
  /** The only bugs that the engines have. */
  readonly bugs?: readonly QuirkName[];
  readonly seed?: number;
}

/** Those that the engine of some host has. */
export const bugsOf = (lab: LabSpec): QuirkName[] =>
  quirkNames.filter((name) =>
    lab.nodes.some(({ kind }, node) => kind === 'host' && !isFixed(lab, name, hostProfile(lab, node))),
  );

export const idOf = ({ leader, rules }: FaultStep): string => leader?.fault ?? faultIdOf(rules[0]!.id);

export function varied(scenario: Scenario, { off = [], skipped, narrowed, bugs, seed }: Variant): Scenario {
  const { lab, steps, meanwhile = [] } = scenario;
  const changed = (step: Step, index: number): Step => {
    const { line, title, at } = step;
    if (index === skipped?.index) return { kind: 'wait', ns: skipped.ns, line, title, ...(at !== undefined && { at }) };
    if (step.kind !== 'fault') return step;
    const rules = off.includes(index)
      ? [inertRule(idOf(step))]
      : index === narrowed?.index
        ? step.rules.map((rule) => within(rule, narrowed))
        : step.rules;
    // A fault may have met only what a suspect has caused.
    return { ...step, rules, isOptional: true };
  };
  return {
    ...scenario,
    lab: {
      ...lab,
      ...(bugs && { fixed: quirkNames.filter((name) => !bugs.includes(name)) }),
      ...(seed !== undefined && { seed }),
    },
    steps: steps.map(changed),
    meanwhile: meanwhile.map((step, place) => changed(step, steps.length + place)),
  };
}

/** No node has this name. */
const NOBODY = [''];

/** It strikes nothing, but begins and ends as the fault would, for `lift` and for measures. */
const inertRule = (id: string): FaultRule => ({
  id,
  from: NOBODY,
  to: NOBODY,
  traffic: {},
  effect: { kind: 'duplicate', delayNs: 0 },
  chancePpm: 0,
  count: 0,
  until: NEVER,
});

function within(rule: FaultRule, { fromNs, untilNs }: TimeSpan): FaultRule {
  const { effect } = rule;
  if (effect.kind === 'replay') return { ...rule, effect: { ...effect, onlyWithin: { fromNs, untilNs } } };
  if (effect.kind !== 'replay-downtimes') return rule;
  const downtimes = effect.downtimes
    .filter((each) => each.fromNs < untilNs && (each.fromNs >= fromNs || each.untilNs > fromNs))
    .map((each) => ({ ...each, fromNs: Math.max(each.fromNs, fromNs), untilNs: Math.min(each.untilNs, untilNs) }));
  return downtimes.length === 0 ? inertRule(rule.id) : { ...rule, effect: { ...effect, downtimes } };
}
