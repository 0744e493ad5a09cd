// What happens to a lab while its scenario goes on, as a scenario file writes it under `meanwhile`. A search draws such
// lists, and makes them simpler: they are data, so whatever a step can do, a search can do, and people can read it.

import { type Json, MILLISECOND, type SimTime, formatTime, parseDuration, writeDuration } from '@netreel/sim';

/**
 * A step in the words of a scenario file. A drawn step may have more keys, which {@link asWritten} removes: `undo`,
 * the later steps that undo it; `aim`, the label of the moment that it is aimed at; and `variation`, if it is one.
 */
export type WrittenStep = { readonly [key: string]: Json };

/** The part of a scenario that a search may change. */
export interface Trial {
  /** Names of Docker's bugs that the lab has. */
  readonly bugs: readonly string[];
  readonly hosts: readonly string[];
  readonly steps: readonly WrittenStep[];
  /** Each with its `at`, in order of time. */
  readonly meanwhile: readonly WrittenStep[];
  /** Absent for the scenario's own. */
  readonly interleaving?: 'fine';
}

/** A step that tells which seed chance follows from there on, and does nothing to the lab. */
export function isSeed(step: WrittenStep): boolean {
  return step['seed'] !== undefined;
}

/** The moment that a written step is pinned to; 0 without one. */
export function momentOf(step: WrittenStep): SimTime {
  return parseDuration(String(step['at'] ?? '0')) ?? 0;
}

/** The step at another moment: `at` comes first, as people read it. */
export function pinned(step: WrittenStep, at: SimTime): WrittenStep {
  const text = at % MILLISECOND === 0 ? writeDuration(at) : formatTime(at);
  return { at: text, ...withoutKeys(step, 'at') };
}

/** In order of time; equal moments stay as they are. */
export function inOrderOfTime(steps: readonly WrittenStep[]): WrittenStep[] {
  return [...steps].sort((a, b) => momentOf(a) - momentOf(b));
}

/** The steps that undo a step. They stay in it, so that shrinking cannot remove them alone. */
export const undoOf = (step: WrittenStep): readonly WrittenStep[] => (step['undo'] ?? []) as readonly WrittenStep[];

/** The step and its undoing, later by `ns`. */
export function shifted(step: WrittenStep, ns: number): WrittenStep {
  const undo = undoOf(step).map((each) => shifted(each, ns));
  return { ...pinned(step, momentOf(step) + ns), ...(undo.length === 0 ? {} : { undo }) };
}

/** When a step's fault ends; for other steps, their moment. */
export function endOf(step: WrittenStep): SimTime {
  return momentOf(step) + (parseDuration(String((step['fault'] as WrittenStep | undefined)?.['for'] ?? '0')) ?? 0);
}

/** A copy of the step that lacks these keys. */
export const withoutKeys = (step: WrittenStep, ...keys: readonly string[]): WrittenStep =>
  Object.fromEntries(Object.entries(step).filter(([key]) => !keys.includes(key)));

/** The step without the keys that only a search knows. */
export const bare = (step: WrittenStep): WrittenStep => withoutKeys(step, 'undo', 'aim', 'variation');

/** Steps as a scenario file has them. What a host undoes at one moment is one line, the last operation first. */
export function asWritten(steps: readonly WrittenStep[]): WrittenStep[] {
  const undoing = new Map<string, WrittenStep>();
  for (const { at, ...command } of [...steps].reverse().flatMap(undoOf)) {
    const [host, line] = Object.entries(command)[0] as [string, string];
    const key = `${String(at)} ${host}`;
    const before = undoing.get(key)?.[host] as string | undefined;
    // Two clients have typed the same.
    if (before?.endsWith(line) === true) continue;
    undoing.set(key, { at: at!, [host]: before === undefined ? line : `${before}\n${line}`, title: 'Undo' });
  }
  return undoing.size === 0 ? steps.map(bare) : inOrderOfTime([...steps.map(bare), ...undoing.values()]);
}
