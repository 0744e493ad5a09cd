// What all runtimes of users' programs have in common, and whoever loads this one gives it.

import type { SimTime } from '@netreel/sim';

/** What a program did, as one number: see `ProgramMark`. */
export interface CallDigest {
  readonly calls: number;
  readonly value: number;
  moment(at: SimTime): void;
  number(value: number): void;
  bytes(bytes: Uint8Array): void;
}

export interface CutOff { readonly limit: 'time' | 'memory' | 'heap'; readonly place: string }

/** Where a limit of the machine ended programs in an execution that is repeated. */
export interface CutOffs { at(calls: number, digest: number): CutOff | undefined }

export interface Tools {
  readonly digest: (whose: string) => CallDigest;
  readonly cutOffs: CutOffs;
  /** Called if the lab ends first. */
  readonly natives: Set<() => void>;
}
