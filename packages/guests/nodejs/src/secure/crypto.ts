// The binding below `node:crypto`: hashes, ciphers, keys and signatures are Node's own OpenSSL, and whatever it draws
// comes from the program's own sequence.

import { adoptingCall, adoptingClass } from '../bindings/adopting.js';
import { type BindingMaker, nothing } from '../bindings/maker.js';
import { refusal, refusedClass } from '../bindings/refused.js';
import { type Binding, foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import { adoptDeeply } from './answers.js';
import { Border } from './border.js';
import { DRAWS_MUCH, fillRandomly, immediateJob, randomBytesJob } from './crypto-jobs.js';
import { withoutOpenSsl } from './openssl.js';
import { secureContext } from './secure-context.js';
import { Trust } from './trust.js';

type Callable = (this: unknown, ...given: unknown[]) => unknown;

/** Used much, and never in need of a draw. All others may draw, new ones of a later Node.js too. */
const COMPUTES: ReadonlySet<string> = new Set([
  'Hash',
  'Hmac',
  'Verify',
  'CipherBase',
  'HashJob',
  'HmacJob',
  'HKDFJob',
  'PBKDF2Job',
  'ScryptJob',
  'timingSafeEqual',
  'oneShotDigest',
  'getHashes',
  'getCiphers',
  'getCurves',
  'getCachedAliases',
  'getFipsCrypto',
  'getCipherInfo',
]);

export const crypto: BindingMaker = (node) => {
  const native = node.native('crypto');
  const border = Border.of(node);
  const trust = new Trust(node);
  return {
    ...Object.fromEntries(
      Object.entries(native).map(([name, value]) => [
        name,
        own(node, COMPUTES.has(name) ? undefined : border, native, name, value),
      ]),
    ),
    // C++ makes these classes once for a process: each program derives its own from them.
    createNativeKeyObjectClass: (derive: (Base: unknown) => unknown) => derive(nativeBase(node, 'KeyObject')),
    createCryptoKeyClass: (derive: (Base: unknown) => unknown) => derive(nativeBase(node, 'InternalCryptoKey')),
    createX509CertificateClass: (derive: (Base: unknown) => unknown) => derive(certificateBase(node)),
    ...(border === undefined
      ? { SecureContext: refusedClass(node, withoutOpenSsl()) }
      : { SecureContext: secureContext(node, border, native, trust) }),
    ...trust.binding(),
    parseX509: (bytes: Uint8Array) =>
      node.realm.guarded(() => adoptDeeply(node.realm, foreign(native['parseX509'])(bytes))),
    parseX509Snapshot: (parts: readonly Uint8Array[]) =>
      node.realm.guarded(() => adoptDeeply(node.realm, foreign(native['parseX509Snapshot'])(parts))),
    secureBuffer: (sizeBytes: number) => new node.realm.global['Uint8Array']!(sizeBytes),
    secureHeapUsed: nothing,
    // These would change OpenSSL for the whole process.
    setFipsCrypto: (isOn: unknown) => {
      if (isOn) throw refusal(node, 'FIPS mode');
    },
    setupFipsIndicatorChannel: nothing,
    setEngine: () => {
      throw refusal(node, 'OpenSSL engines');
    },
    randomFillSync: fillRandomly.bind(undefined, node),
    RandomBytesJob: randomBytesJob(node, native),
  };
};

/** What the machine's own class of that name is derived from. */
function nativeBase({ machine, realm }: NodeProcess, name: string): unknown {
  const keys = machine.node.require('internal/crypto/keys');
  return adoptingClass(realm, foreign(Object.getPrototypeOf(keys[name])));
}

/** Node's library derives a class from this one, and calls its methods on the objects. */
function certificateBase({ machine, realm }: NodeProcess): unknown {
  const { InternalX509Certificate } = machine.node.require('internal/crypto/x509');
  const Native = foreign(Object.getPrototypeOf(InternalX509Certificate));
  return adoptingClass(realm, Native, (action) => adoptPlainData(realm, action()));
}

/** `toLegacy` answers with nested plain objects. The constructor's result has to keep its class. */
const adoptPlainData = <T>(realm: NodeProcess['realm'], value: T): T =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, 'fingerprint')
    ? (adoptDeeply(realm, value) as T)
    : value;

function own(node: NodeProcess, border: Border | undefined, native: Binding, name: string, value: unknown): unknown {
  if (typeof value !== 'function') return value;
  if (name.endsWith('Job')) return immediateJob(node, border, native, name);
  const isClass = value.prototype !== undefined && Object.getOwnPropertyNames(value.prototype).length > 1;
  const within = DRAWS_MUCH.test(name) ? border?.nativeDrawingMuch : border?.native;
  return isClass
    ? adoptingClass(node.realm, foreign(value), within)
    : adoptingCall(node.realm, value as Callable, within);
}
