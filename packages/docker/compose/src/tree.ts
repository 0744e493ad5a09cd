// The untyped tree that the phases before decoding work on.

import type { Json } from '@netreel/sim';
import { isPlainObject } from '@netreel/text';
import { attempt, ComposeError, refuse } from './error.js';

export type Mapping = { readonly [key: string]: Json };

/** Keys and list indexes from the top of a document to a value. */
export type KeyPath = readonly string[];

export type Transform = (value: Json, path: KeyPath) => Json;

export const isMapping = (value: Json | undefined): value is Mapping => isPlainObject(value);

export const isScalar = (value: Json): value is string | number | boolean => typeof value !== 'object';

export const mappingOf = (value: Json | undefined): Mapping => (isMapping(value) ? value : {});

export const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** A key such as `constructor` finds nothing unless the user wrote it. */
export const member = (value: Json | undefined, key: string): Json | undefined =>
  isMapping(value) && Object.hasOwn(value, key) ? value[key] : undefined;

/** A mistake whose place in the tree is known, but not yet its file. */
export class ValueError extends ComposeError {
  constructor(
    readonly path: KeyPath,
    problem: string,
  ) {
    super(path.length === 0 ? problem : `${path.join('.')}: ${problem}`);
  }
}

export function refuseAt(path: KeyPath, problem: string): never {
  throw new ValueError(path, problem);
}

/** Runs `read`, and adds the path to its error. */
export function withPath<T>(path: KeyPath, read: () => T): T {
  const result = attempt(read);
  return result instanceof ComposeError ? refuseAt(path, result.message) : result;
}

/** Runs `read`, and adds the file to its ValueError. */
export function inFile<T>(file: string | ((path: KeyPath) => string), read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    return refuse(`${typeof file === 'string' ? file : file(error.path)}: ${error.message}`);
  }
}

export function mapChildren(value: Json, path: KeyPath, change: Transform): Json {
  if (Array.isArray(value)) return value.map((item: Json, index) => change(item, [...path, String(index)]));
  if (!isMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, change(item, [...path, key])]));
}

/** Applies each rule in turn to the values that its pattern, such as `services.*.ports`, matches. */
export function transform(tree: Mapping, rules: Readonly<Record<string, Transform>>): Mapping {
  let result: Json = tree;
  for (const [pattern, change] of Object.entries(rules)) result = update(result, [], pattern.split('.'), change);
  return mappingOf(result);
}

function update(value: Json, path: KeyPath, pattern: KeyPath, change: Transform): Json {
  const key = pattern[path.length];
  if (key === undefined) return change(value, path);
  if (key === '*') return mapChildren(value, path, (child, below) => update(child, below, pattern, change));
  const child = member(value, key);
  if (child === undefined) return value;
  return { ...mappingOf(value), [key]: update(child, [...path, key], pattern, change) };
}

/** The same rule for several keys, which spaces separate. */
export const forKeys = <T>(rule: T, keys: string, prefix = ''): Record<string, T> =>
  Object.fromEntries(keys.split(' ').map((key) => [prefix + key, rule]));

export const forServiceKeys = <T>(rule: T, keys: string): Record<string, T> => forKeys(rule, keys, 'services.*.');
