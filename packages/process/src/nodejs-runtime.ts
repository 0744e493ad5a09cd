// What runs JavaScript for the program `node`. It lies outside of this room, as it needs the machine's own Node.js.

import type { Program } from './contract.js';

/** Runs programs written for Node.js as processes of the simulation. What one does follows from the system calls that
 * it is given, and from nothing else. */
export interface NodejsRuntime {
  /** `node` with its command line, from its first step to its exit status. */
  readonly run: Program;
  /** A program of images that is written for Node.js, such as `postgres`; undefined when what it needs is missing. */
  readonly program: (name: string) => Program | undefined;
  /** Whether programs run in threads of the machine, which a copy of this process would not have. */
  readonly hasThreads?: () => boolean;
  /** The lab has ended: frees the native objects and threads of programs that were still running. */
  readonly close?: () => void;
}
