// What runs `node` in simulated containers. A lab whose containers run none pays nothing for it: the runtime is loaded
// by the first program that needs it.

import type { NodejsRuntime } from '@netreel/process';
import { type CutOffRows, CutOffs } from './cut-offs.js';
import type { Debugging } from './debugging.js';

export { type CutOffRows, CutOffs };
export { type Beginning, type DebuggedProgram, type Debugging, PROGRAM_ORIGIN, STEP_BEGINS,
  STEP_ENDS } from './debugging.js';
export { LIBRARY_FILE, SIMULATOR } from './internals/place.js';

let loaded: typeof import('./runtime.js') | undefined;

/** Whether a program of any lab has run in a thread of this process. */
export const hasThreads = (): boolean => loaded?.hasThreads() === true;

/** The runtime of one lab. `cutOffs`: of the recorded execution that the lab repeats. */
export function nodejsRepeating(cutOffs: CutOffs, debugging?: Debugging): Required<NodejsRuntime> {
  const natives = new Set<() => void>();
  let runtime: Pick<NodejsRuntime, 'run' | 'program'> | undefined;
  const load = (): NonNullable<typeof runtime> => {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- by the program that needs it, and at once
    loaded ??= require('./runtime.js') as NonNullable<typeof loaded>;
    return runtime ??= loaded.runtimeWith(cutOffs, natives, debugging);
  };
  return {
    run: (sys, argv) => load().run(sys, argv),
    program: (name) => load().program(name),
    hasThreads,
    close: () => {
      for (const release of natives) release();
      natives.clear();
    },
  };
}
