// Draws the operations of a workload. Its data type chooses their arguments.

import type { Json, RandomStream } from '@netreel/sim';
import { type ClientOperation, DATA_TYPES, type Invocation } from '@netreel/checkers';
import { type ClientsPlan, type OperationPlan, usesPlaceholder } from './plan.js';
import type { Shape } from './shape.js';

/** Values stay below 16 digits, so that answers are read as exact numbers. */
const VALUE_MAX = 1e14;
/** Values from 1 would equal a server's own ids, so that a read of the wrong field would pass its calibration. */
const VALUE_OFFSET = 100;
/** A surge's lists are short-lived, so that it races on new rows, while the other clients do on old ones. */
const SURGE_OPERATIONS_PER_KEY = 6;

export class OperationGenerator {
  private lastValue: number;
  private drawn = 0;
  /** By key: the value that a client last wrote or read, which the next `cas` expects. */
  private readonly seen = new Map<string | undefined, Json>();

  private readonly withValue: ReadonlySet<OperationPlan>;

  constructor(private readonly plan: ClientsPlan) {
    this.lastValue = plan.calibrates || plan.feed ? VALUE_OFFSET : 0;
    this.withValue = new Set(plan.operations.filter((each) => usesPlaceholder(each, 'value')));
  }

  /** An operation of one of `choices`, by their weights. `keyIndex` is the key, or the account that pays. */
  draw(
    draws: RandomStream,
    choices: readonly OperationPlan[],
    keyIndex: number,
    allKeys = this.nextKeys(),
    { weights, keys: keyCount }: Shape = {},
  ): Invocation {
    const { data } = this.plan;
    const weightOf = ({ type, weight }: OperationPlan): number => weights?.[type] ?? weight;
    let rest = draws.below(choices.reduce((sum, each) => sum + weightOf(each), 0));
    const operation = choices.find((each) => (rest -= weightOf(each)) < 0)!;
    const keys = keyCount === undefined ? allKeys : allKeys.slice(0, keyCount);
    const key = keys[keyIndex % keys.length]!;
    return DATA_TYPES[data].draw(operation.type, {
      keys,
      key,
      seen: this.seen.get(key) ?? null,
      types: choices.map(({ type }) => type),
      weights,
      below: (bound) => draws.below(bound),
      newValue: () => (this.withValue.has(operation) ? { value: this.newValue() } : {}),
    });
  }

  newValue(): number {
    return ++this.lastValue;
  }

  /** Keeps new values above one that the server had before. */
  avoid(old: unknown): void {
    if (typeof old === 'number' && old > this.lastValue && old < VALUE_MAX) this.lastValue = Math.ceil(old);
  }

  /** Returns the keys for each operation of a surge that keeps to `count` of them. New lists are added to `all`. */
  keysOfSurge(count: number | undefined, all: string[]): () => readonly string[] {
    const { operationsPerKey, spansKeys } = DATA_TYPES[this.plan.data];
    if (count === undefined) return () => this.keysAfter(this.drawn);
    if (operationsPerKey === undefined) return () => all.slice(0, Math.max(count, spansKeys ? 2 : 1));
    const active: string[] = [];
    let drawn = 0;
    return () => {
      if (++drawn % SURGE_OPERATIONS_PER_KEY === 0) active.shift();
      while (active.length < count) {
        all.push(String(all.length + 1));
        active.push(all.at(-1)!);
      }
      return active;
    };
  }

  private nextKeys(): readonly string[] {
    return this.keysAfter(this.drawn++);
  }

  private keysAfter(drawn: number): readonly string[] {
    const { keys, activeKeys, data } = this.plan;
    if (activeKeys === undefined) return keys;
    const retired = Math.min(Math.floor(drawn / DATA_TYPES[data].operationsPerKey!), keys.length - activeKeys);
    return keys.slice(retired, retired + activeKeys);
  }

  observe({ type, key, value, result, outcome, phase }: ClientOperation): void {
    for (const each of phase === 'first' ? [result].flat() : []) this.avoid(each);
    if (outcome !== 'ok') return;
    const seen = (type === 'read' ? result : value) ?? null;
    // `$old` becomes part of a shell line or a URL.
    this.seen.set(key, typeof seen === 'number' || (typeof seen === 'string' && /^[\w.-]+$/.test(seen)) ? seen : null);
  }
}
