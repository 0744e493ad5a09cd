// `Blob`: its bytes lie in C++, which hands them out piece by piece.

import type { Realm } from '../internals/realm.js';
import { adoptingAll } from './adopting.js';
import { callable, object, size } from './guarded.js';
import { guardObject } from './library-calls.js';
import type { BindingMaker } from './maker.js';
import { refusal } from './refused.js';

/** By blob: an untouched buffer of its size, which counts towards the program's memory in place of its bytes. */
const ballast = new WeakMap<object, unknown>();

export const blob: BindingMaker = (node) => {
  const native = adoptingAll(node.realm, node.native('blob'));
  const { createBlob } = native as Record<string, (...given: unknown[]) => object>;
  return {
    ...native,
    createBlob: (sources: readonly Partial<ArrayBuffer>[], ...rest: unknown[]) => {
      const sizeBytes = sources.reduce((sum, { byteLength = 0 }) => sum + byteLength, 0);
      const inner = guarded(node.realm, createBlob!(sources, ...rest));
      ballast.set(inner, new node.realm.global['ArrayBuffer']!(sizeBytes));
      return inner;
    },
    createBlobFromFilePath: () => {
      throw refusal(node, 'fs.openAsBlob');
    },
  };
};

/** What it answers are slices, which are of its class, and readers. */
function guarded(realm: Realm, inner: object): object {
  return guardObject(realm, inner, { slice: [size, size] }, (answer) =>
    !object(answer) || 'slice' in (answer as object)
      ? realm.adopt(answer)
      : guardObject(realm, answer as object, {
          pull: [callable],
          setWakeup: [(wake) => wake === undefined || callable(wake)],
        }),
  );
}
