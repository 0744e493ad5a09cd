// Tells apart the schedules that lead to one symptom. Faults of one family on containers of one role are one cause: a
// program cannot tell a frozen peer from a cut one, nor `n1` from `n2`.

import { type WrittenStep, isSeed, withoutKeys } from './happening.js';

const FAMILIES: Readonly<Record<string, readonly string[]>> = {
  crash: ['kill', 'restart', 'power-loss', 'kill-engine'],
  reads: ['slice', 'join'],
  clock: ['date', 'clock'],
  dns: ['dns'],
};

/** A name without what tells replicas apart. */
export const roleOf = (name: string): string => name.replace(/[-_.]?\d+/g, '');

/** The causes that a step can be. `rolesOn` names the roles on a host, and is undefined for other names. */
export function causesOf(step: WrittenStep, rolesOn: (host: string) => readonly string[] | undefined): string[] {
  if (isSeed(step)) return [];
  if (step['variation'] !== undefined) return [String(step['variation'])];
  const fault = step['fault'] as WrittenStep | undefined;
  if (fault === undefined) return [roleOf(String(Object.values(withoutKeys(step, 'at', 'undo', 'title'))[0]))];
  const family =
    Object.keys(FAMILIES).find((name) => FAMILIES[name]!.some((kind) => kind in fault))
    ?? (['full', 'full-cow', 'error'].includes(String(fault['disk'])) ? 'disk' : 'network');
  // Both ends of a connection feel what happens to it.
  if (family === 'network' || family === 'reads') return [family];
  const names = [
    fault['kill'],
    fault['restart'],
    fault['power-loss'],
    fault['kill-engine'],
    fault['container'],
    fault['from'],
  ]
    .flat()
    .filter((name) => typeof name === 'string');
  return [...new Set(names.flatMap((name) => rolesOn(name) ?? [roleOf(name)]))].map((role) => `${family} ${role}`);
}
