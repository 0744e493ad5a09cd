// Bindings that are pure functions of what they are given stay Node's own; only what they answer, and throw, has to
// belong to the program's realm.

import type { Binding, Foreign } from '../internals/foreign.js';
import { foreign } from '../internals/foreign.js';
import type { Realm } from '../internals/realm.js';
import { object } from './guarded.js';
import { libraryCall } from './library-calls.js';

type Callable = (this: unknown, ...given: unknown[]) => unknown;

/** What has to hold while native code is at work. It calls `action` at once, and may do so again. */
export type Within = <T>(action: () => T) => T;

const directly: Within = (action) => action();

/** The same function, whose answers and errors are the realm's. */
export function adoptingCall(realm: Realm, call: Callable, within = directly): Callable {
  return function adopting(this: unknown, ...given: unknown[]): unknown {
    try {
      return realm.adopt(within(() => call.apply(this, given)));
    } catch (error) {
      throw realm.adopt(error);
    }
  };
}

/** The same class, for one realm: the library changes the prototypes of classes, and they must not be the machine's.
 * Programs that find its objects can call what {@link libraryCall} lets them. */
export function adoptingClass(realm: Realm, Native: Foreign, within = directly): Foreign {
  const shape = realm.object();
  /** Some classes have methods for each object, and those do not look at whose they are. */
  let own: readonly string[] | undefined;
  const owners = new WeakSet<object>();
  const claim = (made: object): object => {
    own ??= protect(realm, Native.name as unknown as string, made, shape, claiming, owners);
    for (const name of own) delete (made as Record<string, unknown>)[name];
    if (own.length > 0) owners.add(made);
    return made;
  };
  /** A method can answer with a new object of the class, as a histogram's `snapshot` does. */
  const claiming: Within = (action) => {
    const answer = within(action);
    if (object(answer) && Object.getPrototypeOf(answer) === Native.prototype) claim(answer as object);
    return answer;
  };
  const Adopting = function (...given: unknown[]): object {
    return claim(realm.guarded(() => within(() => Reflect.construct(Native, given, new.target!) as object)));
  } as unknown as new (...given: unknown[]) => object;
  Object.defineProperty(Adopting, 'prototype', { value: shape });
  Object.defineProperty(Adopting, 'name', { value: Native.name });
  Object.defineProperty(shape, 'constructor', {
    value: shown(realm, Native.name, shape),
    configurable: true,
    writable: true,
  });
  for (
    let native = Native.prototype as object | null;
    native !== null && Object.getPrototypeOf(native) !== null;
    native = Object.getPrototypeOf(native) as object | null
  ) {
    protect(realm, Native.name as unknown as string, native, shape, claiming);
  }
  realm.adoptAs(Native.prototype as object, shape);
  return foreign(Adopting);
}

/** What an object's `constructor` leads to: it tells the name of the class, and makes nothing. */
function shown(realm: Realm, name: unknown, shape: object): unknown {
  const Shown = function (): never {
    throw realm.error('ERR_ILLEGAL_CONSTRUCTOR', 'Illegal constructor');
  };
  return Object.defineProperties(Shown, { name: { value: name }, prototype: { value: shape } });
}

/** Gives `shape` the methods that `native` itself has, as the realm's. Answers their names. `owners`: which objects may
 * have them, if C++ does not see to that. */
function protect(
  realm: Realm,
  owner: string,
  native: object,
  shape: object,
  within: Within,
  owners?: WeakSet<object>,
): readonly string[] {
  return Object.getOwnPropertyNames(native).filter((name) => {
    const { value, get, configurable } = Object.getOwnPropertyDescriptor(native, name)!;
    if (name === 'constructor') return false;
    if (owners !== undefined && configurable !== true) return false;
    if (Object.hasOwn(shape, name)) return true;
    const adopting = (call: Callable): Callable =>
      adoptingCall(realm, owners === undefined ? call : ofOwners(owners, call), within);
    const isMethod = typeof value === 'function';
    if (isMethod)
      Object.defineProperty(shape, name, {
        writable: true,
        configurable: true,
        value: libraryCall(realm, owner, name, adopting(value as Callable)),
      });
    else if (get !== undefined) Object.defineProperty(shape, name, { configurable: true, get: adopting(get) });
    return isMethod || get !== undefined;
  });
}

const ofOwners = (owners: WeakSet<object>, call: Callable): Callable =>
  function (this: unknown, ...given: unknown[]) {
    if (!owners.has(this as object)) throw new TypeError('Illegal invocation');
    return call.apply(this, given);
  };

/** All functions of a binding, but for classes. */
export function adoptingAll(realm: Realm, native: Binding): Binding {
  return Object.fromEntries(
    Object.entries(native).map(([name, value]) => [
      name,
      typeof value !== 'function' || /^[A-Z]/.test(name) ? value : adoptingCall(realm, value as Callable),
    ]),
  );
}
