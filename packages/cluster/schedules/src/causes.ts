// Tells apart the schedules that lead to one symptom. Faults of one family on containers of one role are one cause: a
// program cannot tell `n1` from `n2`.

import type { FaultKind, FaultStep, ScheduleStep } from './step.js';

/** Names the roles on a host, and is undefined for other names. */
type RolesOn = (host: string) => readonly string[] | undefined;

/** A name without what tells replicas apart. */
export const roleOf = (name: string): string => name.replace(/[-_.]?\d+/g, '');

/** The causes that a step can be. */
export function causesOf(step: ScheduleStep, rolesOn: RolesOn): string[] {
  if (step.type === 'seed') return [];
  if (step.type === 'command') return [roleOf(step.line)];
  if (step.type === 'other') return [roleOf(JSON.stringify(step.options))];
  if (step.variation !== undefined) return [step.variation];
  return [...new Set(step.kinds.flatMap((kind) => causesOfKind(kind, step, rolesOn)))];
}

function causesOfKind({ name, family, names }: FaultKind, { keys }: FaultStep, rolesOn: RolesOn): string[] {
  // Both ends of a connection feel what happens to it.
  if (family === 'network' || family === 'reads' || family === 'load') return [family];
  return [names === undefined ? [] : keys[name], keys['container'], keys['from']]
    .flat()
    .filter((each) => typeof each === 'string')
    .flatMap((each) => rolesOn(each) ?? [roleOf(each)])
    .map((role) => `${family} ${role}`);
}
