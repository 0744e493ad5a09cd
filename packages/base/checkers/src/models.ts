// What a register, a set, a list and a counter do when operations come one at a time, and the models of users.

import type { ClientOperation, Json } from './history.js';
import type { Specification } from './linearization.js';

/** A system as it would behave with one client. States and results are JSON values. */
export interface Model<State = unknown> {
  /** The state of each key before the first operation. */
  readonly initial: State;
  /**
   * What the operation does in this state, which `step` may change in place. A list gives all that may happen, and an
   * empty list says that the operation cannot take effect now. An operation named `read` must leave the state as it is.
   */
  step(state: State, operation: ClientOperation): Transition<State> | readonly Transition<State>[];
}

export interface Transition<State> {
  readonly state: State;
  /** What the client must get; any answer will do if this is absent. */
  readonly result?: unknown;
}

/** The specifications that are built in. */
export type KnownType = 'register' | 'set' | 'list' | 'counter';

/** `initial`: what a read returns before the first change. */
export function specificationOf(type: KnownType, initial: Json): Specification {
  switch (type) {
    case 'register':
      return register(initial);
    case 'counter':
      return counter(typeof initial === 'number' ? initial : 0);
    default:
      return collection(itemsOf(initial), type === 'list');
  }
}

/** JSON with the members of objects in order, so that equal values have equal texts. */
export function canonical(value: unknown): string {
  // Long histories have millions of numbers, and V8 caches their texts only for String.
  if (Number.isFinite(value)) return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  const kind = Object.prototype.toString.call(value).slice(8, -1);
  if (kind !== 'Object') throw new TypeError(`states and results must be JSON values, not a ${kind}`);
  return `{${Object.entries(value)
    .filter(([, each]) => each !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, each]) => `${JSON.stringify(name)}:${canonical(each)}`)
    .join()}}`;
}

/** The items that a read of a set or a list returned, as canonical texts. */
export function itemsOf(result: Json | undefined): string[] {
  if (result === null || result === undefined) return [];
  return Array.isArray(result) ? result.map(canonical) : [canonical(result)];
}

/** The state is the value's canonical text. A `cas` that is `ok` with the result false found another value. */
function register(initial: Json): Specification<string> {
  return {
    initial: canonical(initial),
    textOf: (state) => state,
    effectOf: ({ type, old, value }) => canonical([type, old, value]),
    next(state, { type, value, old, result, outcome }) {
      if (type === 'read') return state === canonical(result) ? [state] : [];
      if (type !== 'cas') return [canonical(value)];
      const isEqual = state === canonical(old);
      if (outcome === 'ok' && result === false) return isEqual ? [] : [state];
      return isEqual ? [canonical(value)] : [];
    },
    relevant: observedWrites,
  };
}

/** An unknown write matters only if a read returned its value, or a `cas` that matters expected it. */
function observedWrites(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  if (operations.some(({ type, outcome, result }) => type === 'cas' && outcome === 'ok' && result === false)) {
    return operations;
  }
  const observed = new Set<string>();
  // By the value that they write, what unknown `cas` operations expect.
  const expected = new Map<string, string[]>();
  for (const { type, outcome, result, old, value } of operations) {
    if (type === 'read') observed.add(canonical(result));
    else if (type === 'cas' && outcome === 'ok') observed.add(canonical(old));
    else if (type === 'cas')
      expected.set(canonical(value), [...(expected.get(canonical(value)) ?? []), canonical(old)]);
  }
  // The loop also visits what it adds.
  for (const value of observed) for (const old of expected.get(value) ?? []) observed.add(old);
  return operations.filter(({ outcome, value }) => outcome === 'ok' || observed.has(canonical(value)));
}

function collection(initial: readonly string[], isOrdered: boolean): Specification<readonly string[]> {
  const arranged = (items: readonly string[]): readonly string[] => (isOrdered ? items : [...items].sort());
  return {
    initial: arranged(initial),
    textOf: (state) => state.join(),
    next(state, { type, value, result }) {
      if (type === 'read') return arranged(itemsOf(result)).join() === state.join() ? [state] : [];
      return [!isOrdered && state.includes(canonical(value)) ? state : arranged([...state, canonical(value)])];
    },
    relevant(operations) {
      const observed = new Set(operations.flatMap(({ type, result }) => (type === 'read' ? itemsOf(result) : [])));
      return operations.filter(({ outcome, value }) => outcome === 'ok' || observed.has(canonical(value)));
    },
  };
}

/**
 * A list that only grows along the longest read. Each order that it allows is a linearization, and it finds one
 * without trying every order of concurrent appends.
 */
export function guidedList(initial: Json, operations: readonly ClientOperation[]): Specification<readonly string[]> {
  const list = collection(itemsOf(initial), true);
  const longest = operations
    .filter(({ type }) => type === 'read')
    .map(({ result }) => itemsOf(result))
    .reduce((best, items) => (items.length > best.length ? items : best), []);
  const isOnCourse = (state: readonly string[]): boolean =>
    state.length > longest.length || state.at(-1) === longest[state.length - 1];
  return { ...list, next: (state, operation) => list.next(state, operation).filter(isOnCourse) };
}

function counter(initial: number): Specification<number> {
  return {
    initial,
    textOf: String,
    effectOf: () => 'increment',
    next: (state, { type, result }) => (type !== 'read' ? [state + 1] : state === result ? [state] : []),
  };
}

/** The state is kept as text, so the model gets a copy of its own in each step. */
export function specificationOfModel(model: Model): Specification<string> {
  return {
    initial: canonical(model.initial),
    textOf: (state) => state,
    next(state, operation) {
      const transitions: unknown[] = [model.step(JSON.parse(state), operation)].flat();
      if (!transitions.every(isTransition)) {
        throw new TypeError(`step must return { state, result } for ${operation.type}`);
      }
      if (operation.type === 'read' && transitions.some((each) => canonical(each.state) !== state)) {
        throw new TypeError('read must leave the state as it is; give an operation that changes it another name');
      }
      return transitions
        .filter(
          ({ result }) =>
            operation.outcome !== 'ok' || result === undefined || canonical(result) === canonical(operation.result),
        )
        .map((each) => canonical(each.state));
    },
  };
}

const isTransition = (value: unknown): value is Transition<unknown> =>
  typeof value === 'object' && value !== null && 'state' in value;
