// `v8.serialize` and `v8.deserialize`, which also carry the messages of child processes. C++ builds their results in
// the simulator's realm.

import { types } from 'node:util';
import type { Foreign } from '../internals/foreign.js';
import type { Realm } from '../internals/realm.js';
import type { BindingMaker } from './maker.js';

interface Serdes {
  readonly Serializer: new () => { releaseBuffer(): unknown };
  readonly Deserializer: new () => { readHeader(): unknown; readValue(): unknown };
}

const LENGTH_BYTES = 4;

export const serdes: BindingMaker = (node) => {
  const { realm } = node;
  const native = node.native('serdes') as unknown as Serdes;
  return {
    Serializer: class Serializer extends native.Serializer {
      override releaseBuffer(): unknown {
        return realm.adopt(super.releaseBuffer());
      }
    },
    Deserializer: class Deserializer extends native.Deserializer {
      override readHeader(): unknown {
        return realm.guarded(() => super.readHeader());
      }
      override readValue(): unknown {
        return adoptGraph(
          realm,
          realm.guarded(() => super.readValue()),
        );
      }
    },
  };
};

/** Messages of `serialization: 'advanced'`: a big-endian length, then what `v8.serialize` writes. */
export const ipcSerdes: BindingMaker = ({ realm }) => ({
  serialize: (message: unknown) => {
    const body = realm.require('v8')['serialize']!(message) as unknown as Uint8Array;
    const framed = Buffer.concat([Buffer.alloc(LENGTH_BYTES), body]);
    framed.writeUInt32BE(body.length);
    return framed;
  },
  deserialize: (body: Uint8Array) => realm.require('v8')['deserialize']!(body),
});

/** Gives every object of a deserialized value the realm's prototype of the same name. */
function adoptGraph(realm: Realm, value: unknown): unknown {
  const ownRoot = realm.global['Object']!.prototype as object;
  const found = new Set<object>();
  const add = (each: unknown): void => {
    // Host objects, such as buffers, are made by the program's own library.
    if (typeof each !== 'object' || each === null || Object.prototype.isPrototypeOf.call(ownRoot, each)) return;
    found.add(each);
  };
  add(value);
  for (const each of found) {
    if (ArrayBuffer.isView(each)) add(each.buffer);
    else if (types.isMap(each)) [...each.keys(), ...each.values()].forEach(add);
    else if (types.isSet(each)) each.forEach(add);
    else if (types.isNativeError(each)) add(each.cause);
    else Object.values(each).forEach(add);
    const { name } = (Object.getPrototypeOf(each) as Foreign | null)?.constructor ?? {};
    if (types.isArrayBuffer(each)) realm.adopt(each);
    else if (name !== undefined && name in realm.global) Object.setPrototypeOf(each, realm.global[name]!.prototype);
  }
  return value;
}
