// The binding below `node:util`, which all of the library uses.

import { types } from 'node:util';
import type { DescriptionKind } from '@netreel/process';
import { foreign } from '../internals/foreign.js';
import type { Realm } from '../internals/realm.js';
import { ownCallSites } from '../internals/traces.js';
import type { BindingMaker } from './maker.js';

/** The most that C++ can be asked for. */
const CALL_SITES_MAX = 200;

/** By kind of description, its place in the list of handle types in `internal/util`. */
const HANDLE_TYPES: Readonly<Record<DescriptionKind, number>> = {
  terminal: 1,
  file: 3,
  device: 3,
  pipe: 4,
  socket: 4,
  folder: 5,
};
const UNKNOWN = 5;

/** The module that exports all the properties, or for each property the module that is its value. */
type LazySource = string | Readonly<Record<string, string>>;

export const toolbox: BindingMaker = (node) => ({
  ...node.native('util'),
  previewEntries: (collection: object, ...rest: unknown[]) =>
    // The entries of these, and their order, are the garbage collector's choice.
    types.isWeakMap(collection) || types.isWeakSet(collection)
      ? node.realm.array([])
      : foreign(node.native('util')['previewEntries'])(collection, ...rest),
  getCallSites: (count: number) => {
    const all = foreign(node.native('util')['getCallSites'])(CALL_SITES_MAX);
    // C++ leaves out the caller of its function, which here is not `util.getCallSites`.
    return node.realm.array(ownCallSites(all, node.machine.library.places).slice(1, count + 1));
  },
  defineLazyProperties: (target: object, source: LazySource, names: readonly string[], enumerable = true) => {
    const { realm } = node;
    const find = (name: string) =>
      typeof source === 'string' ? realm.require(source)[name] : realm.require(source[name]!);
    for (const name of names) defineLazily(realm, target, name, enumerable, () => find(name));
  },
  guessHandleType: (descriptor: number) => {
    const description = node.sys.descriptors.get(descriptor);
    return description === undefined ? UNKNOWN : HANDLE_TYPES[description.kind];
  },
});

/** A property whose value is found when somebody asks, and that can be written before. */
export function defineLazily(
  realm: Realm,
  target: object,
  name: string,
  enumerable: boolean,
  find: () => unknown,
): void {
  const settle = (value: unknown): unknown => {
    Object.defineProperty(target, name, { value, writable: true, configurable: true, enumerable });
    return value;
  };
  realm.global['Object']!['defineProperty']!(target, name, {
    configurable: true,
    enumerable,
    get: () => settle(find()),
    set: settle,
  });
}
