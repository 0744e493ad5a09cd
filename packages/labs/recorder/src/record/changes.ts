// How two successive states differ.

import { type Item, type Option, type Step, byId } from '@netreel/clone';

export interface TimedStep {
  /** By the recorder's clock. */
  readonly atMs: number;
  readonly step: Step;
}

export interface Changes<T> {
  readonly added: readonly T[];
  readonly removed: readonly T[];
  /** Those that may have changed. */
  readonly kept: readonly (readonly [before: T, after: T])[];
}

export function changesOf<T extends Item>(before: readonly T[], after: readonly T[]): Changes<T> {
  const [old, present] = [byId(before), byId(after)];
  return {
    added: after.filter(({ id }) => !old.has(id)),
    removed: before.filter(({ id }) => !present.has(id)),
    kept: after.filter((item) => (old.get(item.id) ?? item) !== item).map((item) => [old.get(item.id)!, item]),
  };
}

export const without = (options: readonly Option[], others: readonly Option[]): Option[] =>
  options.filter(([flag, value]) => !others.some((other) => other[0] === flag && other[1] === value));
