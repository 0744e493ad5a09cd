// Jobs of `node:crypto`. Real Node.js has them done by other threads; here they are done at once, and answered in the
// order in which they were asked for.

import { refusal } from '../bindings/refused.js';
import { type Binding, foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';
import type { Border } from './border.js';
import { asSynchronous, promised } from './web-crypto.js';

type Bytes = ArrayBuffer | ArrayBufferView;

interface Job {
  run(): unknown;
  ondone?: (error: unknown, result: unknown) => void;
}

/** They look for primes, or test them: nobody knows beforehand how much they draw. */
export const DRAWS_MUCH = /GenJob$|PrimeJob$|^DiffieHellman$/;

/** A class of jobs. */
export function immediateJob(node: NodeProcess, border: Border | undefined, native: Binding, name: string): unknown {
  const Native = foreign(native[name]);
  const { kCryptoJobSync: sync, kCryptoJobWebCrypto: webCrypto } = native;
  return function ImmediateJob(mode: number, ...asked: unknown[]): Job {
    const given = mode === webCrypto ? asSynchronous(name, asked) : asked;
    const make = (): Job => new Native(sync, ...given) as unknown as Job;
    // Made here, for it looks at what it is given; an error belongs to whoever asks.
    let first: Job | undefined = make();
    const run = (): unknown[] => {
      const job = first ?? make();
      first = undefined;
      return job.run() as unknown[];
    };
    const job: Job = {
      run: () => {
        const compute = (): unknown[] => drawn(node, border, name, given, run).map((each) => node.realm.adopt(each));
        if (node.pool !== undefined && mode !== sync && mode !== webCrypto) {
          return node.pool.run(node, compute, ([error, result]) => job.ondone!(error, result));
        }
        const answer = compute();
        return mode === webCrypto ? promised(node, name, asked, answer) : answered(node, job, mode === sync, answer);
      },
    };
    return job;
  };
}

function drawn(
  node: NodeProcess,
  border: Border | undefined,
  name: string,
  given: readonly unknown[],
  run: () => unknown[],
): unknown[] {
  if (!DRAWS_MUCH.test(name)) return border === undefined ? run() : border.native(run);
  if (border === undefined) throw refusal(node, 'making keys');
  // A secret key of any length is drawn at once; its length comes first, in bits.
  return border.nativeDrawingMuch(run, name === 'SecretKeyGenJob' ? Math.ceil(Number(given[0]) / 8) : 0);
}

function answered(node: NodeProcess, job: Job, isSync: boolean, [error, result]: readonly unknown[]): unknown {
  if (isSync) return node.realm.array([error, result]);
  node.loop.complete(() => job.ondone!(error, result));
  return undefined;
}

export function fillRandomly(node: NodeProcess, target: Bytes, offset: number, sizeBytes: number): void {
  node.drawBytes(
    ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset + offset, sizeBytes)
      : new Uint8Array(target, offset, sizeBytes),
  );
}

export function randomBytesJob(node: NodeProcess, { kCryptoJobSync }: Binding): unknown {
  return class RandomBytesJob implements Job {
    ondone?: (error: unknown, result: unknown) => void;

    constructor(
      private readonly mode: number,
      private readonly target: Bytes,
      private readonly offset: number,
      private readonly sizeBytes: number,
    ) {}

    run(): unknown {
      fillRandomly(node, this.target, this.offset, this.sizeBytes);
      return answered(node, this, this.mode === kCryptoJobSync, [undefined, undefined]);
    }
  };
}
