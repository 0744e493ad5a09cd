// The rules that hold, as orders and events left them.

import type { AnyRecord } from '@netreel/sim';
import type { TrafficEffect } from './effects/all.js';
import type { FaultRule } from './rule.js';

/** By id, in the order in which they came: that is the order in which they are asked. */
export type FaultRules = Map<string, FaultRule>;

/** Applies an event about faults; false when the event is about something else. */
export function evolveFaults(rules: FaultRules, event: AnyRecord): boolean {
  if (event.type === 'FaultMet' || event.type === 'FaultStruck' || event.type === 'OutageMet') return true;
  if (event.type === 'LinkOutageMet' || event.type === 'StoreConsulted' || event.type === 'EndpointMissed') return true;
  if (event.type === 'FaultAdded') {
    const rule = ruleOf((event as unknown as { rule: unknown }).rule);
    rules.set(rule.id, rule);
    return true;
  }
  if (event.type === 'FaultRemoved') {
    rules.delete((event as unknown as { id: string }).id);
    return true;
  }
  return false;
}

/** A rule as histories of version 0.1.0 have it. */
interface FirstRule {
  readonly id: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly kinds: readonly string[];
  readonly action: 'drop' | 'delay' | 'duplicate';
  readonly chancePpm: number;
  readonly delayNs: number;
  readonly until: number;
}

const FIRST_EFFECTS: Readonly<Record<FirstRule['action'], (delayNs: number) => TrafficEffect>> = {
  drop: () => ({ kind: 'loss' }),
  delay: (delayNs) => ({ kind: 'delay', delayNs, jitterNs: 0, distribution: 'uniform', correlationPpm: 0 }),
  duplicate: (delayNs) => ({ kind: 'duplicate', delayNs }),
};

/** The rule in a record, whichever version wrote it. */
export function ruleOf(recorded: unknown): FaultRule {
  if ('effect' in (recorded as FaultRule | FirstRule)) return recorded as FaultRule;
  const { id, from, to, kinds, action, chancePpm, delayNs, until } = recorded as FirstRule;
  return { id, from, to, traffic: kinds.length === 0 ? {} : { kinds }, effect: FIRST_EFFECTS[action](delayNs),
    chancePpm, count: 0, until };
}

/** Whether a rule is the one of this name, or a part of the fault of this name. */
export function isOfFault(id: string, name: string): boolean {
  return id === name || id.startsWith(`${name}/`);
}
