// Jobs in the mode `kCryptoJobWebCrypto`, which early releases of Node.js 26 lack: they answer with promises, and C++
// makes the keys. Here they are done like all others, and the keys are made by the program's own library.

import { type Foreign, foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';

const PAIR = /KeyPairGenJob$/;
const SECRET = 'SecretKeyGenJob';
/** Behind what describes a key: its algorithm, the uses of the public and the private one, whether it may be
 * exported. */
const OF_PAIR = 4;
const OF_SECRET = 3;
/** Formats of both keys, cipher and passphrase: none, and the job answers with the keys themselves. */
const NOT_ENCODED = Array.from({ length: 6 }, () => undefined);
const NAMED_CURVE = 1;

/** What the same job wants to be given when somebody waits for it. */
export function asSynchronous(name: string, given: readonly unknown[]): readonly unknown[] {
  if (name === SECRET) return given.slice(0, -OF_SECRET);
  if (!PAIR.test(name)) return given;
  const described = given.slice(0, -OF_PAIR);
  return [...(name === 'EcKeyPairGenJob' ? [described[0], NAMED_CURVE] : described), ...NOT_ENCODED];
}

export function promised(
  node: NodeProcess,
  name: string,
  given: readonly unknown[],
  [error, result]: readonly unknown[],
): Foreign {
  const { realm, loop } = node;
  return new realm.global['Promise']!((resolve: Foreign, reject: Foreign) =>
    loop.complete(() => {
      if (error === undefined) resolve(resultOf(node, name, given, foreign(result)));
      else
        reject(
          realm.require('internal/util')['lazyDOMException']!(
            'The operation failed for an operation-specific reason',
            Object.assign(realm.object(), { name: 'OperationError', cause: error }),
          ),
        );
    }),
  );
}

function resultOf({ realm }: NodeProcess, name: string, given: readonly unknown[], result: Foreign): unknown {
  const { InternalCryptoKey } = realm.require('internal/crypto/keys') as unknown as Record<string, Foreign>;
  if (name === SECRET) return new InternalCryptoKey!(result, ...given.slice(-OF_SECRET));
  if (PAIR.test(name)) {
    const [algorithm, publicUses, privateUses, isExtractable] = given.slice(-OF_PAIR);
    return Object.assign(realm.object(), {
      publicKey: new InternalCryptoKey!(result[0], algorithm, publicUses, true),
      privateKey: new InternalCryptoKey!(result[1], algorithm, privateUses, isExtractable),
    });
  }
  return name === 'KEMEncapsulateJob'
    ? Object.assign(realm.object(), { sharedKey: result[0], ciphertext: result[1] })
    : result;
}
