// All effects, and the questions that their declarations answer.

import { NEVER } from '@netreel/sim';
import type { FaultRule } from '../rule.js';
import { CLOCK_EFFECTS, type ClockEffect } from './clocks.js';
import { CONTAINER_EFFECTS, type ContainerEffect } from './containers.js';
import type { Declaration, Declarations, TraitName } from './declaration.js';
import { FILE_EFFECTS, type FileEffect } from './files.js';
import { HOST_EFFECTS, type HostEffect } from './hosts.js';
import { NAME_EFFECTS, type NameEffect } from './names.js';
import { DOWNTIME_EFFECTS, type DowntimeReplay } from './replays.js';
import { ROUTER_EFFECTS, type RouterEffect } from './router.js';
import { ALWAYS_PPM } from './spelling.js';
import { TRAFFIC_EFFECTS, type TrafficEffect } from './traffic.js';
import { WORKLOAD_EFFECTS, type WorkloadEffect } from './workloads.js';

export type { NameEffect, TrafficEffect };
/** What happens to the machines in a rule's `from`. */
export type MachineEffect =
  | HostEffect
  | ClockEffect
  | ContainerEffect
  | FileEffect
  | RouterEffect
  | WorkloadEffect
  | DowntimeReplay;
export type FaultEffect = TrafficEffect | NameEffect | MachineEffect;

/** The effect of one kind. */
export type EffectOf<K extends MachineEffect['kind']> = Extract<MachineEffect, { readonly kind: K }>;

const EFFECTS: Declarations<FaultEffect> = {
  ...TRAFFIC_EFFECTS,
  ...NAME_EFFECTS,
  ...HOST_EFFECTS,
  ...CLOCK_EFFECTS,
  ...CONTAINER_EFFECTS,
  ...FILE_EFFECTS,
  ...ROUTER_EFFECTS,
  ...WORKLOAD_EFFECTS,
  ...DOWNTIME_EFFECTS,
};

export const declarationOf = ({ kind }: FaultEffect): Declaration<FaultEffect> =>
  EFFECTS[kind] as Declaration<FaultEffect>;

export function hasTrait({ effect }: FaultRule, name: TraitName): boolean {
  const trait = declarationOf(effect)[name];
  return trait === true || trait?.(effect) === true;
}

/** Whether it strikes messages, and not machines or names. */
export const isAboutTraffic = (rule: FaultRule): rule is FaultRule & { readonly effect: TrafficEffect } =>
  rule.effect.kind in TRAFFIC_EFFECTS;

/** Whether a rule that has dropped a packet drops every equal one. */
export const strikesAlways = (rule: FaultRule): boolean =>
  !isAboutTraffic(rule) || (rule.chancePpm >= ALWAYS_PPM && rule.count === 0 && !hasTrait(rule, 'sparesSome'));

/** Such as a kill: the rule acts when it is added, and nothing is left for its end. */
export function strikesOnce(rule: FaultRule): boolean {
  const { effect, until } = rule;
  const actsLater = effect.kind === 'after-file-calls' || ('restore' in effect && effect.restore === true);
  return until >= NEVER && !actsLater && hasTrait(rule, 'isMomentary');
}
